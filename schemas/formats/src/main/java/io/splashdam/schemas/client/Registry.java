package io.splashdam.schemas.client;

import io.splashdam.schemas.format.ParsedSchema;

/** Maps ids to schemas and back. */
public interface Registry {
    /** Returns the schema that has an id. */
    ParsedSchema schema(int id);

    /**
     * Returns the id of a schema in a subject.
     *
     * @param registers true to add the schema to its subject if necessary
     * @param registersImports the same for the files that it imports
     */
    int id(String subject, SchemaFiles schema, boolean registers, boolean registersImports);
}

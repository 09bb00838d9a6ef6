package io.splashdam.schemas.format;

import java.util.Map;

/** The formats of schemas, with the names that the field {@code schemaType} of the REST API has. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON;

    /**
     * Parses a schema, which may come from a hostile client.
     *
     * @param text the schema; for Protobuf, the text of a file or its descriptor in Base64
     * @param references the texts of all schemas that it refers to, also indirectly, by the names of the references. The
     *     iteration returns each of them after those that it refers to.
     * @throws InvalidSchemaException if the schema is invalid or too large, or a reference is missing
     */
    public ParsedSchema parse(String text, Map<String, String> references) {
        throw new InvalidSchemaException("skeleton");
    }
}

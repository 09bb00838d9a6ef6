package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import java.util.List;
import tools.jackson.core.JacksonException;

/** Describes the entries of a store without a registry, so that a start can compare them before it changes anything. */
record StoredSchema(String name, SchemaFiles schema) {
    StoredSchema(Binding binding) {
        this(binding.name(), binding.stored());
    }

    static StoredSchema parse(String line) {
        try {
            return JsonFormat.MAPPER.readValue(line, StoredSchema.class);
        } catch (JacksonException e) {
            throw new IllegalStateException("Expected a stored schema, but found " + line, e);
        }
    }

    String line() {
        return JsonFormat.MAPPER.valueToTree(this).toString();
    }

    List<String> whyCannotRead(StoredSchema stored, boolean isOfKeys) {
        if (schema.type() != stored.schema.type()
                || (schema.type() == SchemaType.PROTOBUF && !name.equals(stored.name))) {
            return List.of("The entries are " + stored.schema.type() + " of " + stored.name + ".");
        }
        ParsedSchema reader = schema.parse();
        ParsedSchema writer = stored.schema.parse();
        if (isOfKeys) {
            return reader.identity().equals(writer.identity())
                            && schema.imported().equals(stored.schema.imported())
                    ? List.of()
                    : List.of("Each key contains the id of its schema, so any change of " + name
                            + " or its file would hide all entries.");
        }
        return reader.whyCannotReadExactly(writer);
    }
}

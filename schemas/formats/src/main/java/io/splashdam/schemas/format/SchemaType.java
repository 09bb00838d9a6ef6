package io.splashdam.schemas.format;

import java.util.Map;

/** The formats of schemas, with the names that the field {@code schemaType} of the REST API has. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON;

    /** The limit for the text of a schema, both as it is submitted and as it is stored. */
    public static final int MAX_CHARS = 1_000_000;

    /** The limit for the number of direct and indirect references. */
    public static final int MAX_REFERENCES = 256;

    static final int MAX_CHARS_WITH_REFERENCES = 4 * MAX_CHARS;

    /** The limit for a qualified name. Each member of a namespace has a copy of its name. */
    static final int MAX_NAME_CHARS = 500;

    /**
     * Parses a schema, which may come from a hostile client.
     *
     * @param text the schema; for Protobuf, the text of a file or its descriptor in Base64
     * @param references the texts of all schemas that it refers to, also indirectly, by the names of the references. The
     *     iteration returns each of them after those that it refers to.
     * @throws InvalidSchemaException if the schema is invalid or too large, or a reference is missing
     */
    public ParsedSchema parse(String text, Map<String, String> references) {
        long referenceChars =
                references.values().stream().mapToLong(String::length).sum();
        requireAtMost(MAX_CHARS, text.length(), "characters");
        requireAtMost(MAX_REFERENCES, references.size(), "references");
        requireAtMost(MAX_CHARS_WITH_REFERENCES, text.length() + referenceChars, "characters with its references");
        // The factories return the interface, so that the JVM loads the classes of one format only.
        ParsedSchema schema = switch (this) {
            case AVRO -> AvroSchema.parse(text, references);
            case PROTOBUF -> ProtobufSchema.parse(text, references);
            case JSON -> JsonSchema.parse(text, references);
        };
        requireAtMost(MAX_CHARS, schema.text().length(), "characters");
        return schema;
    }

    static void requireAtMost(int limit, long count, String what) {
        if (count > limit) {
            throw new InvalidSchemaException("The schema has more than " + limit + " " + what + ".");
        }
    }

    static void requireShortName(int chars) {
        requireAtMost(MAX_NAME_CHARS, chars, "characters in a qualified name");
    }
}

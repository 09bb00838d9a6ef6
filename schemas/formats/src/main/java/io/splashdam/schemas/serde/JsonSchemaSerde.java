package io.splashdam.schemas.serde;

/**
 * A serde, serializer and deserializer that settings can name. It writes a Java record, and reads a
 * {@code JsonNode}, unless {@code json.key.type} or {@code json.value.type} names a class.
 */
public final class JsonSchemaSerde<T> extends SchemaSerde<T> {
    /** Creates a serde that must be configured. */
    public JsonSchemaSerde() {
        super(JsonFormat.INSTANCE, null);
    }
}

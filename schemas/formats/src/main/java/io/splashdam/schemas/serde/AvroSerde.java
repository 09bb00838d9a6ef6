package io.splashdam.schemas.serde;

/**
 * A serde, serializer and deserializer that settings can name. It writes a generated class, a Java record, a {@code GenericRecord}, a string or a number, and reads a
 * {@code GenericRecord}, unless {@code specific.avro.key.type} or {@code specific.avro.value.type} names a class.
 */
public final class AvroSerde<T> extends SchemaSerde<T> {
    /** Creates a serde that must be configured. */
    public AvroSerde() {
        super(AvroFormat.INSTANCE, null);
    }
}

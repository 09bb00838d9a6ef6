package io.splashdam.schemas.serde;

/**
 * A serde, serializer and deserializer that settings can name. It writes any message, and reads a
 * {@code DynamicMessage}, unless {@code specific.protobuf.key.type} or {@code specific.protobuf.value.type} names a class.
 */
public final class ProtobufSerde<T> extends SchemaSerde<T> {
    /** Creates a serde that must be configured. */
    public ProtobufSerde() {
        super(ProtobufFormat.INSTANCE, null);
    }
}

package io.splashdam.streams.engine.serde;

import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/** A serde that the engine can use directly, because its bytes depend on neither the topic nor the headers. */
public interface CodecSerde<T> extends Codec<T>, Serde<T> {
    /** Returns the class that this serde reads, or {@code Object} if it is unknown. */
    default Class<?> declaredType() {
        return Object.class;
    }

    @Override
    default Serializer<T> serializer() {
        return new CodecAdapter<>(this);
    }

    @Override
    default Deserializer<T> deserializer() {
        return new CodecAdapter<>(this);
    }
}

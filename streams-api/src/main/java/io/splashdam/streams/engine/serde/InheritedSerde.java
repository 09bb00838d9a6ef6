package io.splashdam.streams.engine.serde;

import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Marks the serde of an input that the DSL has passed on where Kafka Streams uses the default serde. Stores and
 * repartitionings use it. Output topics use it only if there is no default, because others read their bytes.
 */
public record InheritedSerde<T>(Serde<T> input) implements Serde<T> {
    @Override
    public Serializer<T> serializer() {
        return input.serializer();
    }

    @Override
    public Deserializer<T> deserializer() {
        return input.deserializer();
    }
}

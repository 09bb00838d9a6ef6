package io.splashdam.engine.kafka;

import io.splashdam.state.serde.Serde;

/** Adapts serdes of Apache Kafka, for example those of a schema registry. */
public final class KafkaSerdes {
    private KafkaSerdes() {}

    /**
     * Returns a serde that delegates to {@code kafkaSerde}, for example {@code KafkaSerdes.of(avroSerde, "orders")}.
     *
     * @param topic the topic that is passed to {@code kafkaSerde}; schema registries use it to find the schema
     */
    public static <T> Serde<T> of(org.apache.kafka.common.serialization.Serde<T> kafkaSerde, String topic) {
        return Serde.of(
                value -> kafkaSerde.serializer().serialize(topic, value),
                bytes -> kafkaSerde.deserializer().deserialize(topic, bytes));
    }
}

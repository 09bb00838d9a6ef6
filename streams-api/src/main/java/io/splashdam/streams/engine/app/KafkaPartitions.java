package io.splashdam.streams.engine.app;

import org.apache.kafka.common.TopicPartition;

/** Converts the engine's partitions to those of the public API. */
final class KafkaPartitions {
    private KafkaPartitions() {}

    static TopicPartition of(io.splashdam.broker.cluster.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }
}

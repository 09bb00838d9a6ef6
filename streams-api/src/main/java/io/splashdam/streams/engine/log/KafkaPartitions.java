package io.splashdam.streams.engine.log;

import org.apache.kafka.common.TopicPartition;

/** Converts the engine's partitions to those of the public API. */
public final class KafkaPartitions {
    private KafkaPartitions() {}

    public static TopicPartition of(io.splashdam.broker.cluster.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }
}

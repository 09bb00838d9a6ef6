package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Converts partitions and offsets to the classes of Kafka's clients and back. */
final class KafkaOffsets {
    /**
     * A third of the lowest possible {@code offsets.retention.minutes}, which a client may not be allowed to read. Programs for
     * Kafka Streams expect no commits without records, so they get few.
     */
    static final long RENEWAL_MS = Profile.isKafkaStreams() ? 3_600_000 : 20_000;

    private KafkaOffsets() {}

    static org.apache.kafka.common.TopicPartition toKafka(TopicPartition partition) {
        return new org.apache.kafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    static TopicPartition fromKafka(org.apache.kafka.common.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    static Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> of(
            Map<TopicPartition, Long> offsets, Map<TopicPartition, String> metadata) {
        Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        offsets.forEach((partition, offset) ->
                all.put(toKafka(partition), new OffsetAndMetadata(offset, metadata.getOrDefault(partition, ""))));
        return all;
    }
}

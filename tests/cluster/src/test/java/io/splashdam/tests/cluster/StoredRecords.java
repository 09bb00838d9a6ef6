package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Checks the contents of a cluster whose producers have stopped. */
final class StoredRecords {
    private final ProcessCluster cluster;

    StoredRecords(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks that each partition has exactly these committed values, and no open transaction. */
    void requireValues(String topic, List<Long> expected) throws IOException {
        Map<String, Object> config = cluster.clientConfig(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                100_000,
                "fetch.max.wait.ms",
                50));
        try (var consumer = new KafkaConsumer<>(config, new LongDeserializer(), new LongDeserializer())) {
            assertThat(cluster.partitions(topic)).isNotEmpty();
            for (PartitionMetadata partition : cluster.partitions(topic)) {
                assertThat(read(consumer, partition.topicPartition))
                        .as("%s", partition)
                        .isEqualTo(expected);
            }
        }
    }

    private List<Long> read(KafkaConsumer<Long, Long> consumer, TopicPartition partition) {
        long highWatermark = Eventually.get(
                        "the end of " + partition,
                        () -> cluster.admin()
                                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                                .partitionResult(partition))
                .offset();
        List<Long> values = new ArrayList<>();
        consumer.assign(List.of(partition));
        Eventually.holds(partition + " is stable up to its high watermark", () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            assertThat(consumer.position(partition)).isGreaterThanOrEqualTo(highWatermark);
        });
        return values;
    }

    void requireOffsets(String group, int partitionCount, long expected) {
        // The offsets of a transaction become visible with its marker, which follows the response to the producer.
        Eventually.holds("the group '" + group + "' has the offset " + expected, () -> {
            var offsets = cluster.admin()
                    .listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
            assertThat(offsets.values()).hasSize(partitionCount).allMatch(offset -> offset.offset() == expected);
        });
    }

    /**
     * Checks that the segment files of all replicas have the same bytes from the log start offset on, including those of
     * internal topics. A replica that was away while records were deleted does not copy these records.
     */
    void requireEqualReplicas() throws IOException {
        for (PartitionMetadata partition : cluster.partitions()) {
            Eventually.holds("the replicas of " + partition.topicPartition + " are equal", () -> {
                TopicPartition id = partition.topicPartition;
                long start = cluster.admin()
                        .listOffsets(Map.of(id, OffsetSpec.earliest()))
                        .partitionResult(id)
                        .get()
                        .offset();
                byte[] first = from(start, bytesOf(cluster.node(partition.replicaIds.get(0)), id));
                for (int replica : partition.replicaIds) {
                    assertThat(Arrays.mismatch(first, from(start, bytesOf(cluster.node(replica), id))))
                            .as("position of the first difference on broker %d", replica)
                            .isEqualTo(-1);
                }
            });
        }
    }

    /** Leaves out the batches that end before an offset. */
    private static byte[] from(long offset, byte[] log) {
        int position = 0;
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(log)).batches()) {
            if (batch.lastOffset() >= offset) {
                break;
            }
            position += batch.sizeInBytes();
        }
        return Arrays.copyOfRange(log, position, log.length);
    }

    /** Returns the content of all segments of a replica. */
    static byte[] bytesOf(NodeProcess broker, TopicPartition partition) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(broker.directoryOf(partition))) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                Files.copy(segment, bytes);
            }
        }
        return bytes.toByteArray();
    }
}

package io.splashdam.worker;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.streams.engine.metrics.InputLags;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;

/** Finds the first record that a sink has not committed. Thread-safe. */
final class SinkLags implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int MAX_EMPTY_POLLS = 100;

    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> consumer;

    /** {@code timestampMs} is that of the record at {@code next}, if it is known. */
    record Position(long next, long timestampMs, long end) {}

    SinkLags(DistributedConfig worker) {
        Map<String, Object> settings = worker.originals();
        settings.keySet().removeAll(Set.of("client.id", "group.id"));
        admin = Admin.create(settings);
        settings.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "max.partition.fetch.bytes",
                16_384,
                "fetch.max.wait.ms",
                0,
                "enable.metrics.push",
                false));
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    static List<TopicPartition> partitionsOf(List<String> topics, Admin admin)
            throws ExecutionException, InterruptedException {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition())))
                .toList();
    }

    synchronized Map<TopicPartition, Position> measure(Map<String, String> sink)
            throws ExecutionException, InterruptedException {
        Set<String> existing = admin.listTopics().names().get();
        List<String> topics = PluginDefinition.topicsOfSink(sink, existing).stream()
                .filter(existing::contains)
                .toList();
        var committed = admin.listConsumerGroupOffsets(PluginDefinition.groupOfSink(sink))
                .partitionsToOffsetAndMetadata()
                .get();
        Map<TopicPartition, Position> positions = new HashMap<>();
        ends(topics).forEach((partition, end) -> {
            OffsetAndMetadata next = committed.get(partition);
            positions.put(partition, new Position(next == null ? 0 : next.offset(), InputLags.UNKNOWN_TIME, end));
        });
        skipToRecords(positions);
        return positions;
    }

    /** Returns the end offsets, which include the records of open transactions. */
    Map<TopicPartition, Long> ends(List<String> topics) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitionsOf(topics, admin).forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.listOffsets(latest).all().get().forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    /** Returns true if a sink has not committed all records that existed at an earlier measurement. */
    boolean isBehind(Map<String, String> sink, Map<TopicPartition, Position> earlier)
            throws ExecutionException, InterruptedException {
        return measure(sink).entrySet().stream().anyMatch(now -> {
            Position then = earlier.get(now.getKey());
            return then != null && now.getValue().next < Math.min(then.end, now.getValue().end);
        });
    }

    /** Sinks commit the offset after a record, so the markers of transactions and aborted records would count for ever. */
    private void skipToRecords(Map<TopicPartition, Position> positions) {
        Map<TopicPartition, Position> behind = new HashMap<>(positions);
        behind.values().removeIf(each -> each.next >= each.end);
        consumer.assign(behind.keySet());
        behind.forEach((partition, each) -> consumer.seek(partition, each.next));
        for (int empty = 0; empty < MAX_EMPTY_POLLS && !behind.isEmpty(); ) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
            empty += polled.isEmpty() ? 1 : 0;
            Map.copyOf(behind).forEach((partition, each) -> {
                var records = polled.records(partition);
                Position found = records.isEmpty()
                        ? new Position(consumer.position(partition), each.timestampMs, each.end)
                        : new Position(records.get(0).offset(), records.get(0).timestamp(), each.end);
                positions.put(partition, found);
                if (!records.isEmpty() || found.next >= found.end) {
                    behind.remove(partition);
                }
            });
            consumer.assign(behind.keySet());
        }
        consumer.unsubscribe();
    }

    @Override
    public synchronized void close() {
        admin.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}

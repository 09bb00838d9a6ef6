package io.splashdam.worker;

import io.splashdam.pipeline.internal.plugin.PluginWorker.Gap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports the offsets that the consumer of a sink's task passes over, as it does if retention has deleted unread records. The report
 * precedes the next records, and so each commit behind the gap. An interceptor is the only hook that sees the positions.
 */
public final class SinkGaps implements ConsumerInterceptor<byte[], byte[]> {
    /** Kafka creates the interceptors by reflection. The positions outlast a restart of a task. */
    private static final Map<Reading, Long> positions = new ConcurrentHashMap<>();

    private static volatile Consumer<Gap> listener = _ -> {};

    private String group = "";

    private record Reading(String group, TopicPartition partition) {}

    /** Lets a listener get the gaps from now on. */
    static void reportTo(Consumer<Gap> next) {
        positions.clear();
        listener = next;
    }

    @Override
    public void configure(Map<String, ?> consumer) {
        group = String.valueOf(consumer.get(ConsumerConfig.GROUP_ID_CONFIG));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        records.nextOffsets().forEach((partition, next) -> {
            var reading = new Reading(group, partition);
            long fetched = positions.getOrDefault(reading, -1L);
            // Without records, the consumer has passed at least one marker.
            long first = records.records(partition).isEmpty()
                    ? next.offset() - 1
                    : records.records(partition).getFirst().offset();
            if (first > fetched) {
                listener.accept(new Gap(group, partition.topic(), partition.partition(), fetched));
            }
            positions.put(reading, next.offset());
        });
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
}

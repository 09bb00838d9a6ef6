package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.shell.measure.Meter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads a topic from its beginning. The latency of a record is the duration of the poll that returned it. */
public final class KafkaConsumeLoad implements Load {
    /** How many records a poll returns by default. */
    public static final int MAX_POLL_RECORDS = 5_000;

    private static final long IDLE_TIMEOUT_NS = 15_000_000_000L;

    private final KafkaTopic topic;
    private final List<TopicPartition> partitions;
    private final Map<String, Object> config;
    private Consumer<byte[], byte[]> consumer;
    private boolean hasRun;

    /**
     * Creates a load and its consumer.
     *
     * @param fetchBytes the maximum size of the records in a fetch response; 0 for the client's defaults
     */
    public KafkaConsumeLoad(KafkaTopic topic, int maxPollRecords, int fetchBytes) {
        this.topic = topic;
        this.partitions = topic.topicPartitions();
        Map<String, Object> defaults = new HashMap<>(Map.of(
                "enable.auto.commit", false, "enable.metrics.push", "false", "max.poll.records", maxPollRecords));
        // The fetch that waits at the end of the topic would delay the next run by half a second.
        defaults.put("fetch.max.wait.ms", 5);
        if (fetchBytes > 0) {
            defaults.put("fetch.max.bytes", fetchBytes);
            defaults.put("max.partition.fetch.bytes", fetchBytes);
        }
        this.config = topic.connect().clientConfig(defaults);
        this.consumer = newConsumer(config, partitions);
    }

    private static Consumer<byte[], byte[]> newConsumer(Map<String, Object> config, List<TopicPartition> partitions) {
        var created = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        created.assign(partitions);
        return created;
    }

    @Override
    public String name() {
        return "consume-bootstrap";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public long requests() {
        return ClientMetrics.total(consumer.metrics(), "consumer-fetch-manager-metrics", "fetch-total");
    }

    /**
     * Connects a consumer that has not run yet. One that has reached the end has a fetch waiting in the broker, which
     * would delay its next request by up to {@code fetch.max.wait.ms}.
     */
    @Override
    public void prepare() {
        if (hasRun) {
            consumer.close();
            consumer = newConsumer(config, partitions);
            hasRun = false;
        }
        consumer.endOffsets(partitions);
    }

    /** Reads up to the end offsets, because transaction markers and compaction leave offsets without records. */
    @Override
    public void run(LoadPlan loadPlan, Meter meter) throws LoadFailure {
        hasRun = true;
        consumer.seekToBeginning(partitions);
        Map<TopicPartition, Long> unreached = new HashMap<>(consumer.endOffsets(partitions));
        unreached.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
        long startNs = System.nanoTime();
        long lastNs = startNs;
        while (!unreached.isEmpty() && !meter.hasFailed() && !loadPlan.isFinished(meter.records(), lastNs - startNs)) {
            long polledNs = System.nanoTime();
            ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(200));
            long nowNs = System.nanoTime();
            if (!records.nextOffsets().isEmpty()) {
                meter.onCompleted(records.count(), valueBytes(records), nowNs - polledNs);
                records.nextOffsets()
                        .forEach((partition, next) ->
                                unreached.computeIfPresent(partition, (key, end) -> next.offset() >= end ? null : end));
                lastNs = nowNs;
            } else if (nowNs - lastNs > IDLE_TIMEOUT_NS) {
                throw new LoadFailure(
                        "received " + meter.records() + " records, but did not reach the offsets " + unreached,
                        new TimeoutException());
            }
        }
    }

    private static long valueBytes(ConsumerRecords<byte[], byte[]> records) {
        long bytes = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            bytes += Math.max(0, record.serializedValueSize());
        }
        return bytes;
    }

    @Override
    public void close() {
        consumer.close();
    }
}

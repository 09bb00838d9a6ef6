package io.splashdam.perf.kafka.scale;

import io.splashdam.perf.load.LoadFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Creates a topic, and reads all its partitions with one of Kafka's consumers. Used by one thread at a time. */
public final class ScaledTopic implements AutoCloseable {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String name;
    private final List<TopicPartition> partitions;
    private final Admin admin;
    private final Consumer<?, ?> consumer;
    private long consumed;

    /** Creates the clients. */
    public ScaledTopic(String bootstrap, String name, int partitionCount) {
        this.name = name;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "enable.metrics.push",
                false,
                "metric.reporters",
                "",
                "request.timeout.ms",
                (int) TIMEOUT.toMillis(),
                "default.api.timeout.ms",
                (int) TIMEOUT.toMillis());
        this.admin = Admin.create(settings);
        this.consumer = new KafkaConsumer<>(settings, new ByteBufferDeserializer(), new ByteBufferDeserializer());
    }

    /** Creates the topic, whose files are removed as soon as it is deleted. */
    public void create() throws ExecutionException, InterruptedException {
        NewTopic topic = new NewTopic(name, partitions.size(), (short) 1).configs(Map.of("file.delete.delay.ms", "0"));
        admin.createTopics(List.of(topic)).all().get();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /**
     * Consumes until the total number of consumed records has reached a target.
     *
     * @param target is evaluated after each poll, so another thread can set it when its last record is acknowledged
     */
    public void consume(LongSupplier target) throws LoadFailure {
        for (long receivedNs = System.nanoTime(); consumed < target.getAsLong(); ) {
            int count = consumer.poll(POLL_TIMEOUT).count();
            consumed += count;
            if (count > 0) {
                receivedNs = System.nanoTime();
            } else if (System.nanoTime() - receivedNs > TIMEOUT.toNanos()) {
                throw new LoadFailure("records are missing after the first " + consumed + " of " + name, null);
            }
        }
    }

    /** Verifies that the topic contains exactly this number of records. */
    public void requireRecords(long expected) throws LoadFailure {
        long found = consumer.endOffsets(partitions).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (found != expected) {
            throw new LoadFailure(name + " contains " + found + " records, but " + expected + " were sent", null);
        }
    }

    /** Deletes the topic. */
    public void delete() throws ExecutionException, InterruptedException {
        consumer.close();
        admin.deleteTopics(List.of(name)).all().get();
    }

    @Override
    public void close() {
        consumer.close();
        admin.close(Duration.ZERO);
    }
}

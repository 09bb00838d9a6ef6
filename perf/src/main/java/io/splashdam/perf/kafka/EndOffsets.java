package io.splashdam.perf.kafka;

import io.splashdam.perf.load.LoadFailure;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Checks that records have arrived that were sent with {@code acks=0}. Used by one thread. */
final class EndOffsets implements AutoCloseable {
    private static final long IDLE_TIMEOUT_NS = 15_000_000_000L;
    private static final long PAUSE_MS = 2;

    private final KafkaTopic topic;
    private final Consumer<byte[], byte[]> consumer;

    EndOffsets(KafkaTopic topic) {
        this.topic = topic;
        this.consumer = new KafkaConsumer<>(
                topic.connect().clientConfig(Map.of("enable.metrics.push", "false")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    /** Returns the sum of the end offsets of all partitions. */
    long sum() {
        return consumer.endOffsets(topic.topicPartitions()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Waits until the sum has reached a value. Fails if it does not grow for 15 s. */
    void await(long wanted) throws LoadFailure, InterruptedException {
        long grownNs = System.nanoTime();
        for (long last = -1, now = sum(); now < wanted; last = now, now = sum()) {
            if (now > last) {
                grownNs = System.nanoTime();
            } else if (System.nanoTime() - grownNs > IDLE_TIMEOUT_NS) {
                throw new LoadFailure((wanted - now) + " records did not arrive in the topic", null);
            }
            Thread.sleep(PAUSE_MS);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}

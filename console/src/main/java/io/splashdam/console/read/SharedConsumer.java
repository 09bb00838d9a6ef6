package io.splashdam.console.read;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads committed records for all requests of a console, with one consumer that is opened at its first use. Thread-safe. */
final class SharedConsumer implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);

    private final Map<String, Object> settings;
    private volatile boolean isClosed;

    /** Is used only with the lock of this object. */
    private volatile @Nullable KafkaConsumer<byte[], byte[]> consumer;

    /** @param next the offset behind the records. It can also have passed markers and aborted records */
    record Fetched(List<ConsumerRecord<byte[], byte[]>> records, long next) {}

    SharedConsumer(Map<String, Object> connection) {
        settings = new HashMap<>(connection);
        settings.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "default.api.timeout.ms",
                ClientTopics.TIMEOUT_MS,
                // The next read waits for the fetch that the last one has left behind.
                "fetch.max.wait.ms",
                5));
    }

    /** Returns the next records from an offset that precedes the last stable one. */
    synchronized Fetched fetch(TopicPartition partition, long offset) {
        try {
            KafkaConsumer<byte[], byte[]> open = open();
            if (!open.assignment().contains(partition) || open.position(partition) != offset) {
                open.assign(List.of(partition));
                open.seek(partition, offset);
            }
            for (BooleanSupplier hasTime = Readers.timer(ClientTopics.TIMEOUT_MS); hasTime.getAsBoolean(); ) {
                List<ConsumerRecord<byte[], byte[]>> records = open.poll(POLL).records(partition);
                if (open.position(partition) > offset) {
                    return new Fetched(records, open.position(partition));
                }
            }
            throw new UnavailableException("the leader of " + partition + " does not respond");
        } catch (KafkaException e) {
            throw ClientTopics.unavailable(e);
        }
    }

    private KafkaConsumer<byte[], byte[]> open() {
        if (isClosed) {
            throw new UnavailableException("the console is stopping");
        }
        KafkaConsumer<byte[], byte[]> open = consumer;
        if (open == null) {
            open = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer = open;
        }
        return open;
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(consumer).ifPresent(KafkaConsumer::wakeup);
        synchronized (this) {
            Optional.ofNullable(consumer).ifPresent(open -> open.close(CloseOptions.timeout(Duration.ZERO)));
        }
    }
}

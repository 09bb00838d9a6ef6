package io.splashdam.streams;

import io.splashdam.streams.engine.testing.StoredRecord;
import io.splashdam.streams.test.TestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a topic of a {@link TopologyTestDriver}. Each record is processed and committed before the call
 * returns. A record without a timestamp gets the current time of the topic. Keys and values may be null. Must be used
 * by the test's thread only.
 */
public class TestInputTopic<K, V> {
    private final TopologyTestDriver driver;
    private final String topic;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private final Duration autoAdvance;
    private @Nullable Instant time; // null: the driver's

    TestInputTopic(
            TopologyTestDriver driver,
            String topic,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer,
            @Nullable Instant startTime,
            Duration autoAdvance) {
        if (Objects.requireNonNull(autoAdvance, "autoAdvance cannot be null").isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but is to advance by " + autoAdvance);
        }
        this.time = startTime;
        this.autoAdvance = autoAdvance;
        this.driver = driver;
        this.topic = topic;
        this.keySerializer = driver.bind(Objects.requireNonNull(keySerializer, "keySerializer cannot be null"), true);
        this.valueSerializer =
                driver.bind(Objects.requireNonNull(valueSerializer, "valueSerializer cannot be null"), false);
    }

    /** The time of records without one; each moves it on by what the topic was created with. */
    private long nextMs() {
        Instant now = time;
        if (now == null) {
            return driver.nowMs();
        }
        time = now.plus(autoAdvance);
        return now.toEpochMilli();
    }

    /** Advances the time of the topic. Throws an {@link IllegalArgumentException} for a negative duration. */
    public void advanceTime(Duration advance) {
        if (advance.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but is to advance by " + advance);
        }
        Instant now = time;
        time = (now == null ? Instant.ofEpochMilli(driver.nowMs()) : now).plus(advance);
    }

    /** Writes a record without a key. */
    public void pipeInput(@Nullable V value) {
        pipeInput(null, value, nextMs());
    }

    /** Writes a record. */
    public void pipeInput(@Nullable K key, @Nullable V value) {
        pipeInput(key, value, nextMs());
    }

    /** Writes a record without a key. */
    public void pipeInput(@Nullable V value, @Nullable Instant timestamp) {
        pipeInput(null, value, timestamp);
    }

    /** Writes a record. */
    public void pipeInput(@Nullable K key, @Nullable V value, @Nullable Instant timestamp) {
        pipeInput(new TestRecord<>(key, value, timestamp));
    }

    /** Writes a record with its headers. */
    public void pipeInput(TestRecord<K, V> record) {
        Long timestampMs = record.timestamp();
        pipeInput(
                record.key(),
                record.value(),
                timestampMs == null ? nextMs() : timestampMs,
                List.of(record.headers().toArray()));
    }

    /** Writes several records. */
    public void pipeRecordList(List<? extends TestRecord<K, V>> records) {
        records.forEach(this::pipeInput);
    }

    /** Writes a record with a timestamp in milliseconds since 1970. */
    public void pipeInput(@Nullable K key, @Nullable V value, long timestampMs) {
        pipeInput(key, value, timestampMs, List.of());
    }

    /** Writes a record with headers. Kafka Streams does not have this method. */
    public void pipeInput(@Nullable K key, @Nullable V value, long timestampMs, List<Header> headers) {
        // The serializers may add headers.
        Headers all = new RecordHeaders(headers);
        byte[] keyBytes = keySerializer.serialize(topic, all, key);
        byte[] valueBytes = valueSerializer.serialize(topic, all, value);
        driver.pipe(topic, new StoredRecord(timestampMs, keyBytes, valueBytes, List.of(all.toArray())));
    }

    /** Writes records without keys. */
    public void pipeValueList(List<V> values) {
        values.forEach(value -> pipeInput(value));
    }

    /** Writes several records. */
    public void pipeKeyValueList(List<KeyValue<K, V>> records) {
        records.forEach(record -> pipeInput(record.key, record.value));
    }

    /** Writes records without keys. Each is {@code advance} later than the one before. */
    public void pipeValueList(List<V> values, Instant startTimestamp, Duration advance) {
        Instant next = startTimestamp;
        for (V value : values) {
            pipeInput(value, next);
            next = next.plus(advance);
        }
    }

    /** Writes several records. Each is {@code advance} later than the one before. */
    public void pipeKeyValueList(List<KeyValue<K, V>> records, Instant startTimestamp, Duration advance) {
        Instant next = startTimestamp;
        for (KeyValue<K, V> record : records) {
            pipeInput(record.key, record.value, next);
            next = next.plus(advance);
        }
    }

    @Override
    public String toString() {
        return "TestInputTopic[topic='" + topic + "', keySerializer="
                + keySerializer.getClass().getSimpleName() + ", valueSerializer="
                + valueSerializer.getClass().getSimpleName() + "]";
    }
}

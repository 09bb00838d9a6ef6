package io.splashdam.streams;

import io.splashdam.engine.operator.Header;
import io.splashdam.engine.testing.StoredRecord;
import io.splashdam.state.ByteSink;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.test.TestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A topic into which a test puts records: each is processed and committed before the call returns. */
public final class TestInputTopic<K, V> {
    private final TopologyTestDriver driver;
    private final String topic;
    private final Serde<K> keySerde;
    private final Serde<V> valueSerde;
    private final Duration autoAdvance;
    private @Nullable Instant time; // null: the driver's

    TestInputTopic(TopologyTestDriver driver, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        this(driver, topic, keySerde, valueSerde, null, Duration.ZERO);
    }

    TestInputTopic(
            TopologyTestDriver driver,
            String topic,
            Serde<K> keySerde,
            Serde<V> valueSerde,
            @Nullable Instant startTime,
            Duration autoAdvance) {
        if (autoAdvance.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but is to advance by " + autoAdvance);
        }
        this.time = startTime;
        this.autoAdvance = autoAdvance;
        this.driver = driver;
        this.topic = topic;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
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

    /** Moves the topic's time on. */
    public void advanceTime(Duration advance) {
        if (advance.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but is to advance by " + advance);
        }
        Instant now = time;
        time = (now == null ? Instant.ofEpochMilli(driver.nowMs()) : now).plus(advance);
    }

    /** A record without a key, at the topic's time. */
    public void pipeInput(@Nullable V value) {
        pipeInput(null, value, nextMs());
    }

    public void pipeInput(@Nullable K key, @Nullable V value) {
        pipeInput(key, value, nextMs());
    }

    public void pipeInput(@Nullable V value, Instant timestamp) {
        pipeInput(null, value, timestamp);
    }

    public void pipeInput(@Nullable K key, @Nullable V value, Instant timestamp) {
        pipeInput(key, value, timestamp.toEpochMilli());
    }

    public void pipeInput(TestRecord<K, V> record) {
        Long timestampMs = record.timestamp();
        pipeInput(
                record.key(),
                record.value(),
                timestampMs == null ? nextMs() : timestampMs,
                record.headers().toList());
    }

    public void pipeRecordList(List<? extends TestRecord<K, V>> records) {
        records.forEach(this::pipeInput);
    }

    public void pipeInput(@Nullable K key, @Nullable V value, long timestampMs) {
        pipeInput(key, value, timestampMs, List.of());
    }

    public void pipeInput(@Nullable K key, @Nullable V value, long timestampMs, List<Header> headers) {
        driver.pipe(topic, new StoredRecord(timestampMs, bytes(keySerde, key), bytes(valueSerde, value), headers));
    }

    public void pipeValueList(List<V> values) {
        values.forEach(value -> pipeInput(value));
    }

    public void pipeKeyValueList(List<KeyValue<K, V>> records) {
        records.forEach(record -> pipeInput(record.key, record.value));
    }

    /** The first at {@code startTimestamp}, each following one {@code advance} later. */
    public void pipeValueList(List<V> values, Instant startTimestamp, Duration advance) {
        Instant next = startTimestamp;
        for (V value : values) {
            pipeInput(value, next);
            next = next.plus(advance);
        }
    }

    /** As {@link #pipeValueList(List, Instant, Duration)}. */
    public void pipeKeyValueList(List<KeyValue<K, V>> records, Instant startTimestamp, Duration advance) {
        Instant next = startTimestamp;
        for (KeyValue<K, V> record : records) {
            pipeInput(record.key, record.value, next);
            next = next.plus(advance);
        }
    }

    private static <T> byte @Nullable [] bytes(Serde<T> serde, @Nullable T value) {
        if (value == null) {
            return null;
        }
        ByteSink sink = new ByteSink(64);
        serde.serialize(value, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }
}

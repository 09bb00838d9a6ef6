package io.splashdam.streams.test;

import io.splashdam.engine.processor.Headers;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as a test writes or reads it.
 *
 * @param recordTime null: the time of the topic that it is put into
 */
public record TestRecord<K, V>(
        @Nullable K key,
        @Nullable V value,
        Headers headers,
        @Nullable Instant recordTime) {
    public TestRecord(@Nullable K key, @Nullable V value, Headers headers, @Nullable Long timestampMs) {
        this(key, value, headers, timestampMs == null ? null : Instant.ofEpochMilli(timestampMs));
    }

    public TestRecord(@Nullable K key, @Nullable V value, Headers headers) {
        this(key, value, headers, (Instant) null);
    }

    public TestRecord(@Nullable K key, @Nullable V value, @Nullable Instant recordTime) {
        this(key, value, Headers.of(List.of()), recordTime);
    }

    public TestRecord(@Nullable K key, @Nullable V value) {
        this(key, value, (Instant) null);
    }

    public TestRecord(@Nullable V value) {
        this(null, value);
    }

    /** Milliseconds since 1970. */
    public @Nullable Long timestamp() {
        return recordTime == null ? null : recordTime.toEpochMilli();
    }

    /** {@link #timestamp()} of a record that has one: each that was read. */
    public long timestampMs() {
        if (recordTime == null) {
            throw new IllegalStateException("Expected a record with a time, but " + this + " has none");
        }
        return recordTime.toEpochMilli();
    }

    public @Nullable K getKey() {
        return key;
    }

    public @Nullable V getValue() {
        return value;
    }

    public Headers getHeaders() {
        return headers;
    }

    public @Nullable Instant getRecordTime() {
        return recordTime;
    }
}

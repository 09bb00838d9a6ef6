package io.splashdam.streams.processor.api;

import io.splashdam.streams.errors.StreamsException;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Represents a record that a processor receives or forwards. It is immutable except for its headers. */
public class Record<K, V> implements ReadOnlyRecord<K, V> {
    private final @Nullable K key;
    private final @Nullable V value;
    private final long timestamp;
    private final Headers headers;

    /**
     * Creates a record with a copy of the headers. Null means no headers.
     *
     * @throws StreamsException if the timestamp is negative
     */
    public Record(@Nullable K key, @Nullable V value, long timestamp, @Nullable Headers headers) {
        if (timestamp < 0) {
            throw new StreamsException("Expected a timestamp of at least 0, but found " + timestamp);
        }
        this.key = key;
        this.value = value;
        this.timestamp = timestamp;
        this.headers = new RecordHeaders(headers);
    }

    /** Creates a record without headers. */
    public Record(@Nullable K key, @Nullable V value, long timestamp) {
        this(key, value, timestamp, null);
    }

    @Override
    public @Nullable K key() {
        return key;
    }

    @Override
    public @Nullable V value() {
        return value;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public Headers headers() {
        return headers;
    }

    /** Returns a copy with another key. */
    public <R> Record<R, V> withKey(@Nullable R key) {
        return new Record<>(key, value, timestamp, headers);
    }

    /** Returns a copy with another value. */
    public <R> Record<K, R> withValue(@Nullable R value) {
        return new Record<>(key, value, timestamp, headers);
    }

    /** Returns a copy with another timestamp. */
    public Record<K, V> withTimestamp(long timestamp) {
        return new Record<>(key, value, timestamp, headers);
    }

    /** Returns a copy with other headers. */
    public Record<K, V> withHeaders(@Nullable Headers headers) {
        return new Record<>(key, value, timestamp, headers);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Record<?, ?> that
                && Objects.equals(key, that.key)
                && Objects.equals(value, that.value)
                && timestamp == that.timestamp
                && Objects.equals(headers, that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, timestamp, headers);
    }

    @Override
    public String toString() {
        return "Record{key=" + key + ", value=" + value + ", timestamp=" + timestamp + ", headers=" + headers + "}";
    }
}

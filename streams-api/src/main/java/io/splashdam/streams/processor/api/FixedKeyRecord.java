package io.splashdam.streams.processor.api;

import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Represents a record whose key cannot be replaced. It is immutable except for its headers. */
public final class FixedKeyRecord<K, V> {
    private final Record<K, V> record;

    FixedKeyRecord(Record<K, V> record) {
        this.record = record;
    }

    /** Returns the key, or null. */
    public @Nullable K key() {
        return record.key();
    }

    /** Returns the value, or null. */
    public @Nullable V value() {
        return record.value();
    }

    /** Returns the timestamp in milliseconds since 1970. */
    public long timestamp() {
        return record.timestamp();
    }

    /** Returns the headers, which can be changed. */
    public Headers headers() {
        return record.headers();
    }

    /** Returns a copy with another value. */
    public <R> FixedKeyRecord<K, R> withValue(@Nullable R value) {
        return new FixedKeyRecord<>(record.withValue(value));
    }

    /** Returns a copy with another timestamp. */
    public FixedKeyRecord<K, V> withTimestamp(long timestamp) {
        return new FixedKeyRecord<>(record.withTimestamp(timestamp));
    }

    /** Returns a copy with other headers. */
    public FixedKeyRecord<K, V> withHeaders(@Nullable Headers headers) {
        return new FixedKeyRecord<>(record.withHeaders(headers));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FixedKeyRecord<?, ?> that && Objects.equals(record, that.record);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(record);
    }

    @Override
    public String toString() {
        return "FixedKey" + record;
    }
}

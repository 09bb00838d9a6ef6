package io.splashdam.streams.test;

import java.time.Instant;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Represents a record that a test writes or reads. It is immutable except for its headers. */
public class TestRecord<K, V> {
    private final @Nullable K key;
    private final @Nullable V value;
    private final Headers headers;
    private final @Nullable Instant recordTime;

    /** Creates a record. Null headers mean none, and a null time means the current time of the input topic. */
    public TestRecord(@Nullable K key, @Nullable V value, @Nullable Headers headers, @Nullable Instant recordTime) {
        this.key = key;
        this.value = value;
        this.headers = new RecordHeaders(headers);
        this.recordTime = recordTime;
    }

    /** Creates a record with a timestamp in milliseconds since 1970, which must not be negative. */
    public TestRecord(@Nullable K key, @Nullable V value, @Nullable Headers headers, @Nullable Long timestampMs) {
        this(key, value, headers, timestampMs == null ? null : Instant.ofEpochMilli(timestampMs));
        if (timestampMs != null && timestampMs < 0) {
            throw new IllegalArgumentException("Expected a timestamp of at least 0, but found " + timestampMs);
        }
    }

    /** Creates a record without a time. */
    public TestRecord(@Nullable K key, @Nullable V value, @Nullable Headers headers) {
        this(key, value, headers, (Instant) null);
    }

    /** Creates a record without headers. */
    public TestRecord(@Nullable K key, @Nullable V value, @Nullable Instant recordTime) {
        this(key, value, null, recordTime);
    }

    /** Creates a record without headers and a time. */
    public TestRecord(@Nullable K key, @Nullable V value) {
        this(key, value, (Instant) null);
    }

    /** Creates a record that has only a value. */
    public TestRecord(@Nullable V value) {
        this(null, value);
    }

    /** Creates a record from one of a consumer. */
    public TestRecord(ConsumerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), Instant.ofEpochMilli(record.timestamp()));
    }

    /** Creates a record from one of a producer. */
    public TestRecord(ProducerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), record.timestamp());
    }

    /** Returns the key, or null. */
    public @Nullable K key() {
        return key;
    }

    /** Returns the value, or null. */
    public @Nullable V value() {
        return value;
    }

    /** Returns the headers. */
    public Headers headers() {
        return headers;
    }

    /** Returns the timestamp in milliseconds since 1970, or null. */
    public @Nullable Long timestamp() {
        return recordTime == null ? null : recordTime.toEpochMilli();
    }

    /** Returns the key, or null. */
    public @Nullable K getKey() {
        return key;
    }

    /** Returns the value, or null. */
    public @Nullable V getValue() {
        return value;
    }

    /** Returns the headers. */
    public Headers getHeaders() {
        return headers;
    }

    /** Returns the time, or null. */
    public @Nullable Instant getRecordTime() {
        return recordTime;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TestRecord<?, ?> that
                && Objects.equals(key, that.key)
                && Objects.equals(value, that.value)
                && Objects.equals(headers, that.headers)
                && Objects.equals(recordTime, that.recordTime);
    }

    /** Returns true if key, value, headers and time are equal. The records of the driver have no partition. */
    public boolean equalsIgnorePartition(@Nullable TestRecord<? extends K, ? super V> other) {
        return equals(other);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, headers, recordTime);
    }

    @Override
    public String toString() {
        return "TestRecord[key=" + key + ", value=" + value + ", headers=" + headers + ", recordTime=" + recordTime
                + "]";
    }
}

package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.LookReport;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.Probe;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record on its way from one operator to the next.
 *
 * <p>Owned by the task's thread. A row is valid until the receiving operator returns, because its sender may
 * {@linkplain #reuse reuse} it.
 */
public final class Row implements Probe.Observed {
    private final Field key;
    private final Field value;
    private final @Nullable Field oldValue;
    private final boolean isSuperseded;
    private long timestampMs;
    private @Nullable Origin origin;
    private List<Header> headers;

    /** Creates a record of a stream. {@code origin} is null if no input record has caused it, as in a punctuation. */
    public Row(Field key, Field value, long timestampMs, List<Header> headers, @Nullable Origin origin) {
        this(key, value, null, timestampMs, headers, origin, false);
    }

    /** Creates a change of a table; see {@link #oldValue} and {@link #isSuperseded}. */
    public Row(
            Field key,
            Field value,
            @Nullable Field oldValue,
            long timestampMs,
            List<Header> headers,
            @Nullable Origin origin,
            boolean isSuperseded) {
        this.key = key;
        this.value = value;
        this.oldValue = oldValue;
        this.timestampMs = timestampMs;
        this.headers = headers;
        this.origin = origin;
        this.isSuperseded = isSuperseded;
    }

    public Field key() {
        return key;
    }

    public Field value() {
        return value;
    }

    /**
     * Returns the value that a change of a table replaces: {@link Field#NULL} if it replaces nothing, and null if no
     * downstream operator needs it.
     */
    public @Nullable Field oldValue() {
        return oldValue;
    }

    /** Returns the object of {@link #oldValue}, or null if there is none. */
    public @Nullable Object oldObject() {
        return oldValue == null ? null : oldValue.get();
    }

    /** Returns the timestamp in milliseconds since 1970. */
    @Override
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the headers, which must not be modified. */
    public List<Header> headers() {
        return headers;
    }

    /** Changes the headers, also for the operators that receive this row later. */
    public void setHeaders(List<Header> changed) {
        headers = changed;
    }

    /**
     * Returns a row with {@linkplain Field#reusable reusable} fields, for a sender that has many records to pass on.
     */
    public static Row reusable() {
        return new Row(Field.reusable(), Field.reusable(), 0, List.of(), null);
    }

    /** Completes the next record of a {@link #reusable} row, whose key and value the caller has wrapped. */
    // References are written only if they change, because the garbage collector has to track each write.
    @SuppressWarnings("ReferenceEquality")
    public Row reuse(long nextTimestampMs, List<Header> nextHeaders, @Nullable Origin nextOrigin) {
        timestampMs = nextTimestampMs;
        if (headers != nextHeaders) {
            headers = nextHeaders;
        }
        if (origin != nextOrigin) {
            origin = nextOrigin;
        }
        return this;
    }

    /** Makes a {@link #reusable} row refer to a serialized record that no input record has caused. */
    public Row wrap(
            byte @Nullable [] nextKey, byte @Nullable [] nextValue, long nextTimestampMs, List<Header> nextHeaders) {
        key.wrapBytes(nextKey);
        value.wrapBytes(nextValue);
        return reuse(nextTimestampMs, nextHeaders, null);
    }

    /** Does the same for a record without headers whose key and value are parts of one array. A negative length stands for null. */
    public Row wrap(byte[] bytes, int keyAt, int keyBytes, int valueAt, int valueBytes, long nextTimestampMs) {
        key.wrapBytes(bytes, keyAt, keyBytes);
        value.wrapBytes(bytes, valueAt, valueBytes);
        return reuse(nextTimestampMs, List.of(), null);
    }

    /** Returns a copy of the key of a serialized record, or null. */
    public byte @Nullable [] keyBytes() {
        return key.copyOfBytes();
    }

    /** Returns a copy of the value of a serialized record, or null. */
    public byte @Nullable [] valueBytes() {
        return value.copyOfBytes();
    }

    /** Writes the timestamp (8 bytes) of a serialized record, and then its headers, key and value as {@link StoredRow} does. */
    public void write(ByteSink into) {
        into.writeLong(timestampMs);
        StoredRow.writeHeaders(headers, into);
        StoredRow.writeSized(key, into);
        StoredRow.writeSized(value, into);
    }

    /** Makes a {@link #reusable} row refer to the next record that {@link #write} has written to a buffer with an array. */
    public Row read(ByteBuffer from) {
        reuse(from.getLong(), StoredRow.readHeaders(from), null);
        StoredRow.wrapSized(from, key);
        StoredRow.wrapSized(from, value);
        return this;
    }

    /** Returns the input record that has caused this one, or null if there is none. */
    public @Nullable Origin origin() {
        return origin;
    }

    @Override
    public String describeOrigin() {
        return origin == null || origin.read() == null ? "" : origin.read() + "@" + origin.readOffset();
    }

    @Override
    public LookReport.Item describe() {
        return RowText.of(this);
    }

    /** Returns true if the row is a late change of a versioned table, so that its key has a later version (KIP-914). */
    public boolean isSuperseded() {
        return isSuperseded;
    }

    /** Returns a record with another key and value, and without an old value. */
    public Row with(Field newKey, Field newValue) {
        return new Row(newKey, newValue, null, timestampMs, headers, origin, isSuperseded);
    }

    /** Returns a record with another value, and without an old value. */
    public Row withValue(@Nullable Object newValue) {
        return with(key, Field.of(newValue));
    }

    /** Returns a change with other values. */
    public Row withChange(Field newValue, @Nullable Field replaced) {
        return new Row(key, newValue, replaced, timestampMs, headers, origin, isSuperseded);
    }

    public Row withTimestamp(long newTimestampMs) {
        return new Row(key, value, oldValue, newTimestampMs, headers, origin, isSuperseded);
    }

    public Row withHeaders(List<Header> newHeaders) {
        return new Row(key, value, oldValue, timestampMs, newHeaders, origin, isSuperseded);
    }

    public Row withOrigin(@Nullable Origin newOrigin) {
        return new Row(key, value, oldValue, timestampMs, headers, newOrigin, isSuperseded);
    }

    /** Returns an equal row that stays valid after the operator has returned. */
    public Row copy() {
        return new Row(
                key.copy(),
                value.copy(),
                oldValue == null ? null : oldValue.copy(),
                timestampMs,
                headers,
                origin == null ? null : origin.copy(),
                isSuperseded);
    }
}

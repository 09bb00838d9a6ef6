package io.splashdam.streams.state;

import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Holds a value with its timestamp and headers (KIP-1271). The headers are not copied. */
public final class ValueTimestampHeaders<V> {
    private final @Nullable V value;
    private final long timestamp;
    private final Headers headers;

    private ValueTimestampHeaders(@Nullable V value, long timestamp, Headers headers) {
        this.value = value;
        this.timestamp = timestamp;
        this.headers = headers;
    }

    /** Returns an instance like {@link #makeAllowNullable}, or null if the value is null. */
    public static <V> @Nullable ValueTimestampHeaders<V> make(
            @Nullable V value, long timestamp, @Nullable Headers headers) {
        return value == null ? null : makeAllowNullable(value, timestamp, headers);
    }

    /** Returns an instance with a timestamp in milliseconds since 1970. Null headers are replaced by empty ones. */
    public static <V> ValueTimestampHeaders<V> makeAllowNullable(
            @Nullable V value, long timestamp, @Nullable Headers headers) {
        return new ValueTimestampHeaders<>(value, timestamp, headers == null ? new RecordHeaders() : headers);
    }

    /** Returns the value of an instance, or null for null. */
    public static <V> @Nullable V getValueOrNull(@Nullable ValueTimestampHeaders<V> valueTimestampHeaders) {
        return valueTimestampHeaders == null ? null : valueTimestampHeaders.value;
    }

    /** Returns the value. */
    public @Nullable V value() {
        return value;
    }

    /** Returns the timestamp in milliseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /** Returns the headers. */
    public Headers headers() {
        return headers;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ValueTimestampHeaders<?> that
                && timestamp == that.timestamp
                && Objects.equals(value, that.value)
                && headers.equals(that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(value, timestamp, headers);
    }

    @Override
    public String toString() {
        return "ValueTimestampHeaders{value=" + value + ", timestamp=" + timestamp + ", headers=" + headers + "}";
    }
}

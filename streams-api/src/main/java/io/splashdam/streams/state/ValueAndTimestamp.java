package io.splashdam.streams.state;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a value and its timestamp. Immutable. */
public final class ValueAndTimestamp<V> {
    private final V value;
    private final long timestamp;

    /** Creates an instance. */
    private ValueAndTimestamp(V value, long timestamp) {
        this.value = value;
        this.timestamp = timestamp;
    }

    /** Returns an instance, or null if the value is null. */
    public static <V> @Nullable ValueAndTimestamp<V> make(@Nullable V value, long timestamp) {
        return value == null ? null : new ValueAndTimestamp<>(value, timestamp);
    }

    /** Returns an instance even if the value is null. */
    public static <V> ValueAndTimestamp<V> makeAllowNullable(V value, long timestamp) {
        return new ValueAndTimestamp<>(value, timestamp);
    }

    /** Returns the value of an instance, or null for null. */
    public static <V> @Nullable V getValueOrNull(@Nullable ValueAndTimestamp<V> valueAndTimestamp) {
        return valueAndTimestamp == null ? null : valueAndTimestamp.value();
    }

    /** Returns the value. */
    public V value() {
        return value;
    }

    /** Returns the timestamp in milliseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ValueAndTimestamp<?> that
                && Objects.equals(value, that.value)
                && timestamp == that.timestamp;
    }

    @Override
    public int hashCode() {
        return Objects.hash(value, timestamp);
    }

    @Override
    public String toString() {
        return "<" + value + "," + timestamp + ">";
    }
}

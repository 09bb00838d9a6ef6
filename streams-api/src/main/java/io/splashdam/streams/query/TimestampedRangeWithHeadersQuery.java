package io.splashdam.streams.query;

import io.splashdam.streams.state.ReadOnlyRecordIterator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests the records of a range of keys from a key-value store with headers. Both bounds are inclusive. The caller must close the result. Immutable. */
public final class TimestampedRangeWithHeadersQuery<K, V> implements Query<ReadOnlyRecordIterator<K, V>> {
    private final @Nullable K lower;
    private final @Nullable K upper;
    private final ResultOrder order;

    private TimestampedRangeWithHeadersQuery(@Nullable K lower, @Nullable K upper, ResultOrder order) {
        this.lower = lower;
        this.upper = upper;
        this.order = order;
    }

    /** Returns a query for the keys between two bounds. Null removes a bound. */
    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withRange(@Nullable K lower, @Nullable K upper) {
        return new TimestampedRangeWithHeadersQuery<>(lower, upper, ResultOrder.ANY);
    }

    /** Returns a query for the keys up to a bound, which must not be null. */
    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withUpperBound(K upper) {
        return withRange(null, Objects.requireNonNull(upper, "upper cannot be null"));
    }

    /** Returns a query for the keys from a bound on, which must not be null. */
    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withLowerBound(K lower) {
        return withRange(Objects.requireNonNull(lower, "lower cannot be null"), null);
    }

    /** Returns a query for all keys. */
    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withNoBounds() {
        return withRange(null, null);
    }

    /** Returns a query whose result begins with the smallest key. */
    public TimestampedRangeWithHeadersQuery<K, V> withAscendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(lower, upper, ResultOrder.ASCENDING);
    }

    /** Returns a query whose result begins with the largest key. */
    public TimestampedRangeWithHeadersQuery<K, V> withDescendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(lower, upper, ResultOrder.DESCENDING);
    }

    /** Returns the smallest key, if there is a bound. */
    public Optional<K> lowerBound() {
        return Optional.ofNullable(lower);
    }

    /** Returns the largest key, if there is a bound. */
    public Optional<K> upperBound() {
        return Optional.ofNullable(upper);
    }

    /** Returns the requested order. */
    public ResultOrder resultOrder() {
        return order;
    }
}

package io.splashdam.streams.query;

import io.splashdam.streams.state.KeyValueIterator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests a range of keys from a key-value store (KIP-805, KIP-985). Both bounds are inclusive. The caller must close the result. Immutable. */
public final class RangeQuery<K, V> implements Query<KeyValueIterator<K, V>> {
    private final @Nullable K lower;
    private final @Nullable K upper;
    private final ResultOrder order;

    private RangeQuery(@Nullable K lower, @Nullable K upper, ResultOrder order) {
        this.lower = lower;
        this.upper = upper;
        this.order = order;
    }

    /** Returns a query for the keys between two bounds. Null removes a bound. */
    public static <K, V> RangeQuery<K, V> withRange(@Nullable K lower, @Nullable K upper) {
        return new RangeQuery<>(lower, upper, ResultOrder.ANY);
    }

    /** Returns a query for the keys up to a bound, which must not be null. */
    public static <K, V> RangeQuery<K, V> withUpperBound(K upper) {
        return withRange(null, Objects.requireNonNull(upper, "upper cannot be null"));
    }

    /** Returns a query for the keys from a bound on, which must not be null. */
    public static <K, V> RangeQuery<K, V> withLowerBound(K lower) {
        return withRange(Objects.requireNonNull(lower, "lower cannot be null"), null);
    }

    /** Returns a query for all keys. */
    public static <K, V> RangeQuery<K, V> withNoBounds() {
        return withRange(null, null);
    }

    /** Returns a query whose result begins with the smallest key. */
    public RangeQuery<K, V> withAscendingKeys() {
        return new RangeQuery<>(lower, upper, ResultOrder.ASCENDING);
    }

    /** Returns a query whose result begins with the largest key. */
    public RangeQuery<K, V> withDescendingKeys() {
        return new RangeQuery<>(lower, upper, ResultOrder.DESCENDING);
    }

    /** Returns the smallest key, if there is a bound. */
    public Optional<K> getLowerBound() {
        return Optional.ofNullable(lower);
    }

    /** Returns the largest key, if there is a bound. */
    public Optional<K> getUpperBound() {
        return Optional.ofNullable(upper);
    }

    /** Returns the requested order. */
    public ResultOrder resultOrder() {
        return order;
    }
}

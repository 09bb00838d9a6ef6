package io.splashdam.streams.query;

import io.splashdam.streams.state.VersionedRecordIterator;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requests the versions of a key that were valid at some time in an interval (KIP-968). Both bounds are inclusive. The
 * caller must close the result. Immutable.
 */
public final class MultiVersionedKeyQuery<K, V> implements Query<VersionedRecordIterator<V>> {
    private final K key;
    private final @Nullable Instant from;
    private final @Nullable Instant to;
    private final ResultOrder order;

    private MultiVersionedKeyQuery(K key, @Nullable Instant from, @Nullable Instant to, ResultOrder order) {
        this.key = key;
        this.from = from;
        this.to = to;
        this.order = order;
    }

    /** Returns a query for all versions of a key, which must not be null. */
    public static <K, V> MultiVersionedKeyQuery<K, V> withKey(K key) {
        return new MultiVersionedKeyQuery<>(
                Objects.requireNonNull(key, "key cannot be null."), null, null, ResultOrder.ANY);
    }

    /** Returns a query whose interval begins at a time. Null removes the bound. */
    public MultiVersionedKeyQuery<K, V> fromTime(@Nullable Instant fromTime) {
        return new MultiVersionedKeyQuery<>(key, fromTime, to, order);
    }

    /** Returns a query whose interval ends at a time. Null removes the bound. */
    public MultiVersionedKeyQuery<K, V> toTime(@Nullable Instant toTime) {
        return new MultiVersionedKeyQuery<>(key, from, toTime, order);
    }

    /** Returns a query whose result begins with the oldest version. */
    public MultiVersionedKeyQuery<K, V> withAscendingTimestamps() {
        return new MultiVersionedKeyQuery<>(key, from, to, ResultOrder.ASCENDING);
    }

    /** Returns a query whose result begins with the latest version. */
    public MultiVersionedKeyQuery<K, V> withDescendingTimestamps() {
        return new MultiVersionedKeyQuery<>(key, from, to, ResultOrder.DESCENDING);
    }

    /** Returns the key. */
    public K key() {
        return key;
    }

    /** Returns the beginning of the interval, if there is a bound. */
    public Optional<Instant> fromTime() {
        return Optional.ofNullable(from);
    }

    /** Returns the end of the interval, if there is a bound. */
    public Optional<Instant> toTime() {
        return Optional.ofNullable(to);
    }

    /** Returns the requested order. */
    public ResultOrder resultOrder() {
        return order;
    }
}

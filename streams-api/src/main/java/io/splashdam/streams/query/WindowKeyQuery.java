package io.splashdam.streams.query;

import io.splashdam.streams.state.WindowStoreIterator;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Requests windows of one key from a window store (KIP-806). The values of a timestamped store are of the class {@code ValueAndTimestamp}. The caller must close the result. Immutable. */
public class WindowKeyQuery<K, V> implements Query<WindowStoreIterator<V>> {
    private final K key;
    private final Instant timeFrom;
    private final Instant timeTo;

    private WindowKeyQuery(K key, Instant timeFrom, Instant timeTo) {
        this.key = key;
        this.timeFrom = Objects.requireNonNull(timeFrom, "timeFrom should not be null");
        this.timeTo = Objects.requireNonNull(timeTo, "timeTo should not be null");
    }

    /** Returns a query for the windows that start between two times, both inclusive. */
    public static <K, V> WindowKeyQuery<K, V> withKeyAndWindowStartRange(K key, Instant timeFrom, Instant timeTo) {
        return new WindowKeyQuery<>(key, timeFrom, timeTo);
    }

    /** Returns the key. */
    public K getKey() {
        return key;
    }

    /** Returns the earliest start of a window. */
    public Optional<Instant> getTimeFrom() {
        return Optional.of(timeFrom);
    }

    /** Returns the latest start of a window. */
    public Optional<Instant> getTimeTo() {
        return Optional.of(timeTo);
    }

    @Override
    public String toString() {
        return "WindowKeyQuery{key=" + key + ", timeFrom=" + getTimeFrom() + ", timeTo=" + getTimeTo() + "}";
    }
}

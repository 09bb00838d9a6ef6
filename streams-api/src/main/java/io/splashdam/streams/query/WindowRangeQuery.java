package io.splashdam.streams.query;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests the windows of all keys from a window store, or the sessions of one key from a session store (KIP-806). The caller must close the result. Immutable. */
public class WindowRangeQuery<K, V> implements Query<KeyValueIterator<Windowed<K>, V>> {
    private final @Nullable K key;
    private final @Nullable Instant timeFrom;
    private final @Nullable Instant timeTo;

    private WindowRangeQuery(@Nullable K key, @Nullable Instant timeFrom, @Nullable Instant timeTo) {
        this.key = key;
        this.timeFrom = timeFrom;
        this.timeTo = timeTo;
    }

    /** Returns a query for all sessions of a key. Only session stores support it. */
    public static <K, V> WindowRangeQuery<K, V> withKey(K key) {
        return new WindowRangeQuery<>(Objects.requireNonNull(key, "the key should not be null"), null, null);
    }

    /** Returns a query for the windows that start between two times, both inclusive. Only window stores support it. */
    public static <K, V> WindowRangeQuery<K, V> withWindowStartRange(Instant timeFrom, Instant timeTo) {
        return new WindowRangeQuery<>(
                null,
                Objects.requireNonNull(timeFrom, "timeFrom should not be null"),
                Objects.requireNonNull(timeTo, "timeTo should not be null"));
    }

    /** Returns the key of a query for sessions. */
    public Optional<K> getKey() {
        return Optional.ofNullable(key);
    }

    /** Returns the earliest start in a query for windows. */
    public Optional<Instant> getTimeFrom() {
        return Optional.ofNullable(timeFrom);
    }

    /** Returns the latest start in a query for windows. */
    public Optional<Instant> getTimeTo() {
        return Optional.ofNullable(timeTo);
    }

    @Override
    public String toString() {
        return "WindowRangeQuery{key=" + getKey() + ", timeFrom=" + getTimeFrom() + ", timeTo=" + getTimeTo() + "}";
    }
}

package io.splashdam.streams.query;

import io.splashdam.streams.state.ValueAndTimestamp;
import java.util.Objects;

/** Requests the value of a key and its timestamp from a timestamped key-value store (KIP-992). The result is null if there is none. Immutable. */
public final class TimestampedKeyQuery<K, V> implements Query<ValueAndTimestamp<V>> {
    private final K key;
    private final boolean isSkipCache;

    private TimestampedKeyQuery(K key, boolean isSkipCache) {
        this.key = key;
        this.isSkipCache = isSkipCache;
    }

    /** Returns a query for a key, which must not be null. */
    public static <K, V> TimestampedKeyQuery<K, V> withKey(K key) {
        return new TimestampedKeyQuery<>(Objects.requireNonNull(key, "the key should not be null"), false);
    }

    /** Returns a query that allows the store to ignore its cache. The built-in stores always return the latest value. */
    public TimestampedKeyQuery<K, V> skipCache() {
        return new TimestampedKeyQuery<>(key, true);
    }

    /** Returns the key. */
    public K key() {
        return key;
    }

    /** Returns true if the store may ignore its cache. */
    public boolean isSkipCache() {
        return isSkipCache;
    }
}

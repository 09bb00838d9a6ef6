package io.splashdam.streams.query;

import java.util.Objects;

/** Requests the value of a key from a key-value store (KIP-796). The result is null if there is none. Immutable. */
public final class KeyQuery<K, V> implements Query<V> {
    private final K key;
    private final boolean isSkipCache;

    private KeyQuery(K key, boolean isSkipCache) {
        this.key = key;
        this.isSkipCache = isSkipCache;
    }

    /** Returns a query for a key, which must not be null. */
    public static <K, V> KeyQuery<K, V> withKey(K key) {
        return new KeyQuery<>(Objects.requireNonNull(key, "the key should not be null"), false);
    }

    /** Returns a query that allows the store to ignore its cache. The built-in stores always return the latest value. */
    public KeyQuery<K, V> skipCache() {
        return new KeyQuery<>(key, true);
    }

    /** Returns the key. */
    public K getKey() {
        return key;
    }

    /** Returns true if the store may ignore its cache. */
    public boolean isSkipCache() {
        return isSkipCache;
    }
}

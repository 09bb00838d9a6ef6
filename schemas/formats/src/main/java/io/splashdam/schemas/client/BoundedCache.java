package io.splashdam.schemas.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A cache that is emptied when it is full. It holds no lock while it loads a value, because that may take long. */
public final class BoundedCache<K, V> {
    private static final int MAX_ENTRIES = 1_000;

    private final Map<K, V> entries = new ConcurrentHashMap<>();

    /** Returns the value of a key. Exceptions of {@code load} are not cached. */
    public V get(K key, Function<K, V> load) {
        V value = entries.get(key);
        if (value == null) {
            value = load.apply(key);
            if (entries.size() >= MAX_ENTRIES) {
                entries.clear();
            }
            entries.put(key, value);
        }
        return value;
    }
}

package io.splashdam.schemas.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** A cache that is emptied when it is full. It holds no lock while it loads a value, because that may take long. */
public final class BoundedCache<K, V> {
    private static final int MAX_ENTRIES = 1_000;

    private final Map<K, V> entries = new ConcurrentHashMap<>();
    private final AtomicInteger used = new AtomicInteger();

    /** Returns the value of a key. Exceptions of {@code load} are not cached. */
    public V get(K key, Function<K, V> load) {
        return get(key, load, value -> 1);
    }

    /** Counts a value as several entries. */
    V get(K key, Function<K, V> load, ToIntFunction<V> weight) {
        V value = entries.get(key);
        if (value == null) {
            value = load.apply(key);
            if (used.addAndGet(weight.applyAsInt(value)) > MAX_ENTRIES) {
                entries.clear();
                used.set(weight.applyAsInt(value));
            }
            entries.put(key, value);
        }
        return value;
    }
}

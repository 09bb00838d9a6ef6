package io.splashdam.streams.state;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.processor.StateStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores values by key. Must be used by the task's thread only. Changes are committed together with the outputs. */
public interface KeyValueStore<K, V> extends StateStore, ReadOnlyKeyValueStore<K, V> {
    /** Sets the value of a key. Null deletes it. */
    void put(K key, @Nullable V value);

    /** Sets the value of a key that has none. Returns the previous value, or null. */
    @Nullable
    V putIfAbsent(K key, V value);

    /** Sets the values of several keys, which must not be null. */
    void putAll(List<KeyValue<K, V>> entries);

    /** Deletes a key. Returns the previous value, or null. */
    @Nullable
    V delete(K key);
}

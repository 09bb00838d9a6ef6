package io.splashdam.tests.flink;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.apache.flink.api.common.state.KeyedStateStore;
import org.apache.flink.api.common.state.MapState;

/** Holds the maps of one key for Flink's buffer of events, so that no cluster is needed. */
final class HeapState {
    private HeapState() {}

    /** Returns a store that has only maps. The buffer needs no other state. */
    static KeyedStateStore ofOneKey() {
        return (KeyedStateStore) Proxy.newProxyInstance(
                HeapState.class.getClassLoader(),
                new Class<?>[] {KeyedStateStore.class},
                (store, method, arguments) -> new HeapMap<>(new HashMap<>()));
    }

    private record HeapMap<K, V>(Map<K, V> map) implements MapState<K, V> {
        @Override
        public V get(K key) {
            return map.get(key);
        }

        @Override
        public void put(K key, V value) {
            map.put(key, value);
        }

        @Override
        public void putAll(Map<K, V> entries) {
            map.putAll(entries);
        }

        @Override
        public void remove(K key) {
            map.remove(key);
        }

        @Override
        public boolean contains(K key) {
            return map.containsKey(key);
        }

        @Override
        public Iterable<Map.Entry<K, V>> entries() {
            return map.entrySet();
        }

        @Override
        public Iterable<K> keys() {
            return map.keySet();
        }

        @Override
        public Iterable<V> values() {
            return map.values();
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return map.entrySet().iterator();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public void clear() {
            map.clear();
        }
    }
}

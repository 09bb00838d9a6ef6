package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codec;
import io.splashdam.state.KeyRange;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A global store as processors see it: to be asked, not written. Owned by the task's thread; ranges are walked page by page. */
class SharedView<K, V> extends KeyRanges<K, V> implements KeyValueStore<K, V>, TaskStore {
    private final String name;
    private final SharedStore shared;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;

    SharedView(String name, SharedStore shared, Codec<K> keySerde, Codec<V> valueSerde) {
        super(keySerde);
        this.name = name;
        this.shared = shared;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    public io.splashdam.state.KeyValueStore viewed() {
        return shared.read(store -> store);
    }

    private V value(byte[] bytes) {
        return valueSerde.deserialize(bytes, 0, bytes.length);
    }

    @Override
    public @Nullable V get(K key) {
        byte[] wanted = bytes(key);
        byte[] found = shared.<byte @Nullable []>read(store -> store.get(wanted));
        return found == null ? null : value(found);
    }

    @Override
    protected KeyValueIterator<K, V> entries(KeyRange keys) {
        return new KeyValuePages<>(1, (part, question) -> shared.read(question), keys, keySerde, valueSerde, true);
    }

    @Override
    public long approximateNumEntries() {
        return shared.read(io.splashdam.state.KeyValueStore::approximateCount);
    }

    @Override
    public void put(K key, @Nullable V value) {
        throw refused();
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        throw refused();
    }

    @Override
    public void putAll(List<KeyValue<K, V>> entries) {
        throw refused();
    }

    @Override
    public @Nullable V delete(K key) {
        throw refused();
    }

    private UnsupportedOperationException refused() {
        return new UnsupportedOperationException("Global store " + name
                + " is filled from its topic only; write to that topic, or use a store of the processor's own");
    }
}

package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.state.RawStore;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Reads a global store, or a partition of a store that another thread may own. Ranges are read page by page. Thread-safe. */
class SharedView<K, V> extends KeyRanges<K, V> implements KeyValueStore<K, V>, TaskStore {
    private final StoreAccess access;
    private final ValueForm form;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;

    // The application names the types that the topology gave the store.
    @SuppressWarnings("unchecked")
    private SharedView(StoreAccess access, ValueForm form) {
        super((Codec<K>) access.keys());
        this.access = access;
        this.form = form;
        this.keySerde = (Codec<K>) access.keys();
        this.valueSerde = (Codec<V>) access.values(form);
    }

    static StateStore of(StoreAccess access, ValueForm form) {
        return switch (form) {
            case PLAIN -> new SharedView<>(access, form);
            case TIMESTAMPED -> new Timestamped(access);
            case HEADERS -> new WithHeaders(access);
        };
    }

    private static final class Timestamped extends SharedView<Object, ValueAndTimestamp<Object>>
            implements TimestampedKeyValueStore<Object, Object> {
        Timestamped(StoreAccess access) {
            super(access, ValueForm.TIMESTAMPED);
        }
    }

    private static final class WithHeaders extends SharedView<Object, ValueTimestampHeaders<Object>>
            implements TimestampedKeyValueStoreWithHeaders<Object, Object> {
        WithHeaders(StoreAccess access) {
            super(access, ValueForm.HEADERS);
        }
    }

    @Override
    public StoreAccess access() {
        return access;
    }

    @Override
    public ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return StoreViews.readOnly(access, form, isolationLevel);
    }

    private V value(byte[] bytes) {
        return valueSerde.deserialize(bytes, 0, bytes.length);
    }

    @Override
    public @Nullable V get(K key) {
        byte[] wanted = bytes(key);
        byte[] found = access.<byte @Nullable []>read(store -> store.get(wanted));
        return found == null ? null : value(found);
    }

    @Override
    protected KeyValueIterator<K, V> entries(KeyRange keys) {
        return new KeyValuePages<>(1, (part, question) -> access.read(question), keys, keySerde, valueSerde, true);
    }

    @Override
    public long approximateNumEntries() {
        return access.read(RawStore::approximateCount);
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
        return new UnsupportedOperationException("This view of store " + name()
                + " is read-only. A global store is filled from its topic; write to that topic instead");
    }
}

package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyRange;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.util.List;
import java.util.NoSuchElementException;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Presents one partition of a key-value store in the types of the application. A writable view is owned by the task's
 * thread. A read-only view is thread-safe, and reads ranges one page at a time.
 */
class KeyValueView<K, V> implements KeyRanges<K, V>, TaskStore {
    private final StoreAccess access;
    private final ValueForm form;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;

    /** Null if the view is read-only. */
    private final @Nullable StoreValues writable;

    private final ByteSink bytes = new ByteSink(64);

    // The application names the types that the topology gave the store.
    @SuppressWarnings("unchecked")
    private KeyValueView(StoreAccess access, ValueForm form) {
        this.access = access;
        this.form = form;
        this.keySerde = (Codec<K>) access.keys();
        this.valueSerde = (Codec<V>) access.values(form);
        this.writable = access.writable() == null ? null : new StoreValues(access.forWriting(), access.values());
    }

    static StateStore of(StoreAccess access, ValueForm form) {
        return switch (form) {
            case PLAIN -> new KeyValueView<>(access, form);
            case TIMESTAMPED -> new Timestamped(access);
            case HEADERS -> new WithHeaders(access);
        };
    }

    private static final class Timestamped extends KeyValueView<Object, ValueAndTimestamp<Object>>
            implements TimestampedKeyValueStore<Object, Object> {
        Timestamped(StoreAccess access) {
            super(access, ValueForm.TIMESTAMPED);
        }
    }

    private static final class WithHeaders extends KeyValueView<Object, ValueTimestampHeaders<Object>>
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

    private StoreValues writable() {
        if (writable == null) {
            throw new UnsupportedOperationException("This view of store " + name()
                    + " is read-only. A global store is filled from its topic; write to that topic instead");
        }
        return writable;
    }

    @Override
    public byte[] bytes(K key) {
        return SerdeMismatch.bytes(keySerde, key);
    }

    private int slot(K key) {
        RawStore store = writable().store();
        bytes.clear();
        SerdeMismatch.write(keySerde, key, bytes);
        return store.slot(bytes.array(), 0, bytes.size());
    }

    private int slotOfChange(K key, @Nullable V value) {
        RawStore store = writable().store();
        access.writeKeyOfChange(key, valueSerde, value, bytes);
        return store.slot(bytes.array(), 0, bytes.size());
    }

    // The application names the types that the topology gave the store.
    @SuppressWarnings("unchecked")
    private @Nullable V value(int slot) {
        StoreValues values = writable();
        RawStore store = values.store();
        store.load();
        if (!store.isUnexpired(slot)) {
            return null;
        }
        if (!values.keepsObjects()) {
            return valueSerde.deserialize(store.arena(), store.valueAt(slot), store.valueLength(slot));
        }
        return (V) (valueSerde instanceof FormCodec formed ? formed.get(values, slot) : values.get(slot));
    }

    private void put(int slot, @Nullable V value) {
        StoreValues values = writable();
        RawStore store = values.store();
        if (value == null || FormCodec.isEmpty(valueSerde, value)) {
            store.delete(slot);
        } else if (!(valueSerde instanceof FormCodec formed)) {
            values.put(slot, value, -1);
        } else if (values.keepsObjects()) {
            formed.put(values, slot, value);
        } else {
            bytes.clear();
            SerdeMismatch.write(valueSerde, value, bytes);
            store.put(slot, bytes.array(), 0, bytes.size());
        }
    }

    @Override
    public @Nullable V get(K key) {
        if (writable != null) {
            return value(slot(key));
        }
        byte[] wanted = bytes(key);
        byte[] found = access.<byte @Nullable []>read(store -> store.get(wanted));
        return found == null ? null : valueSerde.deserialize(found, 0, found.length);
    }

    @Override
    public void put(K key, @Nullable V value) {
        put(slotOfChange(key, value), value);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        int slot = slotOfChange(key, value);
        V present = value(slot);
        if (present == null) {
            put(slot, value);
        }
        return present;
    }

    @Override
    public void putAll(List<KeyValue<K, V>> entries) {
        // A read-only view refuses an empty list too.
        writable();
        for (KeyValue<K, V> entry : entries) {
            K key = entry.key;
            if (key == null) {
                throw new IllegalArgumentException(
                        "Expected a key for each entry of store " + name() + ", but one is null");
            }
            put(key, entry.value);
        }
    }

    @Override
    public @Nullable V delete(K key) {
        int slot = slotOfChange(key, null);
        V present = value(slot);
        put(slot, null);
        return present;
    }

    @Override
    public KeyValueIterator<K, V> entries(KeyRange keys) {
        return writable == null
                ? PagedEntries.of(access, keys, keySerde, valueSerde)
                : new Entries(writable.store().range(keys));
    }

    @Override
    public long approximateNumEntries() {
        return access.read(RawStore::approximateCount);
    }

    private final class Entries implements KeyValueIterator<K, V> {
        private final StateCursor cursor;
        private boolean hasNext;

        Entries(StateCursor cursor) {
            this.cursor = cursor;
            this.hasNext = cursor.next();
        }

        @Override
        public boolean hasNext() {
            return hasNext;
        }

        @Override
        public K peekNextKey() {
            if (!hasNext) {
                throw new NoSuchElementException("Expected another entry, but the range ends here");
            }
            return FormCodec.key(keySerde, cursor.key(), valueSerde, cursor.value());
        }

        @Override
        public KeyValue<K, V> next() {
            if (!hasNext) {
                throw new NoSuchElementException("Expected another entry, but the range ends here");
            }
            byte[] value = cursor.value();
            KeyValue<K, V> entry = KeyValue.pair(peekNextKey(), valueSerde.deserialize(value, 0, value.length));
            hasNext = cursor.next();
            return entry;
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}

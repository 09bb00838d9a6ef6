package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.state.VersionedBytesStore;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Serializes the entries of a versioned store. */
public final class TypedVersionedStore<K, V> extends TypedStore<K, V, VersionedBytesStore>
        implements VersionedKeyValueStore<K, V> {
    /** Wraps a store of bytes. The description must not be that of a timestamped store. */
    public TypedVersionedStore(VersionedBytesStore bytes, StoreEntries.StoreDescription store) {
        super(bytes, new StoreEntries<>(store, bytes));
    }

    @Override
    public long put(K key, @Nullable V value, long timestamp) {
        Bytes raw = entries.rawKey(key);
        byte[] stored = entries.rawValue(value);
        long validToMs = bytes.put(raw, stored, timestamp);
        entries.logAt(raw.get(), stored, timestamp);
        return validToMs;
    }

    @Override
    public @Nullable VersionedRecord<V> delete(K key, long timestamp) {
        Bytes raw = entries.rawKey(key);
        byte[] valid = bytes.delete(raw, timestamp);
        entries.logAt(raw.get(), null, timestamp);
        return typed(valid);
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key) {
        return typed(bytes.get(entries.rawKey(key)));
    }

    @Override
    public @Nullable VersionedRecord<V> get(K key, long asOfTimestamp) {
        return typed(bytes.get(entries.rawKey(key), asOfTimestamp));
    }

    private @Nullable VersionedRecord<V> typed(byte @Nullable [] stored) {
        V value = entries.value(StoredValues.withoutTimestamp(stored));
        return stored == null || value == null ? null : new VersionedRecord<>(value, StoredValues.timestampMs(stored));
    }
}

package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.stores.typed.StoredValues;
import io.splashdam.streams.engine.stores.typed.TimestampedRestoreCallback;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.VersionedBytesStore;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Implements the versioned store that the built-in supplier creates. Like Kafka's, it refuses the methods without a
 * timestamp. Thread-safe.
 */
final class VersionsBytesStore extends BytesStore implements VersionedBytesStore, KeyValueBytes {
    VersionsBytesStore(String name, StoreShape shape) {
        super(name, ValueLayout.TIMESTAMPED, shape, true);
    }

    @Override
    StateRestoreCallback restoreCallback() {
        return (TimestampedRestoreCallback) (key, value, timestampMs) -> put(Bytes.wrap(key), value, timestampMs);
    }

    @Override
    public long put(Bytes key, byte @Nullable [] value, long timestamp) {
        long[] validToMs = new long[1];
        write(store -> validToMs[0] = new VersionedStore(store).put(key.get(), timestamp, value));
        return validToMs[0];
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        return get(key, Long.MAX_VALUE);
    }

    @Override
    public byte @Nullable [] get(Bytes key, long asOfTimestamp) {
        VersionedStore.Version found = this.<VersionedStore.@Nullable Version>read(
                store -> new VersionedStore(store).get(key.get(), asOfTimestamp));
        return found == null ? null : StoredValues.withTimestamp(found.validFromMs(), found.value());
    }

    @Override
    public byte @Nullable [] delete(Bytes key, long timestamp) {
        byte[] valid = get(key, timestamp);
        return put(key, null, timestamp) == VersionedStore.NOT_PUT ? null : valid;
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        throw unsupported("changes without a timestamp");
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> entries(KeyRange keys) {
        throw unsupported("ranges");
    }

    @Override
    public long approximateNumEntries() {
        throw unsupported("approximateNumEntries");
    }

    private UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException("The versioned store " + name() + " does not support " + what);
    }
}

package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.TimestampedBytesStore;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements the key-value store that a built-in supplier creates. Thread-safe. */
class KeyValueBytesStore extends BytesStore implements KeyValueBytes {
    KeyValueBytesStore(String name, boolean isPersistent) {
        super(name, ValueLayout.PLAIN, StoreShape.KEY_VALUE, isPersistent);
    }

    @Override
    StateRestoreCallback restoreCallback() {
        return (key, value) -> put(Bytes.wrap(key), value);
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        return this.<byte @Nullable []>read(store -> store.get(key.get()));
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        write(store -> {
            if (value == null) {
                store.delete(key.get());
            } else {
                store.put(key.get(), value);
            }
        });
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> entries(KeyRange keys) {
        return PagedEntries.of(access(), keys, KEYS, VALUES);
    }

    @Override
    public long approximateNumEntries() {
        return read(RawStore::approximateCount);
    }

    static final class Timestamped extends KeyValueBytesStore implements TimestampedBytesStore {
        Timestamped(String name) {
            super(name, true);
        }
    }
}

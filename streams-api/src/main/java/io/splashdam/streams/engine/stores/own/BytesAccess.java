package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.WindowStore;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Reads and writes a store of bytes of any kind by the keys of its changelog. */
interface BytesAccess {
    byte @Nullable [] get(byte[] key);

    void put(byte[] key, byte @Nullable [] value);

    /**
     * Returns the entries like {@link io.splashdam.state.ExternalStore#range}, with the engine's keys. The end of the
     * range may be among them.
     */
    KeyValueIterator<Bytes, byte[]> range(KeyRange keys, byte @Nullable [] onlyKey);

    long approximateCount();

    // The kind of the supplier has determined the shape.
    @SuppressWarnings("unchecked")
    static BytesAccess of(StoreShape shape, StateStore store) {
        return switch (shape.kind()) {
            case KEY_VALUE -> new KeyValues((KeyValueStore<Bytes, byte[]>) store);
            case WINDOW -> new SegmentedAccess.OfWindows(shape, (WindowStore<Bytes, byte[]>) store);
            case SESSION -> new SegmentedAccess.OfSessions(shape, (SessionStore<Bytes, byte[]>) store);
            case VERSIONED ->
                throw new IllegalStateException("Expected no versions in store " + store.name() + ", but it has them");
        };
    }

    /** Accesses a key-value store. */
    record KeyValues(KeyValueStore<Bytes, byte[]> store) implements BytesAccess {
        @Override
        public byte @Nullable [] get(byte[] key) {
            return store.get(Bytes.wrap(key));
        }

        @Override
        public void put(byte[] key, byte @Nullable [] value) {
            store.put(Bytes.wrap(key), value);
        }

        @Override
        public KeyValueIterator<Bytes, byte[]> range(KeyRange keys, byte @Nullable [] onlyKey) {
            if (keys.from() == null && keys.to() == null) {
                return keys.isBackward() ? store.reverseAll() : store.all();
            }
            Bytes from = keys.from() == null ? null : Bytes.wrap(keys.from());
            Bytes to = keys.to() == null ? null : Bytes.wrap(keys.to());
            if (from != null && to != null && from.compareTo(to) > 0) {
                return new CopiedEntries<>(List.of());
            }
            return keys.isBackward() ? store.reverseRange(from, to) : store.range(from, to);
        }

        @Override
        public long approximateCount() {
            return store.approximateNumEntries();
        }
    }
}

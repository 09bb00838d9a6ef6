package io.splashdam.state.memory;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StateWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements a backend that stores each table in a sorted map. Owned by the task's thread. The lock of this object lets
 * queries read the maps on other threads.
 */
public final class MemoryBackend implements StateBackend {
    private final List<NavigableMap<byte[], byte[]>> tables = new ArrayList<>();
    private final long[] positions;

    /** Creates a backend with this number of empty stores. */
    public MemoryBackend(int stores) {
        for (int i = 0; i < stores; i++) {
            tables.add(new TreeMap<>(Arrays::compareUnsigned));
        }
        positions = new long[stores];
        Arrays.fill(positions, NO_POSITION);
    }

    @Override
    public synchronized byte @Nullable [] get(int store, byte[] bytes, int at, int length) {
        return tables.get(store).get(Arrays.copyOfRange(bytes, at, at + length));
    }

    @Override
    public void multiGet(int store, byte[][] keys, byte[] @Nullable [] values, int count) {
        for (int i = 0; i < count; i++) {
            values[i] = tables.get(store).get(keys[i]);
        }
    }

    @Override
    public StateCursor range(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return new MapCursor(between(store, from, to));
    }

    private NavigableMap<byte[], byte[]> between(int store, byte @Nullable [] from, byte @Nullable [] to) {
        if (from != null && to != null && Arrays.compareUnsigned(from, to) > 0) {
            return new TreeMap<>(Arrays::compareUnsigned);
        }
        NavigableMap<byte[], byte[]> part = tables.get(store);
        part = from == null ? part : part.tailMap(from, true);
        return to == null ? part : part.headMap(to, false);
    }

    @Override
    public StateCursor reverseRange(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return new MapCursor(between(store, from, to).descendingMap());
    }

    @Override
    public synchronized long approximateCount(int store) {
        return tables.get(store).size();
    }

    @Override
    public StateWrite write() {
        return new MapWrite();
    }

    @Override
    public long position(int store) {
        return positions[store];
    }

    @Override
    public void discard(int store) {
        tables.get(store).clear();
        positions[store] = NO_POSITION;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    /** Seeks the key after the current one at each step, so that the map may change in between. */
    private final class MapCursor implements StateCursor {
        private final NavigableMap<byte[], byte[]> map;
        private boolean hasBegun;
        private byte[] key = {};
        private byte[] value = {};

        MapCursor(NavigableMap<byte[], byte[]> map) {
            this.map = map;
        }

        @Override
        public boolean next() {
            Map.Entry<byte[], byte[]> entry;
            synchronized (MemoryBackend.this) {
                entry = hasBegun ? map.higherEntry(key) : map.firstEntry();
            }
            if (entry == null) {
                return false;
            }
            hasBegun = true;
            key = entry.getKey();
            value = entry.getValue();
            return true;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return value;
        }

        @Override
        public void close() {}
    }

    private final class MapWrite implements StateWrite {
        private final List<Runnable> changes = new ArrayList<>();

        @Override
        public void put(int store, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            byte[] k = Arrays.copyOfRange(key, keyAt, keyAt + keyLength);
            byte[] v = Arrays.copyOfRange(value, valueAt, valueAt + valueLength);
            changes.add(() -> tables.get(store).put(k, v));
        }

        @Override
        public void delete(int store, byte[] key, int keyAt, int keyLength) {
            byte[] k = Arrays.copyOfRange(key, keyAt, keyAt + keyLength);
            changes.add(() -> tables.get(store).remove(k));
        }

        @Override
        public void deleteRange(int store, byte[] from, byte[] to) {
            changes.add(() -> tables.get(store).subMap(from, to).clear());
        }

        @Override
        public void position(int store, long nextOffset, long inStepMs) {
            changes.add(() -> positions[store] = nextOffset);
        }

        @Override
        public void apply() {
            synchronized (MemoryBackend.this) {
                changes.forEach(Runnable::run);
            }
            changes.clear();
        }
    }
}

package io.splashdam.state.store;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreShape;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.StoreCache;
import org.jspecify.annotations.Nullable;

/** Reads the values that a store does not have on the heap. Only the task's thread may {@link #load} them. */
final class BackendLookup {
    /** The maximum number of keys in one lookup. */
    private static final int MULTI_GET_KEYS = 1024;

    private final StoreShape shape;
    private final int index;
    private final StateBackend backend;
    private final StoreCache cache;
    private final CacheLimit limit;
    private final WrittenTimes written;
    private byte[][] lookupKeys = new byte[16][];
    private byte[] @Nullable [] lookupValues = new byte[16][];
    private long loadedKeys;

    BackendLookup(StoreShape shape, int index, StateBackend backend, StoreCache cache, CacheLimit limit) {
        this.shape = shape;
        this.index = index;
        this.backend = backend;
        this.cache = cache;
        this.limit = limit;
        this.written = new WrittenTimes(shape, backend, index);
    }

    WrittenTimes written() {
        return written;
    }

    /** Returns false if the backend cannot have a key with this time that the cache lacks. */
    private boolean needsLookup(long timeMs) {
        return !cache.isComplete() && written.mayContain(timeMs);
    }

    /** Returns the value of a key that is not on the heap, and counts it as a miss of the cache. */
    byte @Nullable [] get(byte[] key) {
        byte[] value = backendValue(key, 0, key.length);
        if (value != null) {
            limit.onFound();
        }
        return value;
    }

    /**
     * Returns the backend's value of a key that has not been looked up yet. In this case there is no newer value on the
     * heap.
     */
    byte @Nullable [] backendValue(int slot) {
        return backendValue(cache.arena(), cache.keyAt(slot), cache.keyLength(slot));
    }

    private byte @Nullable [] backendValue(byte[] key, int at, int length) {
        return needsLookup(shape.timeMs(key, at, length)) ? backend.get(index, key, at, length) : null;
    }

    /** Returns the {@linkplain StoreShape#timeMs time} in the key of a slot. */
    long timeMs(int slot) {
        return shape.timeMs(cache.arena(), cache.keyAt(slot), cache.keyLength(slot));
    }

    /**
     * Loads the values of all slots that are not on the heap yet. There is one lookup for every {@value
     * #MULTI_GET_KEYS} keys (RocksCallsBenchmark).
     */
    void load() {
        written.read();
        int count = cache.stillUnknown(slot -> needsLookup(timeMs(slot)));
        for (int from = 0; from < count; from += MULTI_GET_KEYS) {
            load(from, Math.min(MULTI_GET_KEYS, count - from));
        }
        cache.clearUnknown();
        loadedKeys += count;
    }

    /** Returns how many keys {@link #load} has looked up. */
    long loadedKeys() {
        return loadedKeys;
    }

    private void load(int from, int count) {
        if (lookupKeys.length < count) {
            lookupKeys = new byte[count][];
            lookupValues = new byte[count][];
        }
        for (int i = 0; i < count; i++) {
            lookupKeys[i] = cache.key(cache.unknownSlot(from + i));
        }
        backend.multiGet(index, lookupKeys, lookupValues, count);
        for (int i = 0; i < count; i++) {
            int slot = cache.unknownSlot(from + i);
            byte[] value = lookupValues[i];
            lookupValues[i] = null;
            if (value == null) {
                cache.fillAbsent(slot);
            } else {
                cache.fill(slot, value);
                limit.onFound();
            }
        }
    }
}

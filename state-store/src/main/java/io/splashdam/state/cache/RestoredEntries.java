package io.splashdam.state.cache;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateWrite;

/**
 * Collects the last value of each key between two writes of a restore. A key that recurs in the changelog is therefore
 * written once, and the keys are in the order in which RocksDB inserts them fastest. Owned by the restoring thread.
 */
public final class RestoredEntries {
    // A restore reports its progress with each write. The first comes early, and more follow even with few keys.
    private static final long FIRST_WRITE_BYTES = 1L << 20;
    private static final long WRITE_BYTES = 32L << 20;

    private static final long MIN_HEAP_BYTES = 1L << 20;
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 64;

    private final StoreCache entries = StoreCache.smallest();
    private final int store;
    private final long heapBytes;
    private long bytesUntilWrite = FIRST_WRITE_BYTES;

    public RestoredEntries(int store, CacheLimit limit) {
        this.store = store;
        this.heapBytes = Math.max(MIN_HEAP_BYTES, Math.min(MAX_HEAP_BYTES, limit.unwrittenBytes()));
    }

    /** Sets the value of a key, and copies both. */
    public void put(byte[] key, int keyAt, int keyLength, ByteSink value) {
        entries.put(entries.slot(key, keyAt, keyLength), value.array(), 0, value.size());
        bytesUntilWrite -= keyLength + value.size();
    }

    /** Deletes a key. */
    public void delete(byte[] key, int keyAt, int keyLength) {
        entries.delete(entries.slot(key, keyAt, keyLength));
        bytesUntilWrite -= keyLength;
    }

    /** Returns true if the entries should be written now. */
    public boolean isFull() {
        return entries.sizeBytes() >= heapBytes || bytesUntilWrite <= 0;
    }

    /** Adds all entries to a write, and forgets them. */
    public void moveTo(StateWrite write) {
        for (int sorted : KeyOrder.ofUnwritten(entries, slot -> true)) {
            entries.addTo(write, store, sorted);
        }
        entries.clear();
        bytesUntilWrite = WRITE_BYTES;
    }
}

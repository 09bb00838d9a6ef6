package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the expired entries of a store with a time to live, which begins anew with each update of an entry. A second
 * store with its own changelog is the index: it contains the keys by expiry time.
 *
 * <pre>
 *   expiry time:8 key ─► nothing        -1:8 ─► time:8  time to live:8  ( 1:1  key from which on entries are not indexed yet )
 * </pre>
 *
 * <p>An update does not move the entry in the index. When the indexed time is reached, an entry that has been updated
 * since is indexed again. Each entry therefore causes only two additional changes within its time to live, no matter
 * how often it is updated. The current time is stored as well, so that it does not go back after a restart.
 *
 * <p>Owned by the task's thread. Queries of other threads read the volatile fields, and may be the first to need the
 * stored time.
 */
public final class Expiry {
    private static final byte[] TIME_KEY = {-1, -1, -1, -1, -1, -1, -1, -1};
    private static final byte[] NOTHING = {};
    private static final long NEVER = Long.MAX_VALUE;

    /** The approximate size of the slots of an entry, in the store and in the index. */
    private static final int ENTRY_BYTES = 100;

    private final RawStore store;
    private final RawStore index;
    private final long ttlMs;
    private volatile boolean isRestored;
    private boolean usesWatermarks;
    private boolean isDeletedByTable;
    private long loadedBytes;
    private long timeMs = -1;

    /** The time for the current record, which can be ahead of {@link #timeMs}. */
    private volatile long nowMs = -1;

    /** The index contains no earlier time. */
    private long firstMs;

    /** The first key of the index, if it is known to be due. Cursors begin here, so that they pass no deleted keys. */
    private byte @Nullable [] firstDue;

    /**
     * Entries from this key on may not be indexed yet, because they were written before the store had this time to
     * live. Null if all entries are indexed.
     */
    private byte @Nullable [] notIndexedFrom;

    Expiry(RawStore store, RawStore index) {
        this.store = store;
        this.index = index;
        this.ttlMs = store.spec().shape().retentionMs();
    }

    /**
     * Makes {@link #advance} determine the time. Records no longer do, but one with a later timestamp still sees the
     * store at its own time.
     */
    public void useWatermarks() {
        usesWatermarks = true;
    }

    /**
     * Declares that a table deletes the expired entries, because it must forward these deletions. Nothing else may
     * delete them.
     */
    public void setDeletedByTable() {
        isDeletedByTable = true;
    }

    /** Returns true if a table deletes the expired entries; see {@link #setDeletedByTable}. */
    public boolean isDeletedByTable() {
        return isDeletedByTable;
    }

    /** Returns the current time in milliseconds since 1970, or -1 if it is unknown. */
    public long timeMs() {
        restore();
        return timeMs;
    }

    /** Advances the time to that of a watermark. */
    public void advance(long toMs) {
        restore();
        timeMs = Math.max(timeMs, toMs);
        nowMs = Math.max(nowMs, timeMs);
    }

    /**
     * Called before a record reads or updates the store. Entries that have expired by its timestamp do not exist for
     * this record.
     */
    public void advanceToRecord(long timestampMs) {
        restore();
        long recordMs = Math.max(timeMs, timestampMs);
        if (recordMs != nowMs) {
            nowMs = recordMs;
        }
        if (!usesWatermarks) {
            timeMs = Math.max(timeMs, store.time().timeOf(recordMs));
        }
    }

    /** Returns when an entry with this timestamp expires. */
    public long expiresAtMs(long timestampMs) {
        long expiryMs = timestampMs + ttlMs;
        return expiryMs < 0 ? NEVER : expiryMs;
    }

    /** Returns true if the value of a loaded slot has expired for the current record. */
    public boolean isExpired(int slot) {
        return store.isPresent(slot) && expiresAtMs(store.timestampMs(slot)) <= nowMs;
    }

    private boolean isExpired(byte[] value) {
        return expiresAtMs(ByteBuffer.wrap(value).getLong()) <= nowMs;
    }

    /** Called before a slot gets a value with this timestamp. Adds the key to the index if necessary. */
    void onUpdate(int slot, long timestampMs) {
        restore();
        store.load();
        if (!store.isPresent(slot) || timestampMs < store.timestampMs(slot)) {
            addToIndex(slot, timestampMs);
        }
    }

    /** Returns the key of the store in a key of the index, or null for the entry with the current time. */
    public static @Nullable ByteBuffer indexedKey(ByteBuffer key) {
        return key.equals(ByteBuffer.wrap(TIME_KEY)) ? null : key.slice(Long.BYTES, key.limit() - Long.BYTES);
    }

    private void addToIndex(int slot, long timestampMs) {
        long expiryMs = expiresAtMs(timestampMs);
        byte[] key = ByteBuffer.allocate(Long.BYTES + store.keyLength(slot))
                .putLong(expiryMs)
                .put(store.keys(), store.keyAt(slot), store.keyLength(slot))
                .array();
        index.put(key, NOTHING);
        firstDue = expiryMs <= firstMs ? null : firstDue;
        firstMs = Math.min(firstMs, expiryMs);
    }

    /** Returns true if the store may contain expired entries. */
    public boolean hasExpired() {
        restore();
        if (notIndexedFrom != null || firstDue != null) {
            return true;
        }
        if (firstMs > timeMs) {
            return false;
        }
        try (StateCursor cursor = expiredIndexEntries()) {
            if (cursor.next()) {
                return true;
            }
        }
        firstMs = timeMs + 1;
        return false;
    }

    /** Returns the total size of the entries that {@link #removeExpired} has loaded. They stay on the heap until a commit. */
    public long loadedBytes() {
        return loadedBytes;
    }

    private void load(int[] slots, int count) {
        store.load();
        for (int i = 0; i < count; i++) {
            loadedBytes += ENTRY_BYTES + store.keyLength(slots[i]) + Math.max(0, store.valueLength(slots[i]));
        }
    }

    private StateCursor expiredIndexEntries() {
        return index.range(firstDue != null ? firstDue : time(firstMs), time(timeMs + 1));
    }

    private static byte[] time(long timeMs) {
        return ByteBuffer.allocate(Long.BYTES).putLong(timeMs).array();
    }

    /**
     * Removes expired entries from the index, earliest first, and returns their slots. The caller must delete them from
     * the store. Also stores the current time. After a change of the time to live, the first calls only index entries.
     *
     * <p>If more entries have expired than {@code slots} can contain, {@link #hasExpired} returns true afterwards.
     *
     * @param slots receives the slots; a slot can occur twice
     * @return the number of slots
     */
    public int removeExpired(int[] slots) {
        restore();
        indexExisting(slots.length);
        List<byte[]> taken = new ArrayList<>();
        if (notIndexedFrom == null && firstMs <= timeMs) {
            try (StateCursor cursor = expiredIndexEntries()) {
                boolean isMore = cursor.next();
                while (isMore && taken.size() < slots.length) {
                    taken.add(cursor.key());
                    isMore = cursor.next();
                }
                firstDue = isMore ? cursor.key() : null;
                firstMs = isMore ? ByteBuffer.wrap(cursor.key()).getLong() : timeMs + 1;
            }
        }
        storeTime();
        return collectExpired(taken, slots);
    }

    private int collectExpired(List<byte[]> taken, int[] slots) {
        for (int i = 0; i < taken.size(); i++) {
            byte[] listed = taken.get(i);
            index.delete(listed);
            slots[i] = store.slot(listed, Long.BYTES, listed.length - Long.BYTES);
        }
        load(slots, taken.size());
        int count = 0;
        for (int i = 0; i < taken.size(); i++) {
            int slot = slots[i];
            if (store.isPresent(slot) && expiresAtMs(store.timestampMs(slot)) <= timeMs) {
                slots[count++] = slot;
            } else if (store.isPresent(slot)) {
                // The entry has been updated since it was indexed.
                addToIndex(slot, store.timestampMs(slot));
            }
        }
        return count;
    }

    /**
     * Adds entries to the index that were written before the store had this time to live, at most {@code limit} at a
     * time.
     */
    private void indexExisting(int limit) {
        byte[] from = notIndexedFrom;
        if (from == null) {
            return;
        }
        List<byte[]> keys = new ArrayList<>();
        try (StateCursor cursor = store.reader().entries(from, null)) {
            while (keys.size() < limit && cursor.next()) {
                keys.add(cursor.key());
            }
        }
        int[] slots = new int[keys.size()];
        for (int i = 0; i < slots.length; i++) {
            slots[i] = store.slot(keys.get(i), 0, keys.get(i).length);
        }
        load(slots, slots.length);
        for (int slot : slots) {
            addToIndex(slot, store.timestampMs(slot));
        }
        byte[] last = keys.size() < limit ? null : keys.get(limit - 1);
        notIndexedFrom = last == null ? null : Arrays.copyOf(last, last.length + 1);
    }

    void restore() {
        if (!isRestored) {
            synchronized (store.lock()) {
                if (!isRestored) {
                    readFromStores();
                    isRestored = true;
                }
            }
        }
    }

    private void readFromStores() {
        byte[] mark;
        synchronized (index.lock()) {
            mark = index.get(TIME_KEY);
        }
        if (mark != null) {
            timeMs = ByteBuffer.wrap(mark).getLong();
            nowMs = timeMs;
        }
        if (mark == null || ByteBuffer.wrap(mark).getLong(Long.BYTES) != ttlMs) {
            try (StateCursor cursor = store.reader().entries(null, null)) {
                notIndexedFrom = cursor.next() ? NOTHING : null;
            }
        } else if (mark.length > 2 * Long.BYTES) {
            notIndexedFrom = Arrays.copyOfRange(mark, 2 * Long.BYTES + 1, mark.length);
        }
    }

    /** Stores the current time. Must be called before each commit. */
    public void storeTime() {
        restore();
        byte[] rest = notIndexedFrom;
        ByteBuffer mark = ByteBuffer.allocate(2 * Long.BYTES + (rest == null ? 0 : 1 + rest.length))
                .putLong(timeMs)
                .putLong(ttlMs);
        if (rest != null) {
            mark.put((byte) 1).put(rest);
        }
        if (!Arrays.equals(mark.array(), index.get(TIME_KEY))) {
            index.put(TIME_KEY, mark.array());
        }
    }

    /** Discards the state of this object, because the store has been emptied or reset. */
    void reset() {
        isRestored = false;
        timeMs = -1;
        nowMs = -1;
        firstMs = 0;
        firstDue = null;
        notIndexedFrom = null;
    }

    /** Returns the value, or null if it has expired. */
    byte @Nullable [] withoutExpired(byte @Nullable [] value) {
        restore();
        return value == null || isExpired(value) ? null : value;
    }

    /** Returns a cursor that skips expired entries. */
    StateCursor withoutExpired(StateCursor entries) {
        restore();
        return new StateCursor() {
            @Override
            public boolean next() {
                boolean isThere = entries.next();
                while (isThere && isExpired(entries.value())) {
                    isThere = entries.next();
                }
                return isThere;
            }

            @Override
            public byte[] key() {
                return entries.key();
            }

            @Override
            public byte[] value() {
                return entries.value();
            }

            @Override
            public void close() {
                entries.close();
            }
        };
    }
}

package io.splashdam.state.store;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.KeyRange;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.StoreCache;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a store by keys, and merges the entries on the heap with those of the backend. Threads other than the task's
 * thread use it within {@link RawStore#read}.
 */
public final class KeyReader {
    /** Larger stores return an estimate of their size. */
    private static final int MAX_COUNTED = 10_000;

    private final int index;
    private final StateBackend backend;
    private final StoreCache cache;
    private final CacheLimit limit;
    private final CachedObjects objects;
    private final BackendLookup lookup;

    /** The slots that are not in the backend yet, by key. Guarded by the lock of the cache, because queries fill it. */
    private final NavigableMap<byte[], Integer> sortedUnwritten = new TreeMap<>(Arrays::compareUnsigned);

    /** The number of unwritten slots in {@link #sortedUnwritten}. The next range query adds the others. */
    private int sortedCount;

    /** The thread that is in {@link #readCommitted}. Each thread compares it only with itself. */
    private @Nullable Thread committedReader;

    KeyReader(
            int index,
            StateBackend backend,
            StoreCache cache,
            CacheLimit limit,
            CachedObjects objects,
            BackendLookup lookup) {
        this.index = index;
        this.backend = backend;
        this.cache = cache;
        this.limit = limit;
        this.objects = objects;
        this.lookup = lookup;
    }

    /** Implements {@link RawStore#readCommitted}. */
    <R> R readCommitted(RawStore store, Function<RawStore, R> query) {
        // The segments and the expiry are read once, and must include the uncommitted entries.
        if (store.spec().shape().kind() != StoreShape.Kind.KEY_VALUE) {
            store.segments().last();
        }
        Expiry expiry = store.expiry();
        if (expiry != null) {
            expiry.restore();
        }
        synchronized (cache) {
            Thread before = committedReader;
            committedReader = store.allowsCommittedReads() ? Thread.currentThread() : null;
            try {
                return query.apply(store);
            } finally {
                committedReader = before;
            }
        }
    }

    /** Returns the {@link #entries} in reverse order. */
    StateCursor reverseEntries(byte @Nullable [] from, byte @Nullable [] to) {
        return new MergedCursor(unwrittenBetween(from, to).reversed(), backend.reverseRange(index, from, to), true);
    }

    byte @Nullable [] value(byte[] key) {
        int slot = cache.find(key, 0, key.length);
        if (slot < 0 || cache.valueLength(slot) == StoreCache.UNKNOWN) {
            return lookup.get(key);
        }
        return slotValue(slot);
    }

    private byte @Nullable [] slotValue(int slot) {
        if (Thread.currentThread().equals(committedReader)) {
            return committedValue(slot);
        }
        return copyOfValue(slot);
    }

    /** Like {@link #endOfPage}, but returns a lower bound for {@link #reverseEntries}. */
    byte @Nullable [] startOfPage(byte @Nullable [] from, byte @Nullable [] to, int maxChanges) {
        synchronized (cache) {
            return keyAfter(slotsBetween(from, to).descendingMap(), maxChanges - 1, from);
        }
    }

    private static byte @Nullable [] keyAfter(Map<byte[], Integer> slots, int skipped, byte @Nullable [] otherwise) {
        int left = skipped;
        for (byte[] key : slots.keySet()) {
            if (left-- == 0) {
                return key;
            }
        }
        return otherwise;
    }

    private List<Map.Entry<byte[], byte @Nullable []>> unwrittenBetween(byte @Nullable [] from, byte @Nullable [] to) {
        List<Map.Entry<byte[], byte @Nullable []>> between = new ArrayList<>();
        synchronized (cache) {
            slotsBetween(from, to)
                    .forEach((key, slot) -> between.add(new SimpleImmutableEntry<>(key, slotValue(slot))));
        }
        return between;
    }

    /** Returns the slots in a range that are not in the backend yet, by key. */
    private NavigableMap<byte[], Integer> slotsBetween(byte @Nullable [] from, byte @Nullable [] to) {
        for (; sortedCount < cache.unwrittenCount(); sortedCount++) {
            int slot = cache.unwrittenSlot(sortedCount);
            sortedUnwritten.put(cache.key(slot), slot);
            limit.onRangeQuery();
        }
        if (from != null && to != null && Arrays.compareUnsigned(from, to) > 0) {
            return new TreeMap<>(Arrays::compareUnsigned);
        }
        NavigableMap<byte[], Integer> part = from == null ? sortedUnwritten : sortedUnwritten.tailMap(from, true);
        return to == null ? part : part.headMap(to, false);
    }

    void clearSorted() {
        if (sortedCount > 0) {
            sortedUnwritten.clear();
            sortedCount = 0;
        }
    }

    /**
     * Returns a range of windows or sessions. If {@code onlyKey} is not null, entries of other keys may be left out.
     */
    StateCursor range(byte[] from, byte[] to, byte @Nullable [] onlyKey) {
        ExternalStore external = backend.external(index);
        return external == null
                ? entries(from, to)
                : new MergedCursor(unwrittenBetween(from, to), external.range(new KeyRange(from, to, false), onlyKey));
    }

    /** Returns a range of entries, including expired entries that have not been deleted yet. */
    public StateCursor entries(byte @Nullable [] from, byte @Nullable [] to) {
        return new MergedCursor(unwrittenBetween(from, to), backend.range(index, from, to));
    }

    /**
     * Returns an upper bound for a range of which only the first entries are needed. A range query copies all
     * changed entries in the range. With the returned bound there are at most {@code maxChanges} of them.
     *
     * @return {@code to} if the range does not contain more changes
     */
    public byte @Nullable [] endOfPage(byte @Nullable [] from, byte @Nullable [] to, int maxChanges) {
        synchronized (cache) {
            return keyAfter(slotsBetween(from, to), maxChanges, to);
        }
    }

    /**
     * Returns any key that is not less than {@code from}, or null if there is none. The key may have been deleted recently.
     * A range query would sort and copy all changed entries, and would make the next writes to the backend small.
     */
    public byte @Nullable [] anyKey(byte[] from) {
        synchronized (cache) {
            for (int i = 0; i < cache.unwrittenCount(); i++) {
                int slot = cache.unwrittenSlot(i);
                byte[] key = cache.key(slot);
                if (Arrays.compareUnsigned(key, from) >= 0 && copyOfValue(slot) != null) {
                    return key;
                }
            }
        }
        try (StateCursor entries = backend.range(index, from.length == 0 ? null : from, null)) {
            return entries.next() ? entries.key() : null;
        }
    }

    /** Passes all values to an action in any order, which needs no sorted copy of the changed entries. Only for the task's thread. */
    public void forEachValue(Consumer<byte[]> action) {
        for (int i = 0; i < cache.unwrittenCount(); i++) {
            byte[] value = copyOfValue(cache.unwrittenSlot(i));
            if (value != null) {
                action.accept(value);
            }
        }
        try (StateCursor written = backend.range(index, null, null)) {
            while (written.next()) {
                byte[] key = written.key();
                int slot = cache.find(key, 0, key.length);
                if (slot < 0 || !cache.isUnwritten(slot)) {
                    action.accept(written.value());
                }
            }
        }
    }

    boolean wasPresent(int slot) {
        int length = cache.isDirty(slot) ? cache.committedLength(slot) : cache.valueLength(slot);
        return length == StoreCache.UNKNOWN ? lookup.backendValue(slot) != null : length >= 0;
    }

    byte @Nullable [] committedValue(int slot) {
        boolean isDirty = cache.isDirty(slot);
        int length = isDirty ? cache.committedLength(slot) : cache.valueLength(slot);
        if (length == StoreCache.UNKNOWN) {
            return lookup.backendValue(slot);
        }
        return length < 0 ? null : isDirty ? cache.committedValue(slot) : cache.value(slot);
    }

    byte @Nullable [] copyOfValue(int slot) {
        byte[] pending = objects.pendingValue(slot);
        return pending != null || cache.valueLength(slot) < 0 ? pending : cache.value(slot);
    }

    /** Counts the entries of a cursor over the whole store, or estimates their number. Closes the cursor. */
    long approximateCount(StateCursor entries) {
        long count = 0;
        try (entries) {
            while (entries.next()) {
                if (++count == MAX_COUNTED) {
                    return Math.max(count, backend.approximateCount(index));
                }
            }
        }
        return count;
    }

    /** Returns the changelog offset at which a restore continues, or {@link StateBackend#NO_POSITION}. */
    long position() {
        return backend.position(index);
    }
}

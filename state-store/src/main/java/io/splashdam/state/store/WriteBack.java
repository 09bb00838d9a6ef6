package io.splashdam.state.store;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.StateWrite;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.KeyOrder;
import io.splashdam.state.cache.StoreCache;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves the changes of a store from the heap to the backend, and makes room on the heap. Owned by
 * the task's thread. {@link StateStores} calls it for each commit.
 */
final class WriteBack {
    private final RawStore store;
    private final int index;
    private final StoreCache cache;
    private final CacheLimit limit;
    private final CachedObjects objects;
    private final BackendLookup lookup;
    private final WrittenTimes written;
    private final StoreSegments storeSegments;
    private final @Nullable VersionChanges versionChanges;
    private final @Nullable ExternalStore external;

    /** The segment before which the next write deletes entries, or 0. */
    private volatile long deletedBelow;

    WriteBack(
            RawStore store,
            int index,
            StoreCache cache,
            CacheLimit limit,
            CachedObjects objects,
            BackendLookup lookup) {
        this.store = store;
        this.index = index;
        this.cache = cache;
        this.limit = limit;
        this.objects = objects;
        this.lookup = lookup;
        this.written = lookup.written();
        this.storeSegments = store.segments();
        this.versionChanges = store.versionChanges();
        this.external = store.external();
    }

    boolean isFull() {
        return cache.dirtyBytes() + versionBytes() > limit.uncommittedBytes() || needsWrite();
    }

    /**
     * Deletes the earlier segments with the next write, except for those that are {@linkplain NeededSegments needed}. They
     * are deleted in the backend only, without changelog records.
     */
    void deleteBelow(long segment) {
        deletedBelow = segment;
    }

    /** Returns true if a commit alone does not make room. */
    boolean needsWrite() {
        return cache.sizeBytes() + versionBytes() > limit.bytes() || cache.unwrittenBytes() > limit.unwrittenBytes();
    }

    /**
     * Tries to make room in a window or session store without a write, so that entries that expire soon never reach the
     * backend (ADR 111). All changes must have been committed, and all slots become invalid.
     *
     * @return false if the store still {@linkplain #needsWrite needs a write}
     */
    boolean avoidWrite() {
        if (store.spec().shape().kind().suffixBytes() == 0 || external != null) {
            return false;
        }
        if (!dropObsolete() && cache.unwrittenCount() > 0) {
            limit.onExpiring(cache.sizeBytes(), storeSegments.passedShareOfLife(lookup.timeMs(cache.unwrittenSlot(0))));
        }
        return !needsWrite();
    }

    private boolean dropObsolete() {
        store.load();
        long firstReadMs = storeSegments.firstReadableMs();
        LongPredicate isJoined = storeSegments.needed.now();
        long segmentMs = store.spec().shape().segmentMs();
        IntPredicate isNeeded = slot -> {
            long timeMs = lookup.timeMs(slot);
            // A change must replace what the backend has, even if it is a deletion or has expired.
            return (cache.valueLength(slot) >= 0 && (timeMs >= firstReadMs || isJoined.test(timeMs / segmentMs)))
                    || (cache.isUnwritten(slot) && written.mayContain(timeMs));
        };
        synchronized (cache) {
            store.reader().clearSorted();
            objects.clear();
            return cache.retain(isNeeded, limit.maxRetainedBytes(), limit.bytes());
        }
    }

    long unwrittenBytes() {
        return cache.unwrittenBytes();
    }

    private long versionBytes() {
        return versionChanges == null ? 0 : versionChanges.sizeBytes();
    }

    /** Lets the cache borrow memory, or return it. */
    void adaptLimit() {
        limit.adapt(cache.sizeBytes(), cache.count());
    }

    /**
     * Adds all changes that are not in the backend yet to a write. All of them must have been committed, because the
     * backend must not be ahead of the changelog.
     */
    void writeTo(StateWrite write) {
        if (cache.dirtyCount() > 0) {
            throw new IllegalStateException("Expected store " + store.name()
                    + " to have no uncommitted changes, but found " + cache.dirtyCount());
        }
        long below = deletedBelow;
        List<Long> spared = below == 0 ? List.of() : storeSegments.neededBefore(below);
        // The range deletions remove the entries that are left out here.
        long[] slots = KeyOrder.ofUnwritten(
                cache,
                slot -> (below == 0 || !isDeleted(slot, below, spared))
                        && (cache.valueLength(slot) >= 0 || written.mayContain(lookup.timeMs(slot))));
        for (long sorted : slots) {
            written.onWrite(lookup.timeMs((int) sorted));
            cache.addTo(write, index, (int) sorted);
        }
        long from = 0;
        for (long segment : spared) {
            deleteSegments(write, from, segment);
            from = segment + 1;
        }
        deleteSegments(write, from, below);
    }

    private void deleteSegments(StateWrite write, long from, long to) {
        if (from < to) {
            write.deleteRange(index, StoreSegments.prefix(from), StoreSegments.prefix(to));
        }
    }

    /**
     * Passes all changes to the external store and empties the cache, because that store may evict or change entries.
     */
    void writeThrough() {
        if (external != null) {
            for (int i = 0; i < cache.dirtyCount(); i++) {
                int slot = cache.dirtySlot(i);
                external.put(cache.key(slot), cache.valueLength(slot) < 0 ? null : cache.value(slot));
            }
            synchronized (cache) {
                cache.clear();
                store.reader().clearSorted();
            }
        }
    }

    private boolean isDeleted(int slot, long below, List<Long> spared) {
        long segment = ByteBuffer.wrap(cache.arena()).getLong(cache.keyAt(slot));
        // The times that are stored beside the entries have a negative segment.
        return segment >= 0 && segment < below && Collections.binarySearch(spared, segment) < 0;
    }

    /** Called when the changelog contains all changes. */
    void onCommitted() {
        store.load();
        objects.writePending();
        cache.clearDirty();
        store.clearDeletionHeaders();
        clearVersionChanges();
    }

    private void clearVersionChanges() {
        if (versionChanges != null) {
            versionChanges.clear();
        }
    }

    /** Called when the backend contains all changes. */
    void onWritten() {
        synchronized (cache) {
            cache.clearUnwritten();
            store.reader().clearSorted();
        }
        deletedBelow = 0;
        storeSegments.onWritten();
        limit.onWritten();
        if (needsWrite()) {
            objects.clear();
            cache.trim(limit.bytes());
        }
    }

    boolean hasUncommitted() {
        return cache.dirtyCount() > 0 || (external != null && external.changes().count() > 0);
    }

    /** Called before a restore writes to the backend, which the cache does not notice. */
    void onRestoring() {
        written.reset();
    }

    void clear() {
        objects.clear();
        cache.clear();
        clearVersionChanges();
        store.reader().clearSorted();
        deletedBelow = 0;
        storeSegments.reset();
        Expiry expiry = store.expiry();
        if (expiry != null) {
            expiry.reset();
        }
    }
}

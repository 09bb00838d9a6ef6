package io.splashdam.state.store;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.StateWrite;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.cache.KeyOrder;
import io.splashdam.state.cache.StoreCache;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves the changes of a store from the heap to the backend, and makes room on the heap. Owned by
 * the task's thread. {@link StateStores} calls it for each commit.
 */
final class WriteBack {
    private static final byte[] NO_BYTES = {};

    /** Limits the copies that a write in parts makes. */
    private static final int PART_BYTES = 256 << 10;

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
    private boolean hasShortLivedEntries;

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
        return excessBytes() > limit.loanBytes();
    }

    /** Returns by how much the entries exceed the nearest of their limits. It is negative if they exceed none. */
    private long excessBytes() {
        return Math.max(cache.dirtyBytes() + versionBytes() - limit.uncommittedBytes(), excessAfterCommitBytes());
    }

    /** Returns true if a commit alone does not make room. */
    boolean needsWrite() {
        return excessAfterCommitBytes() > 0;
    }

    private long excessAfterCommitBytes() {
        long excessBytes = cache.sizeBytes() + versionBytes() - limit.bytes();
        return cache.isComplete() && !limit.wantsSmallWrites()
                ? excessBytes
                : Math.max(excessBytes, cache.unwrittenBytes() - limit.unwrittenBytes());
    }

    /** Returns the room below all limits that neither entries nor their objects use. It is negative if a limit is exceeded. */
    long freeBytes() {
        return Math.min(-excessBytes(), limit.bytes() - store.cacheBytes());
    }

    /** Returns the room of the store while it is empty. */
    long capacityBytes() {
        return Math.min(limit.bytes(), limit.uncommittedBytes());
    }

    long sizeBytes() {
        return cache.sizeBytes() + versionBytes();
    }

    /** See {@link CacheLimit#loanBytes}. */
    void setLoanBytes(long bytes) {
        limit.setLoanBytes(bytes);
    }

    /**
     * Tries to make room in a complete cache or in a window or session store without a write, so that short-lived entries never reach the
     * backend (docs/internals/design/stores.md). All changes must have been committed, and all slots become invalid.
     *
     * @return false if the store still {@linkplain #needsWrite needs a write}
     */
    boolean avoidWrite() {
        if (cache.isComplete()) {
            dropDeletedOrGrow();
            return !needsWrite();
        }
        if (store.spec().shape().kind().suffixBytes() == 0 || external != null) {
            return false;
        }
        dropObsolete();
        if (needsWrite() && cache.unwrittenCount() > 0) {
            limit.onExpiring(cache.sizeBytes(), storeSegments.passedShareOfLife(lookup.timeMs(cache.unwrittenSlot(0))));
        }
        return !needsWrite();
    }

    private void dropObsolete() {
        long firstReadMs = storeSegments.firstReadableMs();
        IntPredicate isNeeded = slot -> {
            long timeMs = lookup.timeMs(slot);
            // A change must replace what the backend has, even if it is a deletion or has expired.
            return (cache.valueLength(slot) >= 0 && timeMs >= firstReadMs) || replacesWritten(slot);
        };
        // After a loan, most entries can be obsolete although the others exceed the limit.
        retain(isNeeded, Math.max(limit.maxRetainedBytes(), cache.sizeBytes() / 2));
    }

    private void dropDeletedOrGrow() {
        if (cache.sizeBytes() > limit.bytes()
                && !retain(slot -> cache.valueLength(slot) >= 0 || replacesWritten(slot), limit.bytes() / 2)) {
            limit.grow(cache.sizeBytes());
        }
    }

    /** Returns true if a slot has changed, and the backend may have an earlier value. */
    private boolean replacesWritten(int slot) {
        return cache.isUnwritten(slot) && cache.mayBeInBackend(slot) && written.mayContain(lookup.timeMs(slot));
    }

    private boolean retain(IntPredicate isNeeded, long maxLeftBytes) {
        store.load();
        synchronized (cache) {
            store.reader().clearSorted();
            objects.clear();
            return cache.retain(isNeeded, maxLeftBytes, limit.bytes());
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
     *
     * @param isInParts true to apply the write after each part, so that no copy of all changes is needed
     */
    void writeTo(StateWrite write, boolean isInParts) {
        if (cache.dirtyCount() > 0) {
            throw new IllegalStateException("Expected store " + store.name()
                    + " to have no uncommitted changes, but found " + cache.dirtyCount());
        }
        byte[] below = storeSegments.deletedBelow();
        // The range deletion removes the entries below its bound.
        int[] slots = KeyOrder.ofUnwritten(
                cache,
                slot -> (below == null || !isBelow(below, slot))
                        && (cache.valueLength(slot) >= 0 || replacesWritten(slot)));
        long partBytes = 0;
        for (int i = 0; i < slots.length; i++) {
            cache.prefetch(slots, i, slots.length);
            written.onWrite(lookup.timeMs(slots[i]));
            cache.addTo(write, index, slots[i]);
            partBytes += cache.keyLength(slots[i]) + Math.max(0, cache.valueLength(slots[i]));
            if (isInParts && partBytes >= PART_BYTES) {
                write.apply();
                partBytes = 0;
            }
        }
        if (below != null) {
            write.deleteRange(index, NO_BYTES, below);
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

    private boolean isBelow(byte[] bound, int slot) {
        int at = cache.keyAt(slot);
        return Arrays.compareUnsigned(cache.arena(), at, at + cache.keyLength(slot), bound, 0, bound.length) < 0;
    }

    /** Called when the changelog contains all changes. */
    void onCommitted() {
        store.load();
        objects.writePending();
        cache.clearDirty();
        store.clearDeletionHeaders();
        store.time().onCommitted();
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
        storeSegments.onWritten();
        limit.onWritten();
        if (cache.isComplete()) {
            dropDeletedOrGrow();
        }
        if (needsWrite()) {
            if (cache.isComplete()) {
                limit.shrink();
            }
            cache.setComplete(false);
            objects.clear();
            cache.trim(limit.bytes());
        }
    }

    /** Implements {@link RawStore#keepCacheComplete}. */
    void keepCacheComplete() {
        hasShortLivedEntries = true;
        written.read();
        if (!written.mayContain(0)) {
            cache.setComplete(true);
        }
    }

    /** Returns true after {@link #keepCacheComplete}, also if the cache is not complete. */
    boolean hasShortLivedEntries() {
        return hasShortLivedEntries;
    }

    boolean hasUncommitted() {
        return cache.dirtyCount() > 0 || (external != null && external.changes().count() > 0);
    }

    /** Called before a restore writes to the backend, which the cache does not notice. */
    void onRestoring() {
        written.reset();
        cache.setComplete(false);
    }

    void clear() {
        cache.setComplete(false);
        objects.clear();
        cache.clear();
        clearVersionChanges();
        store.reader().clearSorted();
        storeSegments.reset();
        Expiry expiry = store.expiry();
        if (expiry != null) {
            expiry.reset();
        }
    }
}

package io.splashdam.state.cache;

import org.jspecify.annotations.Nullable;

/**
 * Decides how large the cache of one store may be (docs/internals/design/stores.md).
 *
 * <pre>
 *   uncommitted entries  ⊆  unwritten entries  ⊆  all entries
 *   fit into a transaction   are written in one pause   fit into the heap
 * </pre>
 *
 * <p>Owned by the task's thread. Queries call {@link #onFound} and {@link #onRangeQuery} too. These are only hints, so
 * an update may be lost.
 */
public final class CacheLimit {
    /** The entries are in one array, which needs room to grow. */
    private static final long MAX_BYTES = 1L << 30;

    /** Limits the pause in which a cache is copied. */
    private static final long MAX_BORROWED_BYTES = 256L << 20;

    /** Limits the pause in which all stores of a thread are written. */
    private static final int MAX_UNWRITTEN_COMMITS = 8;

    /** Limits the copies that a write or a range query makes of one store. */
    private static final long MAX_UNWRITTEN_BYTES = 32L << 20;

    /** A full cache grows if one of so many entries had to be read from the backend. New keys gain nothing from it. */
    private static final int ENTRIES_PER_FOUND = 8;

    /** Range queries sort and copy the unwritten entries, so that many writes after one of them are small. */
    private static final int SMALL_WRITES = 256;

    /** Windows begin at few times, so the age of the oldest one can seem to be only half of what it is. */
    private static final int ESTIMATE_TOLERANCE = 2;

    private final long ownBytes;
    private final long uncommittedBytes;
    private final long unwrittenBytes;
    private final @Nullable CachePool pool;
    private long wantedBytes;
    private long loanBytes;
    private long found;
    private boolean isClosed;
    private int smallWritesLeft;

    /** @param mayBorrow false if the backend is on the heap too, or belongs to the application */
    public CacheLimit(CacheSize size, boolean mayBorrow) {
        this.ownBytes = Math.min(MAX_BYTES, size.bytes());
        this.uncommittedBytes = size.uncommittedBytes();
        this.unwrittenBytes = Math.max(
                uncommittedBytes,
                MAX_UNWRITTEN_COMMITS * Math.min(uncommittedBytes, MAX_UNWRITTEN_BYTES / MAX_UNWRITTEN_COMMITS));
        this.pool = mayBorrow ? size.pool() : null;
        if (pool != null) {
            pool.addOwn(ownBytes);
        }
    }

    public long bytes() {
        return pool == null
                ? ownBytes
                : (long) (ownBytes * pool.ownShare()) + Math.min(wantedBytes, pool.maxShareBytes());
    }

    /**
     * Returns by how much the store may exceed its limits before it needs a commit. It is negative if the store has lent room to others.
     * What a commit leaves on the heap does not depend on it.
     */
    public long loanBytes() {
        return loanBytes;
    }

    /** Takes only as much of a loan as fits into the array of the entries. */
    public void setLoanBytes(long bytes) {
        loanBytes = Math.min(bytes, Math.max(0, MAX_BYTES - bytes()));
    }

    public long unwrittenBytes() {
        return wantsSmallWrites() ? uncommittedBytes : unwrittenBytes;
    }

    /** Returns true while range queries make it costly to keep many unwritten entries. */
    public boolean wantsSmallWrites() {
        return smallWritesLeft > 0;
    }

    public long uncommittedBytes() {
        return uncommittedBytes;
    }

    /** Called when an entry was not in the cache, but in the backend. */
    public void onFound() {
        found++;
    }

    public void onRangeQuery() {
        smallWritesLeft = SMALL_WRITES;
    }

    public void onWritten() {
        smallWritesLeft = Math.max(0, smallWritesLeft - 1);
    }

    /** Adapts the limit to the cache at a commit. */
    public void adapt(long usedBytes, int entries) {
        if (pool == null) {
            return;
        }
        if (wantedBytes > 0 && pool.heap() == HeapState.SCARCE) {
            release();
        } else if (usedBytes > bytes()) {
            if (found * ENTRIES_PER_FOUND >= entries && pool.heap() == HeapState.FREE) {
                borrow(pool, doubled(usedBytes));
                // If the keys do not fit, large writes save little, and those of all tasks would form one pause.
                if (usedBytes > bytes()) {
                    smallWritesLeft = SMALL_WRITES;
                }
            }
            found = 0;
        }
    }

    /**
     * Lets a full cache of windows or sessions grow, if they may then expire before they have to be written.
     *
     * @param passedShare how much of its life the oldest unwritten entry has behind it
     */
    public void onExpiring(long usedBytes, double passedShare) {
        long maxBytes = unwrittenBytes();
        boolean mayFit = usedBytes <= ESTIMATE_TOLERANCE * passedShare * maxBytes;
        if (pool != null && mayFit && bytes() < maxBytes && pool.heap() == HeapState.FREE) {
            borrow(pool, Math.min(maxBytes, doubled(usedBytes)));
        }
    }

    /** Doubles the limit, as far as the pool and the heap allow. */
    public void grow(long usedBytes) {
        if (pool != null && pool.heap() == HeapState.FREE) {
            borrow(pool, doubled(usedBytes));
        }
    }

    /** Returns what {@link #grow} has borrowed, except for the room of one write. The cache grows again if its entries are read. */
    public void shrink() {
        if (pool != null && bytes() > unwrittenBytes) {
            borrow(pool, unwrittenBytes);
        }
    }

    /** After a {@linkplain #loanBytes loan}, the entries can have several times the size of the limit. */
    private long doubled(long usedBytes) {
        return 2 * bytes() * Math.max(1, Long.highestOneBit(usedBytes / Math.max(1, bytes())));
    }

    private void borrow(CachePool from, long totalBytes) {
        wantedBytes = Math.min(MAX_BORROWED_BYTES, Math.max(0, totalBytes - (long) (ownBytes * from.ownShare())));
        from.request(this, wantedBytes);
    }

    /** Returns how much may be left after entries have been dropped. Less room would not be worth copying the others. */
    public long maxRetainedBytes() {
        return Math.min(bytes(), unwrittenBytes()) / 4 * 3;
    }

    /** Leaves the pool. */
    public void close() {
        release();
        if (pool != null && !isClosed) {
            isClosed = true;
            pool.addOwn(-ownBytes);
        }
    }

    /** Returns what has been borrowed. */
    private void release() {
        if (pool != null && wantedBytes > 0) {
            wantedBytes = 0;
            pool.request(this, 0);
        }
    }
}

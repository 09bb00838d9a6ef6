package io.splashdam.state.index;

import io.splashdam.state.StoreShape;
import io.splashdam.state.cache.KeyBytes;
import org.jspecify.annotations.Nullable;

/**
 * An index on the heap of the times at which each key has entries in a window or session store. It avoids a cursor for
 * keys without entries (WindowStoreBenchmark). An indexed entry may have been deleted from the store in the meantime.
 *
 * <pre>
 *   time ─►  … | bucket | bucket | bucket | bucket           each bucket contains keys and their times, by hash
 *              ▲ coveredFromMs: earlier times are not indexed
 * </pre>
 *
 * <p>Expired entries are removed one bucket at a time. The oldest bucket is also removed if the index exceeds its size
 * limit. Owned by the task's thread.
 */
public final class KeyTimeIndex {
    private static final int MAX_BUCKETS = 1024;
    private static final int MAX_BUCKETS_PER_SPAN = 16;

    private final long bucketMs;
    private final long maxBytes;
    private final boolean isHashed;

    /** A ring buffer of buckets, indexed by their numbers. A new bucket replaces an old one. */
    private final @Nullable TimeBucket[] ring;

    private final int mask;
    private long bytes;

    /** The number of the latest bucket. */
    private long latest = -1;

    private long coveredFromMs;

    /** The bucket that was dropped last, whose memory the next one uses. */
    private @Nullable TimeBucket spare;

    /**
     * Creates an empty index.
     *
     * @param spanMs the usual length of the time range of a query
     * @param maxBytes the size limit
     */
    public KeyTimeIndex(long spanMs, StoreShape shape, long maxBytes) {
        // Windows and sessions can be retained for ever. The index then covers the latest ones, in buckets that it can
        // drop.
        boolean isCut = !shape.retainsDuplicates() && shape.retentionMs() / MAX_BUCKETS > spanMs;
        long retentionMs = isCut ? MAX_BUCKETS * Math.max(1, spanMs) : shape.retentionMs();
        // Several hashed buckets for a long span need much less memory than one that keeps the keys.
        boolean isSplit = shape.retainsDuplicates() && spanMs / MAX_BUCKETS_PER_SPAN < HashedBucket.MAX_INTERVAL_MS;
        long wantedMs = isSplit ? Math.min(spanMs, HashedBucket.MAX_INTERVAL_MS) : spanMs;
        this.bucketMs = Math.max(1, Math.max(wantedMs, retentionMs / MAX_BUCKETS + 1));
        this.maxBytes = maxBytes;
        this.isHashed = shape.retainsDuplicates() && bucketMs <= HashedBucket.MAX_INTERVAL_MS;
        long buckets = Math.min(2L * MAX_BUCKETS, retentionMs / bucketMs + 3);
        this.mask = Integer.highestOneBit((int) buckets - 1) * 2 - 1;
        this.ring = new TimeBucket[mask + 1];
    }

    /** Marks times before {@code timeMs} as not indexed. */
    public void coveredFrom(long timeMs) {
        coveredFromMs = Math.max(coveredFromMs, timeMs);
    }

    public boolean covers(long fromMs) {
        // With watermarks, entries can be retained for longer than the buckets; see StoreSegments#useWatermarks.
        return fromMs >= coveredFromMs && fromMs / bucketMs >= latest - mask;
    }

    public boolean isOverflowing() {
        return coveredFromMs > 0;
    }

    public long sizeBytes() {
        return bytes;
    }

    /**
     * Adds an entry of a key.
     *
     * @param isUnique true if the entry is certainly new, so that no search for an existing one is necessary
     */
    public void add(byte[] key, int at, int length, long timeMs, long second, boolean isUnique) {
        long number = timeMs / bucketMs;
        if (timeMs < coveredFromMs || number + mask < latest) {
            return;
        }
        latest = Math.max(latest, number);
        TimeBucket bucket = bucket(number);
        if (bucket == null) {
            bucket = begin(number);
        }
        long before = bucket.sizeBytes();
        bucket.add(KeyBytes.hash(key, at, length), key, at, length, timeMs, second, isUnique);
        bytes += bucket.sizeBytes() - before;
        while (bytes > maxBytes) {
            dropOldest();
        }
    }

    private TimeBucket begin(long number) {
        drop(ring[(int) number & mask]);
        TimeBucket bucket = spare != null ? spare : isHashed ? new HashedBucket(bucketMs) : new KeyedBucket();
        spare = null;
        bucket.begin(number);
        ring[(int) number & mask] = bucket;
        return bucket;
    }

    /** Drops the buckets that end before {@code timeMs}. */
    public void expire(long timeMs) {
        long firstKept = timeMs / bucketMs;
        for (long number = Math.max(coveredFromMs / bucketMs, latest - mask);
                number < firstKept && number <= latest;
                number++) {
            drop(bucket(number));
        }
        coveredFrom(firstKept * bucketMs);
    }

    private void drop(@Nullable TimeBucket bucket) {
        if (bucket != null) {
            bytes -= bucket.sizeBytes();
            ring[(int) bucket.number() & mask] = null;
            spare = bucket;
        }
    }

    private void dropOldest() {
        TimeBucket oldest = null;
        for (TimeBucket bucket : ring) {
            if (bucket != null && bucket.sizeBytes() > 0 && (oldest == null || bucket.number() < oldest.number())) {
                oldest = bucket;
            }
        }
        if (oldest == null) {
            throw new IllegalStateException("Expected buckets of " + bytes + " bytes, but found none");
        }
        coveredFromMs = Math.max(coveredFromMs, (oldest.number() + 1) * bucketMs);
        drop(oldest);
    }

    /** Removes an entry of a key. */
    public void remove(byte[] key, int at, int length, long timeMs, long second) {
        if (bucket(timeMs / bucketMs) instanceof KeyedBucket bucket) {
            long before = bucket.sizeBytes();
            bucket.remove(KeyBytes.hash(key, at, length), key, at, length, timeMs, second);
            bytes += bucket.sizeBytes() - before;
        }
    }

    /**
     * Adds the times of a key from {@code fromMs} to {@code toMs} to a list, in ascending order. {@code fromMs} must be
     * {@linkplain #covers covered}. The caller must set the slots.
     */
    public void find(byte[] key, int at, int length, long fromMs, long toMs, SlotList into) {
        int hash = KeyBytes.hash(key, at, length);
        long last = Math.min(latest, toMs / bucketMs);
        for (long number = Math.max(fromMs / bucketMs, latest - mask); number <= last; number++) {
            TimeBucket bucket = bucket(number);
            if (bucket != null) {
                int before = into.count();
                bucket.find(hash, key, at, length, fromMs, toMs, into);
                into.sortDistinct(before);
            }
        }
    }

    private @Nullable TimeBucket bucket(long number) {
        TimeBucket bucket = number < 0 ? null : ring[(int) number & mask];
        return bucket != null && bucket.number() == number ? bucket : null;
    }
}

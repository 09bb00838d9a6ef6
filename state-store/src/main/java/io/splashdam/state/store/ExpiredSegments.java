package io.splashdam.state.store;

/**
 * Decides when a store with a cache deletes its expired segments: after it has grown by at least the size of the cache
 * since they expired. The cache of Kafka Streams returns expired entries until newer ones evict them, and applications
 * rely on that. The decision depends only on the writes, not on commits (docs/internals/design/stores.md).
 *
 * <p>Owned by the task's thread.
 */
final class ExpiredSegments {
    /** The size of an entry without its key and value. An entry in the cache of Kafka Streams is larger. */
    private static final int ENTRY_BYTES = 48;

    private final long cacheBytes;

    /** The growth of the store since {@link #wasFirstLive} was set. */
    private long grownBytes;

    private long wasFirstLive;

    ExpiredSegments(long cacheBytes) {
        this.cacheBytes = cacheBytes;
    }

    /** Counts a write. The length of a missing value is negative. */
    void onWrite(int keyLength, int oldLength, int newLength) {
        grownBytes += size(keyLength, newLength) - size(keyLength, oldLength);
    }

    private static long size(int keyLength, int valueLength) {
        return valueLength < 0 ? 0 : (long) ENTRY_BYTES + keyLength + valueLength;
    }

    /** Returns true if {@link #firstToKeep} would delete segments after this further growth. */
    boolean isDueAfter(long growthBytes) {
        return grownBytes + growthBytes >= cacheBytes;
    }

    /** Returns the first segment to keep, given the first one that has not expired. */
    long firstToKeep(long firstLive) {
        if (grownBytes < cacheBytes) {
            return 0;
        }
        long first = wasFirstLive;
        wasFirstLive = firstLive;
        grownBytes = 0;

        return first;
    }
}

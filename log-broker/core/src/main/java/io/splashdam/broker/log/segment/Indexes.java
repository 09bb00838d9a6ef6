package io.splashdam.broker.log.segment;

import io.splashdam.broker.record.BatchView;

/** Holds the indexes of a segment in memory. They are sparse, but the greatest timestamp is exact. */
final class Indexes {
    private static final int MAX_DENSE_ENTRIES = 32;
    private static final int MIN_SPARSE_INTERVAL_BYTES = 4096;

    final OffsetIndex offsets = new OffsetIndex();
    final TimeIndex times = new TimeIndex();
    volatile long maxTimestampMs = Segment.NO_TIMESTAMP;
    volatile long maxTimestampOffset = -1;

    /**
     * Whether the headers after the last entry do not match the digest, so that the greatest timestamp is not known.
     */
    boolean isTailDamaged;

    /** Returns the distance to the next entry. With an entry for each tiny batch, the heap would hold a third of the log. */
    int limitInterval(int intervalBytes) {
        return offsets.count() < MAX_DENSE_ENTRIES ? intervalBytes : Math.max(intervalBytes, MIN_SPARSE_INTERVAL_BYTES);
    }

    /** Adds entries for the batch at a position. Must be called before {@link #addTimestamp}. */
    void addEntry(long segmentBase, BatchView batch, int position, int digest) {
        addTimeEntry(segmentBase);
        offsets.add((int) (batch.lastOffset() - segmentBase), position, digest);
    }

    void addTimeEntry(long segmentBase) {
        times.add(maxTimestampMs, (int) (maxTimestampOffset - segmentBase));
    }

    void addTimestamp(BatchView batch) {
        if (batch.maxTimestamp() > maxTimestampMs && batch.count() > 0) {
            maxTimestampOffset = batch.lastOffset();
            maxTimestampMs = batch.maxTimestamp();
        }
    }
}

package io.splashdam.broker.partition;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.LogSlice;
import java.io.IOException;

/**
 * Finds up to which offset a leader can confirm the records of an earlier leader epoch.
 *
 * <p>A replica that has copied a compacted log only sees the first remaining batch of each epoch. If a gap precedes that
 * batch, the previous epoch has ended anywhere in the gap. A follower's records there are either uncommitted or obsolete,
 * so it must remove them. An in-sync replica never ends in a gap, because the cleaner keeps its last batch.
 */
final class CompactedEpochEnd {
    /** A follower moves its log end across a gap that is too large for one segment, and must not be sent back. */
    private static final long MAX_GAP = 1 << 30;

    private CompactedEpochEnd() {}

    /**
     * Returns the start of the gap before {@code epochEnd} if the follower's last record is in it, or else {@code
     * fetchOffset}.
     */
    static long confirmedOffset(PartitionLog log, long fetchOffset, long epochEnd) throws IOException {
        long low = log.startOffset();
        long high = fetchOffset - 1;
        if (high < low || hasBatch(log, high, epochEnd)) {
            return fetchOffset;
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (hasBatch(log, middle, epochEnd)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return fetchOffset == epochEnd && epochEnd - low > MAX_GAP ? fetchOffset : low;
    }

    private static boolean hasBatch(PartitionLog log, long from, long to) throws IOException {
        try {
            LogSlice slice = log.read(from, 1, to, true);
            boolean isFound = !slice.isEmpty();
            slice.release();
            return isFound;
        } catch (CorruptLogException e) {
            // The follower may have taken this batch from its own files, and need the next one.
            if (log.config().compact()) {
                throw e;
            }
            return true;
        }
    }
}

package io.splashdam.state.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Knows which segments of a store the joins with that store may still look up. These segments are not deleted when they
 * expire (ADR 124). Owned by the task's thread.
 */
final class NeededSegments {
    private final long segmentMs;
    private final long retentionMs;
    private final List<Range> ranges = new ArrayList<>();

    private record Range(LongSupplier firstMs, LongSupplier lastMs) {}

    NeededSegments(long segmentMs, long retentionMs) {
        this.segmentMs = segmentMs;
        this.retentionMs = retentionMs;
    }

    /** Implements {@link StoreTime#keepForJoin}. */
    void add(LongSupplier firstMs, LongSupplier lastMs) {
        ranges.add(new Range(firstMs, lastMs));
    }

    /** Returns a test for the numbers of the segments that are needed now. */
    LongPredicate now() {
        LongPredicate isNeeded = segment -> false;
        for (Range range : ranges) {
            long firstMs = range.firstMs.getAsLong();
            long lastMs = Math.max(firstMs, range.lastMs.getAsLong());
            if (lastMs >= 0 && firstMs != Long.MAX_VALUE) {
                // The window of a record starts at most one retention time before its timestamp.
                long first = (Math.max(0, firstMs) - retentionMs) / segmentMs;
                isNeeded = isNeeded.or(segment -> segment >= first && segment <= lastMs / segmentMs);
            }
        }
        return isNeeded;
    }
}

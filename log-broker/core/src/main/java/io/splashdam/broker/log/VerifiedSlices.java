package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.LogSlice;
import java.util.ArrayList;
import java.util.List;

/** Remembers the slices of a log that have been verified ahead of their fetches. Immutable. */
final class VerifiedSlices {
    static final VerifiedSlices NONE = new VerifiedSlices(List.of());

    /** So many consumers can catch up at different offsets before a slice is verified twice. */
    private static final int MAX_SLICES = 8;

    private final List<Entry> newestFirst;

    private record Entry(LogSlice.Identity slice, long verifiedMs) {}

    private VerifiedSlices(List<Entry> newestFirst) {
        this.newestFirst = newestFirst;
    }

    VerifiedSlices with(LogSlice slice, long nowMs) {
        List<Entry> entries = new ArrayList<>(newestFirst.subList(0, Math.min(newestFirst.size(), MAX_SLICES - 1)));
        entries.addFirst(new Entry(slice.identity(), nowMs));
        return new VerifiedSlices(entries);
    }

    boolean isEmpty() {
        return newestFirst.isEmpty();
    }

    /** Returns true if a slice was verified so recently that it can only come from the page cache. */
    boolean hasFresh(LogSlice slice, long nowMs) {
        for (Entry entry : newestFirst) {
            if (LogAppender.isRecent(entry.verifiedMs, nowMs) && entry.slice.equals(slice.identity())) {
                return true;
            }
        }
        return false;
    }
}

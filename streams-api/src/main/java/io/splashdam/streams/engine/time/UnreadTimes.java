package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Finds the oldest timestamp among the records of a partition from an offset on. It keeps only the ascending minima. If there are
 * too many, neighbors are merged, which makes the answer older.
 *
 * <pre>
 *   offset      3   5   6   9
 *   timestamp  40  10  30  20      10 up to offset 5, then 20 up to offset 9
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 */
final class UnreadTimes {
    private final int maxRanges;
    private final Deque<Range> ranges = new ArrayDeque<>();

    /** Offsets that differ only in so many low bits share a range. */
    private int mergedBits;

    /** Says that no record from the previous range up to an offset is older than a timestamp. */
    private record Range(long lastOffset, long oldestMs) {}

    UnreadTimes(int maxRanges) {
        this.maxRanges = maxRanges;
    }

    /** Adds a record. Offsets must ascend. */
    void add(long offset, long timestampMs) {
        append(offset, timestampMs);
        while (ranges.size() > maxRanges) {
            mergedBits++;
            List<Range> finer = List.copyOf(ranges);
            ranges.clear();
            finer.forEach(range -> append(range.lastOffset, range.oldestMs));
        }
    }

    private void append(long offset, long timestampMs) {
        while (!ranges.isEmpty() && ranges.getLast().oldestMs >= timestampMs) {
            ranges.removeLast();
        }
        boolean isMerged = !ranges.isEmpty() && ranges.getLast().lastOffset >> mergedBits == offset >> mergedBits;
        ranges.add(new Range(offset, isMerged ? ranges.removeLast().oldestMs : timestampMs));
    }

    /** Forgets the records before an offset. */
    void removeBefore(long offset) {
        while (!ranges.isEmpty() && ranges.getFirst().lastOffset < offset) {
            ranges.removeFirst();
        }
        if (ranges.isEmpty()) {
            mergedBits = 0;
        }
    }

    /** Returns a time that is not after any of the records, or {@link HeldTimes#NOTHING}. */
    long oldestMs() {
        return ranges.isEmpty() ? HeldTimes.NOTHING : ranges.getFirst().oldestMs;
    }

    /** Does the same for the records from an offset on. */
    long oldestMs(long offset) {
        for (Range range : ranges) {
            if (range.lastOffset >= offset) {
                return range.oldestMs;
            }
        }
        return HeldTimes.NOTHING;
    }
}

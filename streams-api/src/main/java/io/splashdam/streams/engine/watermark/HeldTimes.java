package io.splashdam.streams.engine.watermark;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the timestamps of the records that an operator holds, to find the oldest one. If there are too many, neighboring
 * timestamps are counted together. Owned by the task's thread.
 */
public final class HeldTimes {
    /** The oldest timestamp if nothing is held. */
    public static final long NOTHING = Long.MAX_VALUE;

    private final TreeMap<Long, Range> byFirstMs = new TreeMap<>();
    private final int maxRanges;

    private static final class Range {
        final long firstMs;
        long lastMs;
        long count = 1;

        Range(long timestampMs) {
            this.firstMs = timestampMs;
            this.lastMs = timestampMs;
        }
    }

    public HeldTimes(int maxRanges) {
        this.maxRanges = maxRanges;
    }

    public void add(long timestampMs) {
        Map.Entry<Long, Range> before = byFirstMs.floorEntry(timestampMs);
        if (before != null && before.getValue().lastMs >= timestampMs) {
            before.getValue().count++;
            return;
        }
        byFirstMs.put(timestampMs, new Range(timestampMs));
        if (byFirstMs.size() > maxRanges) {
            merge();
        }
    }

    /**
     * Merges the closest neighbors, which removes about a quarter of the ranges at least. A range across a wide gap would
     * receive all later timestamps in that gap, and never become empty.
     */
    private void merge() {
        // If the first range grew while it is emptied, the oldest time might never advance.
        List<Range> ranges = byFirstMs.values().stream().skip(1).toList();
        long[] widthsMs = new long[ranges.size() - 1];
        Arrays.setAll(widthsMs, i -> ranges.get(i + 1).lastMs - ranges.get(i).firstMs);
        Arrays.sort(widthsMs);
        Range kept = ranges.get(0);
        for (Range next : ranges.subList(1, ranges.size())) {
            if (next.lastMs - kept.firstMs <= widthsMs[widthsMs.length / 2]) {
                kept.count += next.count;
                kept.lastMs = next.lastMs;
                byFirstMs.remove(next.firstMs);
            } else {
                kept = next;
            }
        }
    }

    /** Removes a timestamp that has been added. */
    public void remove(long timestampMs) {
        Map.Entry<Long, Range> range = byFirstMs.floorEntry(timestampMs);
        if (--range.getValue().count == 0) {
            byFirstMs.remove(range.getKey());
        }
    }

    /** Returns a time that is not after any of the timestamps, or {@link #NOTHING}. */
    public long oldestMs() {
        return byFirstMs.isEmpty() ? NOTHING : byFirstMs.firstKey();
    }
}

package io.splashdam.streams.engine.time;

import java.util.Iterator;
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
    private long count;

    private static final class Range {
        long lastMs;
        long count = 1;

        Range(long lastMs) {
            this.lastMs = lastMs;
        }
    }

    public HeldTimes(int maxRanges) {
        this.maxRanges = maxRanges;
    }

    public void add(long timestampMs) {
        count++;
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

    /** Leaves about half of the ranges at most, because any two neighbors then exceed {@code maxCount} together. */
    private void merge() {
        long maxCount = 4 * count / maxRanges;
        Iterator<Range> ranges = byFirstMs.values().iterator();
        // If the first range grew while it is emptied, the oldest time might never advance.
        ranges.next();
        for (Range kept = ranges.next(); ranges.hasNext(); ) {
            Range next = ranges.next();
            if (kept.count + next.count <= maxCount) {
                kept.count += next.count;
                kept.lastMs = next.lastMs;
                ranges.remove();
            } else {
                kept = next;
            }
        }
    }

    /** Removes a timestamp that has been added. */
    public void remove(long timestampMs) {
        count--;
        Map.Entry<Long, Range> range = byFirstMs.floorEntry(timestampMs);
        if (--range.getValue().count == 0) {
            byFirstMs.remove(range.getKey());
        }
    }

    /** Returns a time that is not after any of the timestamps, or {@link #NOTHING}. */
    public long oldestMs() {
        return count == 0 ? NOTHING : byFirstMs.firstKey();
    }
}

package io.splashdam.streams.engine.watermark;

import java.util.Arrays;

/**
 * Counts the timestamps of the records that an operator holds, to find the oldest one. If there are too many, neighboring
 * timestamps are counted together. Owned by the task's thread.
 *
 * <p>The ranges of timestamps are in sorted arrays, because most new ones come last. A range that has become empty keeps its place
 * until another one needs it.
 */
public final class HeldTimes {
    /** The oldest timestamp if nothing is held. */
    public static final long NOTHING = Long.MAX_VALUE;

    private static final int FIRST_PLACES = 16;

    private final int maxRanges;
    private long[] firstMs = new long[FIRST_PLACES];
    private long[] lastMs = new long[FIRST_PLACES];
    private long[] counts = new long[FIRST_PLACES];

    /** The place of the first range that is not empty. It equals {@link #end} if there is none. */
    private int start;

    private int end;

    /** The number of ranges that are not empty. */
    private int ranges;

    public HeldTimes(int maxRanges) {
        this.maxRanges = maxRanges;
    }

    public void add(long timestampMs) {
        if (end == counts.length) {
            compact();
        }
        int before = floor(timestampMs);
        if (before >= start && counts[before] > 0 && lastMs[before] >= timestampMs) {
            counts[before]++;
            return;
        }
        int place = makeRoomAfter(before);
        firstMs[place] = timestampMs;
        lastMs[place] = timestampMs;
        counts[place] = 1;
        if (++ranges > maxRanges) {
            merge();
        }
    }

    /** Returns the last place whose range does not begin after a timestamp, or the one before {@link #start}. */
    private int floor(long timestampMs) {
        if (start == end || firstMs[end - 1] <= timestampMs) {
            return end - 1;
        }
        int found = Arrays.binarySearch(firstMs, start, end, timestampMs);
        return found >= 0 ? found : -found - 2;
    }

    /** Returns a free place between the ranges up to a place and the later ones. These move only as far as the next empty range. */
    private int makeRoomAfter(int before) {
        if (before >= 0 && counts[before] == 0) {
            start = Math.min(start, before);
            return before;
        }
        int place = before + 1;
        int free = place;
        while (free < end && counts[free] > 0) {
            free++;
        }
        end = Math.max(end, free + 1);
        if (free > place) {
            System.arraycopy(firstMs, place, firstMs, place + 1, free - place);
            System.arraycopy(lastMs, place, lastMs, place + 1, free - place);
            System.arraycopy(counts, place, counts, place + 1, free - place);
        }
        return place;
    }

    /** Removes the empty ranges, and leaves at least half of the places free. */
    private void compact() {
        int kept = 0;
        for (int place = start; place < end; place++) {
            if (counts[place] > 0) {
                firstMs[kept] = firstMs[place];
                lastMs[kept] = lastMs[place];
                counts[kept++] = counts[place];
            }
        }
        start = 0;
        end = kept;
        if (2 * kept > counts.length) {
            firstMs = Arrays.copyOf(firstMs, 2 * counts.length);
            lastMs = Arrays.copyOf(lastMs, firstMs.length);
            counts = Arrays.copyOf(counts, firstMs.length);
        }
    }

    /**
     * Merges the closest neighbors, which removes about a quarter of the ranges at least. A range across a wide gap would
     * receive all later timestamps in that gap, and never become empty.
     */
    private void merge() {
        compact();
        // If the first range grew while it is emptied, the oldest time might never advance.
        long[] widthsMs = new long[end - 2];
        Arrays.setAll(widthsMs, i -> lastMs[i + 2] - firstMs[i + 1]);
        Arrays.sort(widthsMs);
        int kept = 1;
        for (int next = 2; next < end; next++) {
            if (lastMs[next] - firstMs[kept] <= widthsMs[widthsMs.length / 2]) {
                counts[kept] += counts[next];
                lastMs[kept] = lastMs[next];
                counts[next] = 0;
                ranges--;
            } else {
                kept = next;
            }
        }
        // No empty range may lie within another one.
        compact();
    }

    /** Removes a timestamp that has been added. */
    public void remove(long timestampMs) {
        if (--counts[floor(timestampMs)] == 0) {
            ranges--;
            while (start < end && counts[start] == 0) {
                start++;
            }
        }
    }

    /** Returns a time that is not after any of the timestamps, or {@link #NOTHING}. */
    public long oldestMs() {
        return start == end ? NOTHING : firstMs[start];
    }
}

package io.splashdam.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The time index of a segment: a sparse list of timestamps with relative offsets. An entry says that no record up to
 * this offset has a greater timestamp. Both values increase from entry to entry.
 *
 * <p>Only the append thread adds entries; any thread may search. This is safe because an entry is written before the
 * count that includes it. In the file an entry takes 12 bytes: the timestamp (8) and the relative offset (4).
 */
final class TimeIndex {
    static final int ENTRY_BYTES = 12;

    private static final long[] NONE = {};

    private long[] timestamps = NONE;
    private int[] relativeOffsets = new int[0];
    private volatile int count;

    /** Adds an entry, unless its timestamp or offset is not greater than that of the last entry. */
    void add(long timestampMs, int relativeOffset) {
        int at = count;
        if (timestampMs < 0
                || at > 0 && (timestampMs <= timestamps[at - 1] || relativeOffset <= relativeOffsets[at - 1])) {
            return;
        }
        if (at == timestamps.length) {
            int capacity = Math.max(16, at * 2);
            timestamps = Arrays.copyOf(timestamps, capacity);
            relativeOffsets = Arrays.copyOf(relativeOffsets, capacity);
        }
        timestamps[at] = timestampMs;
        relativeOffsets[at] = relativeOffset;
        count = at + 1;
    }

    int count() {
        return count;
    }

    long timestampMs(int entry) {
        return timestamps[entry];
    }

    int relativeOffset(int entry) {
        return relativeOffsets[entry];
    }

    /**
     * Returns a relative offset up to which all records are older than {@code timestampMs}, or 0 if there is no such
     * entry.
     */
    int floor(long timestampMs) {
        int low = 0;
        int high = count - 1;
        long[] all = timestamps;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (all[middle] < timestampMs) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high < 0 ? 0 : relativeOffsets[high];
    }

    ByteBuffer encode(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * ENTRY_BYTES);
        for (int entry = from; entry < to; entry++) {
            bytes.putLong(timestamps[entry]).putInt(relativeOffsets[entry]);
        }
        return bytes.flip();
    }
}

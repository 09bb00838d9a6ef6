package io.splashdam.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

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

    /** Returns a copy without the entries at or after {@code relativeOffset}. */
    TimeIndex upTo(int relativeOffset) {
        int entry = count;
        while (entry > 0 && relativeOffsets[entry - 1] >= relativeOffset) {
            entry--;
        }
        TimeIndex kept = new TimeIndex();
        kept.timestamps = Arrays.copyOf(timestamps, entry);
        kept.relativeOffsets = Arrays.copyOf(relativeOffsets, entry);
        kept.count = entry;
        return kept;
    }

    ByteBuffer encode(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * ENTRY_BYTES);
        for (int entry = from; entry < to; entry++) {
            bytes.putLong(timestamps[entry]).putInt(relativeOffsets[entry]);
        }
        return bytes.flip();
    }

    /** Decodes an index file. Returns null if it is not valid. */
    static @Nullable TimeIndex decode(ByteBuffer bytes) {
        if (bytes.remaining() % ENTRY_BYTES != 0) {
            return null;
        }
        TimeIndex index = new TimeIndex();
        while (bytes.hasRemaining()) {
            int before = index.count;
            index.add(bytes.getLong(), bytes.getInt());
            if (index.count == before) {
                return null;
            }
        }
        return index;
    }
}

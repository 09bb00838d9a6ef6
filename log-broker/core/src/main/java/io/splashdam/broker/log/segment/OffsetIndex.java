package io.splashdam.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The offset index of a segment: a sparse list of batches with their positions. As in Kafka, an entry contains the
 * offset of the batch's last record, relative to the base offset of the segment.
 *
 * <p>Only the append thread adds entries; any thread may search. This is safe because an entry is written before the
 * count that includes it. In the file an entry takes 8 bytes: the relative offset (4) and the position (4). In
 * memory it also has the {@linkplain Digests digest} at that position.
 */
final class OffsetIndex {
    static final int ENTRY_BYTES = 8;

    private static final long[] NONE = {};

    private long[] entries = NONE;
    private int[] digests = new int[0];
    private volatile int count;

    /** Adds an entry. Both values must be greater than those of the last entry. */
    void add(int relativeOffset, int position, int digest) {
        int at = count;
        if (at == entries.length) {
            entries = Arrays.copyOf(entries, Math.max(16, at * 2));
            digests = Arrays.copyOf(digests, entries.length);
        }
        digests[at] = digest;
        entries[at] = (long) relativeOffset << 32 | position;
        count = at + 1;
    }

    int count() {
        return count;
    }

    int relativeOffset(int entry) {
        return (int) (entries[entry] >>> 32);
    }

    int position(int entry) {
        return (int) entries[entry];
    }

    int digest(int entry) {
        return digests[entry];
    }

    /** Returns the position of a batch at or before the one that contains {@code relativeOffset}. */
    int floorByOffset(int relativeOffset) {
        int entry = lastAtMost((long) relativeOffset << 32 | 0x7fff_ffffL);
        return entry < 0 ? 0 : position(entry);
    }

    private int lastAtMost(long packed) {
        int low = 0;
        int high = count - 1;
        long[] all = entries;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (all[middle] <= packed) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** Returns the last entry at or before {@code position}, or -1 if there is none. */
    int entryAt(int position) {
        int low = 0;
        int high = count - 1;
        long[] all = entries;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if ((int) all[middle] <= position) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    ByteBuffer encode(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * ENTRY_BYTES);
        for (int entry = from; entry < to; entry++) {
            bytes.putLong(entries[entry]);
        }
        return bytes.flip();
    }
}

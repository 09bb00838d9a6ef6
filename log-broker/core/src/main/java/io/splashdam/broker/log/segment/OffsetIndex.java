package io.splashdam.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The offset index of a segment: a sparse list of batches with their positions. As in Kafka, an entry contains the
 * offset of the batch's last record, relative to the base offset of the segment.
 *
 * <p>Only the append thread adds entries; any thread may search. This is safe because an entry is written before the
 * count that includes it. In the file an entry takes 8 bytes: the relative offset (4) and the position (4).
 */
final class OffsetIndex {
    static final int ENTRY_BYTES = 8;

    private static final long[] NONE = {};

    private long[] entries = NONE;
    private volatile int count;

    /** Adds an entry. Both values must be greater than those of the last entry. */
    void add(int relativeOffset, int position) {
        int at = count;
        if (at == entries.length) {
            entries = Arrays.copyOf(entries, Math.max(16, at * 2));
        }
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

    /** Returns the position of a batch that begins at or before {@code position}. */
    int floorByPosition(int position) {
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
        return high < 0 ? 0 : (int) all[high];
    }

    /** Returns a copy without the entries of batches that begin at or after {@code position}. */
    OffsetIndex upTo(int position) {
        OffsetIndex kept = new OffsetIndex();
        int entry = count;
        while (entry > 0 && position(entry - 1) >= position) {
            entry--;
        }
        kept.entries = Arrays.copyOf(entries, entry);
        kept.count = entry;
        return kept;
    }

    ByteBuffer encode(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * ENTRY_BYTES);
        for (int entry = from; entry < to; entry++) {
            bytes.putLong(entries[entry]);
        }
        return bytes.flip();
    }

    /** Decodes an index file. Returns null if it is not valid for a segment of {@code segmentBytes}. */
    static @Nullable OffsetIndex decode(ByteBuffer bytes, int segmentBytes) {
        if (bytes.remaining() % ENTRY_BYTES != 0) {
            return null;
        }
        OffsetIndex index = new OffsetIndex();
        index.entries = new long[bytes.remaining() / ENTRY_BYTES];
        int lastOffset = -1;
        int lastPosition = -1;
        for (int entry = 0; entry < index.entries.length; entry++) {
            int relativeOffset = bytes.getInt();
            int position = bytes.getInt();
            if (relativeOffset <= lastOffset || position <= lastPosition || position >= segmentBytes) {
                return null;
            }
            index.entries[entry] = (long) relativeOffset << 32 | position;
            lastOffset = relativeOffset;
            lastPosition = position;
        }
        index.count = index.entries.length;
        return index;
    }
}

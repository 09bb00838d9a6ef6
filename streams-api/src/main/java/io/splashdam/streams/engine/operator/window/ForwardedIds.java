package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.WindowCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers with which timestamps a {@link Deduplicate} has forwarded each id (docs/internals/design/operators.md). An
 * id has one entry for each period in which it has arrived, so at most three point lookups find its earlier copies.
 *
 * <pre>
 *   id, last millisecond of the period   ─►   latest arrival:8  timestamp:8 …
 *   the mark of the store                ─►   stream time:8  length of a period:8  end of the entries of another period:8
 * </pre>
 *
 * <p>A record arrives at the stream time, or at its timestamp if that is later. Late records are therefore remembered too.
 * New entries wait in {@link PendingIds} until the commit, so those that expire before it never reach the store.
 * Owned by the task's thread.
 */
final class ForwardedIds {
    /** A table counts as this much, because a short period has many tables with few entries. */
    private static final int TABLE_BYTES = PendingIds.FIRST_BYTES;

    /** Kept tables may exceed the limit of the store only up to this part of the heap. */
    private static final int HEAP_DIVISOR = 32;

    private final RawWindowStore windows;
    private final long periodMs;
    private final long windowMs;

    /** Is twice the limit of the store. A waiting id needs half the heap of an entry, and causes only one of the two records for which a commit has room. */
    private final long maxPendingBytes;

    /** Larger tables are dropped once the store has their ids. With the next ids, a table that is kept can grow to four times its size. */
    private final long maxKeptBytes;

    /** Entries up to this time may have been written with another period. Negative if there are none. */
    private long otherPeriodUntilMs;

    private boolean hasComparedPeriods;
    private boolean isMarkOutdated;

    /** The tables of the periods, the oldest first. There are usually three. */
    private final List<PendingIds> tables = new ArrayList<>();

    /** The size of the entries that the store does not have yet. */
    private long unwrittenBytes;

    /** No period in the store ends after this time. */
    private long writtenUntilMs;

    /** The table of an expired period, whose memory is used again. */
    private @Nullable PendingIds spare;

    ForwardedIds(RawStore store, long periodMs) {
        this(store, periodMs, Runtime.getRuntime().maxMemory());
    }

    ForwardedIds(RawStore store, long periodMs, long maxHeapBytes) {
        this.windows = new RawWindowStore(store);
        this.periodMs = periodMs;
        this.windowMs = Math.max(1, periodMs);
        this.maxPendingBytes = 2 * Math.min(store.maxUncommittedBytes(), Long.MAX_VALUE / 2);
        this.maxKeptBytes = Math.clamp(maxHeapBytes / HEAP_DIVISOR, maxPendingBytes / 2, maxPendingBytes);
        // The entries expire by the time of their operator only.
        windows.useWatermarks();
    }

    long streamTimeMs() {
        return windows.streamTimeMs();
    }

    void advance(long timeMs) {
        windows.advance(timeMs);
        while (!tables.isEmpty() && tables.getFirst().endMs() < firstRememberedMs()) {
            PendingIds expired = tables.removeFirst();
            unwrittenBytes -= expired.unwrittenBytes() + TABLE_BYTES;
            // A large table would have to be cleared again and again for a few ids.
            spare = expired.isDense() ? expired : null;
        }
    }

    void flush() {
        writePending();
        windows.storeStreamTime();
        // The mark is written again and again, because the changelog deletes old records.
        if (isMarkOutdated) {
            storeMark();
        }
    }

    /** Adds an id, unless it has been forwarded with a timestamp that is at most a period away. Returns true if it was added. */
    boolean add(byte[] id, long timestampMs) {
        if (!hasComparedPeriods) {
            comparePeriods();
        }
        long arrivalMs = Math.max(streamTimeMs(), timestampMs);
        long ownEndMs = endOfWindow(arrivalMs);
        int hash = PendingIds.hash(id);
        if (isInOtherWindow(id, hash, timestampMs, ownEndMs)) {
            return false;
        }
        byte[] own = fetch(id, hash, ownEndMs);
        if (hasCopy(own, timestampMs)) {
            return false;
        }
        put(id, hash, ownEndMs, withTimestamp(own, arrivalMs, timestampMs));
        return true;
    }

    /** Returns the index of a period's table. If it has none, the result is -1 minus the index that it would have. */
    private int indexOf(long endMs) {
        int low = 0;
        int high = tables.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long middleMs = tables.get(middle).endMs();
            if (middleMs == endMs) {
                return middle;
            }
            low = middleMs < endMs ? middle + 1 : low;
            high = middleMs < endMs ? high : middle - 1;
        }
        return -1 - low;
    }

    private byte @Nullable [] fetch(byte[] id, int hash, long endMs) {
        int index = indexOf(endMs);
        PendingIds ids = index < 0 ? null : tables.get(index);
        byte[] value = ids == null ? null : ids.get(id, hash);
        boolean isKnown = value != null || (ids != null ? ids.isComplete() : endMs > writtenUntilMs);
        return isKnown ? value : windows.fetch(id, endMs);
    }

    private void put(byte[] id, int hash, long endMs, byte[] value) {
        if (!isMarkOutdated) {
            // A commit may skip the flush of an operator whose stores are unchanged.
            storeMark();
            isMarkOutdated = true;
        }
        int index = indexOf(endMs);
        PendingIds ids = index >= 0 ? tables.get(index) : addTable(-1 - index, endMs);
        unwrittenBytes -= ids.unwrittenBytes();
        ids.put(id, hash, value);
        unwrittenBytes += ids.unwrittenBytes();
        if (unwrittenBytes > maxPendingBytes) {
            // The store is then full, which causes a commit.
            writePending();
        }
    }

    private PendingIds addTable(int index, long endMs) {
        PendingIds ids = spare != null ? spare : new PendingIds();
        spare = null;
        tables.add(index, ids.begin(endMs, endMs > writtenUntilMs));
        unwrittenBytes += TABLE_BYTES;
        return ids;
    }

    /** Keeps the tables if they are small, because a lookup in the store takes several times as long. */
    private void writePending() {
        for (PendingIds ids : tables) {
            ids.writeTo(windows);
            writtenUntilMs = Math.max(writtenUntilMs, ids.endMs());
        }
        if (heapBytes() > maxKeptBytes) {
            tables.clear();
        }
        unwrittenBytes = (long) tables.size() * TABLE_BYTES;
    }

    /** Returns the size of the tables. */
    long heapBytes() {
        return tables.stream().mapToLong(PendingIds::heapBytes).sum();
    }

    private void comparePeriods() {
        byte[] mark = windows.mark();
        hasComparedPeriods = true;
        writtenUntilMs = windows.endOfLastSegmentMs();
        if (mark != null && ByteBuffer.wrap(mark).getLong(Long.BYTES) == windowMs) {
            otherPeriodUntilMs = ByteBuffer.wrap(mark).getLong(2 * Long.BYTES);
        } else {
            otherPeriodUntilMs = windows.endOfLastSegmentMs();
            storeMark();
        }
    }

    private void storeMark() {
        isMarkOutdated = false;
        windows.setMark(ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(Math.max(0, streamTimeMs()))
                .putLong(windowMs)
                .putLong(otherPeriodUntilMs)
                .array());
    }

    private boolean isInOtherWindow(byte[] id, int hash, long timestampMs, long ownEndMs) {
        long firstMs = Math.max(0, Math.max(timestampMs - periodMs, firstRememberedMs()));
        if (firstMs <= otherPeriodUntilMs) {
            return isInAnyWindow(id, timestampMs, firstMs);
        }
        // While time is held, records arrive out of order, and later windows have entries too.
        long lastUsedMs = Math.max(
                writtenUntilMs, tables.isEmpty() ? -1 : tables.getLast().endMs());
        long lastMs = Math.min(lastUsedMs, Math.max(streamTimeMs(), saturatedSum(timestampMs, periodMs)));
        long endMs = firstMs - 1;
        while (endMs < lastMs) {
            endMs = endOfWindow(endMs + 1);
            if (endMs != ownEndMs && hasCopy(fetch(id, hash, endMs), timestampMs)) {
                return true;
            }
        }
        return false;
    }

    private boolean isInAnyWindow(byte[] id, long timestampMs, long firstMs) {
        writePending();
        try (WindowCursor cursor = windows.fetch(id, firstMs, Long.MAX_VALUE)) {
            while (cursor.next()) {
                if (hasCopy(cursor.value(), timestampMs)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasCopy(byte @Nullable [] value, long timestampMs) {
        if (value == null) {
            return false;
        }
        ByteBuffer times = ByteBuffer.wrap(value);
        if (times.getLong() < firstRememberedMs()) {
            return false;
        }
        while (times.hasRemaining()) {
            if (Math.abs(times.getLong() - timestampMs) <= periodMs) {
                return true;
            }
        }
        return false;
    }

    private long firstRememberedMs() {
        return streamTimeMs() - 2 * periodMs;
    }

    private static byte[] withTimestamp(byte @Nullable [] value, long arrivalMs, long timestampMs) {
        byte[] longer = value == null ? new byte[2 * Long.BYTES] : Arrays.copyOf(value, value.length + Long.BYTES);
        return ByteBuffer.wrap(longer)
                .putLong(
                        0,
                        value == null
                                ? arrivalMs
                                : Math.max(ByteBuffer.wrap(value).getLong(), arrivalMs))
                .putLong(longer.length - Long.BYTES, timestampMs)
                .array();
    }

    /** The end names a window, because a window store deletes an entry by the time in its key. */
    private long endOfWindow(long timeMs) {
        return saturatedSum(timeMs, windowMs - 1 - timeMs % windowMs);
    }

    private static long saturatedSum(long timeMs, long durationMs) {
        return timeMs + Math.min(durationMs, Long.MAX_VALUE - timeMs);
    }
}

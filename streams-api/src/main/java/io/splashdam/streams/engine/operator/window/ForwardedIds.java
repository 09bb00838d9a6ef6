package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.WindowCursor;
import io.splashdam.streams.engine.values.IdDigest;
import java.nio.ByteBuffer;
import java.util.Arrays;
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
 * New entries wait in {@link PendingIds} until the commit, so those that expire before it never reach the store, and need no digest.
 * Owned by the task's thread.
 */
final class ForwardedIds {
    /** A kept table may exceed the limit of the store only up to this part of the heap. */
    private static final int HEAP_DIVISOR = 32;

    private final RawWindowStore windows;
    private final long periodMs;
    private final long windowMs;

    /** Is twice the limit of the store. A waiting id needs half the heap of an entry, and causes only one of the two records for which a commit has room. */
    private final long maxPendingBytes;

    /** A larger table is dropped once the store has its ids. */
    private final long maxKeptBytes;

    /** Entries up to this time may have been written with another period. Negative if there are none. */
    private long otherPeriodUntilMs;

    private boolean hasComparedPeriods;
    private boolean isMarkOutdated;

    private PendingIds pending = new PendingIds();

    /** True while the table has the bytes from which the digests are calculated, and not the ids as they are stored. */
    private boolean isUnhashed = true;

    /** The table has all entries of the periods that end after this time. */
    private long storedUntilMs;

    /** No period with entries ends after this time. */
    private long usedUntilMs;

    /** The stored form of the id that is being added, once a lookup in the store has needed it. */
    private byte @Nullable [] storedId;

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
        if (isUnhashed) {
            writeNewEntries();
            dropTable();
        }
        return addToTable(id, timestampMs);
    }

    /** Does the same for the id that is the {@linkplain IdDigest#hash digest} of these bytes. */
    boolean addUnhashed(byte[] bytes, long timestampMs) {
        return addToTable(isUnhashed ? bytes : IdDigest.hash(bytes, 0, bytes.length), timestampMs);
    }

    private boolean addToTable(byte[] id, long timestampMs) {
        if (!hasComparedPeriods) {
            comparePeriods();
        }
        storedId = null;
        long arrivalMs = Math.max(streamTimeMs(), timestampMs);
        long ownPeriod = arrivalMs / windowMs;
        int hash = PendingIds.hash(id);
        long firstMs = Math.max(0, Math.max(timestampMs - periodMs, firstRememberedMs()));
        // While time is held, records arrive out of order, and later periods have entries too.
        long lastMs = Math.max(streamTimeMs(), saturatedSum(timestampMs, periodMs));
        byte[] own = null;
        if (firstMs <= Math.max(storedUntilMs, otherPeriodUntilMs)
                || pending.mayContain(hash, firstMs / windowMs, lastMs / windowMs)) {
            if (isInOtherPeriod(id, hash, timestampMs, ownPeriod, firstMs, lastMs)) {
                return false;
            }
            own = fetch(id, hash, ownPeriod);
            if (hasCopy(own, timestampMs)) {
                return false;
            }
        }
        put(id, hash, ownPeriod, withTimestamp(own, arrivalMs, timestampMs));
        return true;
    }

    private byte @Nullable [] fetch(byte[] id, int hash, long period) {
        byte[] value = pending.get(id, hash, period);
        return value != null || endOf(period) > storedUntilMs ? value : windows.fetch(storedForm(id), endOf(period));
    }

    private byte[] storedForm(byte[] id) {
        if (storedId == null) {
            storedId = isUnhashed ? IdDigest.hash(id, 0, id.length) : id;
        }
        return storedId;
    }

    private void put(byte[] id, int hash, long period, byte[] value) {
        if (!isMarkOutdated) {
            // A commit may skip the flush of an operator whose stores are unchanged.
            storeMark();
            isMarkOutdated = true;
        }
        pending.put(id, hash, period, value);
        usedUntilMs = Math.max(usedUntilMs, endOf(period));
        if (pending.isFull() || pending.unwrittenBytes() > maxPendingBytes) {
            makeRoom();
        }
    }

    private void makeRoom() {
        pending.expireBefore(firstRememberedMs() / windowMs);
        if (pending.unwrittenBytes() > maxPendingBytes) {
            // The store is then full, which causes a commit.
            writePending();
        }
        if (pending.isFull()) {
            pending.compact();
        }
    }

    /** Keeps the table if it is small, because a lookup in the store takes several times as long. */
    private void writePending() {
        writeNewEntries();
        // The arrays can have twice the size of their entries.
        if (pending.keptBytes() > maxKeptBytes / 4 * 3) {
            dropTable();
        }
    }

    private void writeNewEntries() {
        pending.expireBefore(firstRememberedMs() / windowMs);
        pending.writeTo((bytes, idAt, valueAt, end, period) -> {
            byte[] id =
                    isUnhashed ? IdDigest.hash(bytes, idAt, valueAt - idAt) : Arrays.copyOfRange(bytes, idAt, valueAt);
            windows.put(id, 0, id.length, endOf(period), bytes, valueAt, end - valueAt);
        });
    }

    /** The next table has digests, because the lookups in the store need them anyway. */
    private void dropTable() {
        pending = new PendingIds();
        isUnhashed = false;
        storedUntilMs = usedUntilMs;
    }

    /** Returns the size of the table. */
    long heapBytes() {
        return pending.heapBytes();
    }

    private void comparePeriods() {
        byte[] mark = windows.mark();
        hasComparedPeriods = true;
        storedUntilMs = windows.endOfLastSegmentMs();
        usedUntilMs = storedUntilMs;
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

    private boolean isInOtherPeriod(byte[] id, int hash, long timestampMs, long ownPeriod, long firstMs, long lastMs) {
        if (firstMs <= otherPeriodUntilMs) {
            return isInAnyWindow(storedForm(id), timestampMs, firstMs);
        }
        long last = Math.min(usedUntilMs, lastMs) / windowMs;
        long period = firstMs / windowMs - 1;
        while (period < last) {
            period++;
            if (period != ownPeriod && hasCopy(fetch(id, hash, period), timestampMs)) {
                return true;
            }
        }
        return false;
    }

    private boolean isInAnyWindow(byte[] id, long timestampMs, long firstMs) {
        writeNewEntries();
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
    private long endOf(long period) {
        return saturatedSum(period * windowMs, windowMs - 1);
    }

    private static long saturatedSum(long timeMs, long durationMs) {
        return timeMs + Math.min(durationMs, Long.MAX_VALUE - timeMs);
    }
}

package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.index.KeyTimeIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the segments of a store that may contain entries, and the store's stream time.
 *
 * <p>Owned by the task's thread. There is one instance for each store, which all its views share. The state is read
 * from the store at the first access, so that the store can be restored before. Queries of other threads read the
 * volatile fields, and may make that first access.
 */
final class StoreSegments {
    private static final long UNKNOWN_MS = -1L;
    private static final byte MARK = 0;
    private static final byte WATERMARK = 1;

    private final RawStore store;
    private final StoreShape shape;

    /** The segments that may contain entries. There can be years between them, and before the first watermark. */
    private final NavigableSet<Long> used = new ConcurrentSkipListSet<>();

    private final List<LongSupplier> keptTimesMs = new ArrayList<>();

    /** All segments from the first to the second of these have been added to {@link #used}. Hopping windows alternate between them. */
    private long recentFrom = -1;

    private long recentTo = -1;

    /** The last time that has been put. Most records are in the window of the one before. */
    private long settledMs;

    /** The segment of that time, or -1 if putting it again can change something. */
    private long settledSegment = -1;

    private volatile boolean isRestored;
    private boolean usesWatermarks;
    private boolean keepsLimit;
    private boolean isTimeGuessed = true;
    private volatile long last = -1;
    private volatile long streamTimeMs = UNKNOWN_MS;
    private volatile long firstKept;
    private long firstInBackend;
    private long firstRestoredMs;
    private long latestPutMs = UNKNOWN_MS;
    private int sequence = -1;

    /** No session of the store is longer. Negative until {@link RawSessionStore} needs it. */
    long longestSessionMs = UNKNOWN_MS;

    private long indexedSpanMs = -1;
    private long maxIndexBytes;
    private @Nullable KeyTimeIndex index;

    /** Null until {@link RawSessionStore} needs it. */
    private @Nullable ClosingSessions closing;

    /** Null if expired entries are neither returned nor kept. */
    private volatile @Nullable ExpiredSegments expired;

    StoreSegments(RawStore store) {
        this.store = store;
        this.shape = store.spec().shape();
        this.maxIndexBytes = store.maxUncommittedBytes();
    }

    /**
     * Returns the highest timestamp that has been put, or -1 if there is none. After a restart it is at least the start
     * of the last segment.
     */
    long streamTimeMs() {
        restore();
        return streamTimeMs;
    }

    /**
     * Makes {@link #advance} determine the stream time instead of the entries, because a watermark can be far behind
     * the latest entry. {@link #storeStreamTime} stores the time, so that it does not go back after a restart.
     */
    void useWatermarks() {
        usesWatermarks = true;
    }

    /** Implements {@link StoreTime#keepRestored}. */
    void keepRestored() {
        reset();
        isTimeGuessed = false;
    }

    /** Implements {@link StoreTime#firstRestoredMs}. */
    long firstRestoredMs() {
        restore();
        return firstRestoredMs;
    }

    /** Implements {@link StoreTime#keepExpired}. */
    void keepExpired() {
        reset();
        expired = new ExpiredSegments(store.maxUncommittedBytes());
    }

    /** Called before the value of a slot changes. The length of a missing value is negative. */
    void onWrite(int slot, int oldLength, int newLength) {
        // The times that are stored beside the entries have a negative segment. They are written with commits.
        if (expired != null && store.keys()[store.keyAt(slot)] >= 0) {
            expired.onWrite(store.keyLength(slot), oldLength, newLength);
        }
    }

    /** Returns the next segment that may contain entries. It can be after the {@linkplain #last last} one. */
    long after(long segment) {
        return Objects.requireNonNullElse(used.higher(segment), Long.MAX_VALUE);
    }

    long before(long segment) {
        return Objects.requireNonNullElse(used.lower(segment), -1L);
    }

    /** Returns true if the segment of a timestamp has been deleted. */
    boolean isDeleted(long timeMs) {
        restore();
        return timeMs / shape.segmentMs() < firstKept;
    }

    /** Stores the stream time in the store. Returns true if it has changed since the last call. */
    boolean storeStreamTime() {
        restore();
        if (streamTimeMs == UNKNOWN_MS || streamTimeMs == time(WATERMARK)) {
            return false;
        }
        storeTime(WATERMARK, streamTimeMs);
        return true;
    }

    /** Returns the time that {@link #storeStreamTime} stored last, or -1 if there is none. */
    long storedStreamTimeMs() {
        return time(WATERMARK);
    }

    /** Returns the start of the last segment with entries, or 0 if there is none. */
    long lastSegmentMs() {
        restore();
        return Math.max(0, last) * shape.segmentMs();
    }

    /**
     * Returns the segment of a timestamp, or -1 if the segment has been deleted. Advances stream time, unless
     * watermarks determine it.
     */
    long segmentToPut(long timeMs) {
        if (timeMs != settledMs || settledSegment < firstKept) {
            return findSegmentToPut(timeMs);
        }
        store.time().expectKept(timeMs);
        return settledSegment;
    }

    private long findSegmentToPut(long timeMs) {
        if (usesWatermarks) {
            restore();
        } else {
            advance(store.time().timeOf(timeMs));
        }
        long segment = timeMs / shape.segmentMs();
        if (segment < firstKept) {
            return -1;
        }
        store.time().expectKept(timeMs);
        onUsed(segment);
        latestPutMs = Math.max(latestPutMs, timeMs);
        settledMs = timeMs;
        settledSegment = usesWatermarks || timeMs <= streamTimeMs ? segment : -1;
        return segment;
    }

    /** Implements {@link StoreTime#latestEntryMs}. */
    long latestEntryMs() {
        return Math.max(latestPutMs, Math.max(streamTimeMs(), lastSegmentMs()));
    }

    /** Notes that a segment has entries, without advancing the time. */
    void onUsed(long segment) {
        if (segment > last) {
            last = segment;
        }
        if (segment < recentFrom || segment > recentTo) {
            used.add(segment);
            recentFrom = segment == recentTo + 1 ? recentFrom : segment;
            recentTo = segment;
        }
    }

    void advance(long timeMs) {
        restore();
        if (timeMs > streamTimeMs) {
            streamTimeMs = timeMs;
            if (expired != null && expired.isDueAfter(store.objects().maxGrowthBytes())) {
                // The decision must not depend on which objects have been written.
                store.objects().writePending();
            }
            deleteBefore(expired == null ? firstLive() : expired.firstToKeep(firstLive()));
            if (index != null) {
                index.expire(minRetainedMs());
            }
        }
    }

    /** Returns the first segment that has not expired. */
    private long firstLive() {
        return Math.max(0L, streamTimeMs - shape.retentionMs()) / shape.segmentMs();
    }

    private void deleteBefore(long segment) {
        if (segment > firstKept) {
            firstKept = segment;
        }
    }

    /**
     * Returns the key below which the next write deletes all entries, or null if it deletes none. They are deleted in the
     * backend only, without changelog records.
     */
    byte @Nullable [] deletedBelow() {
        return firstNeeded() > firstInBackend ? prefix(firstNeeded()) : null;
    }

    private long firstNeeded() {
        return firstKept == 0 ? 0 : Math.min(firstKept, store.time().retainedFromMs() / shape.segmentMs());
    }

    /**
     * Called when the backend has deleted the expired segments. Until then, a cursor over the windows that have just
     * closed can still read them, even if one record has advanced the time several times.
     */
    void onWritten() {
        firstInBackend = firstNeeded();
        used.headSet(firstInBackend).clear();
        recentFrom = Math.max(recentFrom, firstInBackend);
    }

    /**
     * Returns the next sequence number, which distinguishes duplicates. The numbers begin after the store's changelog
     * position. The changelog grows at least as fast as the numbers, so none of an earlier run is reused.
     */
    int nextSequence() {
        if (sequence < 0) {
            sequence = (int) (Math.max(0L, store.reader().position()) & Integer.MAX_VALUE);
        }
        sequence = (sequence + 1) & Integer.MAX_VALUE;
        return sequence;
    }

    /** Discards the state of this object, because the store has been emptied or reset. */
    void reset() {
        isRestored = false;
        used.clear();
        settledSegment = -1;
        recentFrom = -1;
        recentTo = -1;
        last = -1;
        streamTimeMs = UNKNOWN_MS;
        firstKept = 0;
        firstInBackend = 0;
        latestPutMs = UNKNOWN_MS;
        sequence = -1;
        longestSessionMs = UNKNOWN_MS;
        closing = null;
        index = null;
        expired = expired == null ? null : new ExpiredSegments(store.maxUncommittedBytes());
    }

    /** Keeps an index of the times of each key on the heap from now on; see {@link KeyTimeIndex}. */
    void keepIndex(long spanMs) {
        if (store.external() != null) {
            // An external store numbers its duplicates itself, and may drop entries at any time.
            return;
        }
        indexedSpanMs = Math.max(indexedSpanMs, spanMs);
        index = null;
    }

    void keepLimit() {
        keepsLimit = true;
    }

    /** Raises the size limit of the index to {@code bytes}, unless it is higher already. */
    void allowIndexBytes(long bytes) {
        maxIndexBytes = Math.max(maxIndexBytes, bytes);
        index = null;
    }

    /** Returns the index, or null if none is kept. */
    @Nullable
    KeyTimeIndex index() {
        KeyTimeIndex present = index;
        if (present == null && indexedSpanMs >= 0) {
            present = new KeyTimeIndex(indexedSpanMs, shape, maxIndexBytes);
            fill(present);
            index = present;
        }
        return present;
    }

    ClosingSessions closing() {
        if (closing == null) {
            closing = new ClosingSessions(store);
        }
        return closing;
    }

    /** Fills the index with the entries of the store, beginning with the latest segment, until it is full. */
    private void fill(KeyTimeIndex filled) {
        restore();
        for (long segment = last; segment >= Math.max(0, firstKept); segment = before(segment)) {
            try (StateCursor cursor = store.range(prefix(segment), prefix(segment + 1))) {
                while (cursor.next() && !filled.isOverflowing()) {
                    byte[] key = cursor.key();
                    int suffixAt = key.length - shape.kind().suffixBytes();
                    long timeMs = ByteBuffer.wrap(key).getLong(suffixAt);
                    filled.add(key, Long.BYTES, suffixAt - Long.BYTES, timeMs, discriminator(key), true);
                }
            }
            if (filled.isOverflowing()) {
                filled.coveredFrom((segment + 1) * shape.segmentMs());
                return;
            }
            if (!filled.covers(segment * shape.segmentMs())) {
                return;
            }
        }
    }

    private static byte[] prefix(long segment) {
        return ByteBuffer.allocate(Long.BYTES).putLong(segment).array();
    }

    /**
     * Returns the part of a stored key that distinguishes entries with the same key and time: the start of a session,
     * or the sequence number of a duplicate.
     */
    long discriminator(byte[] key) {
        ByteBuffer view = ByteBuffer.wrap(key);
        return shape.kind() == StoreShape.Kind.SESSION
                ? view.getLong(key.length - Long.BYTES)
                : view.getInt(key.length - Integer.BYTES);
    }

    /** Returns the earliest time that is retained. */
    long minRetainedMs() {
        restore();
        if (expired != null) {
            return firstKept * shape.segmentMs();
        }
        long minMs = streamTimeMs - shape.retentionMs();
        // A record with the timestamp of the watermark may still need the entry at this limit.
        // So may one that extends a session, for which Kafka Streams relies on its cache.
        boolean isLimitKept =
                usesWatermarks || keepsLimit || (store.time().hasClock() && shape.kind() == StoreShape.Kind.SESSION);
        return isLimitKept ? minMs : minMs + 1;
    }

    /** Implements {@link StoreTime#addKeptTime}. */
    void addKeptTime(LongSupplier timeMs) {
        keptTimesMs.add(timeMs);
    }

    /** Returns the greatest of the kept times, or -1. It is called for each record. */
    long latestKeptMs() {
        long latestMs = UNKNOWN_MS;
        for (int i = 0; i < keptTimesMs.size(); i++) {
            latestMs = Math.max(latestMs, keptTimesMs.get(i).getAsLong());
        }
        return latestMs;
    }

    /**
     * Returns a time before which no entry can be read again. An expired entry whose segment remains does not count,
     * because it returns if a restart sets the time back, unless the operators keep their times.
     */
    long firstReadableMs() {
        long keptMs =
                keptTimesMs.stream().mapToLong(LongSupplier::getAsLong).min().orElse(UNKNOWN_MS);
        long retainedMs = Math.min(minRetainedMs(), Math.max(0, keptMs) - shape.retentionMs());
        long firstMs = Math.min(
                Math.max(firstKept * shape.segmentMs(), retainedMs),
                store.time().retainedFromMs());
        // The final result of a session is read one millisecond after it has expired.
        return firstMs > 0 ? firstMs - 1 : Long.MIN_VALUE;
    }

    /** Estimates how much of its time in the store an entry has behind it, as a number from 0 to about 1. */
    double passedShareOfLife(long timeMs) {
        double lifeMs =
                shape.retentionMs() + (keptTimesMs.isEmpty() || expired != null ? (double) shape.segmentMs() : 1);
        return (streamTimeMs - (double) timeMs) / lifeMs;
    }

    /** Returns the last segment that may contain entries, or -1 if there is none. */
    long last() {
        restore();
        return last;
    }

    /**
     * Returns the key under which a time is stored beside the entries. It has no user key, a timestamp that no entry
     * has, and a segment that never expires.
     *
     * <pre>
     *   segment:8 of the time | time:8, the smallest value | which (0 mark, 1 watermark), in the last byte
     * </pre>
     */
    private byte[] keyOf(byte which) {
        byte[] key = ByteBuffer.allocate(
                        Long.BYTES + Math.max(Long.BYTES, shape.kind().suffixBytes()))
                .putLong(Long.MIN_VALUE / shape.segmentMs())
                .putLong(Long.MIN_VALUE)
                .array();
        key[key.length - 1] = which;
        return key;
    }

    /** Returns the time that {@link #storedTimeMs(long)} stored last, or -1 if there is none. */
    long storedTimeMs() {
        return time(MARK);
    }

    /** Stores a time beside the entries. Its meaning depends on the kind of store. */
    void storedTimeMs(long timeMs) {
        storeTime(MARK, timeMs);
    }

    byte @Nullable [] mark() {
        return store.get(keyOf(MARK));
    }

    void setMark(byte[] value) {
        store.put(keyOf(MARK), value);
    }

    private long time(byte which) {
        byte[] value = store.get(keyOf(which));
        return value == null ? UNKNOWN_MS : ByteBuffer.wrap(value).getLong();
    }

    /** Stores a time. The value contains it twice, so that it is valid in both value layouts. */
    private void storeTime(byte which, long timeMs) {
        store.put(
                keyOf(which),
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(timeMs)
                        .putLong(timeMs)
                        .array());
    }

    private void restore() {
        if (!isRestored) {
            synchronized (store.lock()) {
                if (!isRestored) {
                    readFromStore();
                    isRestored = true;
                }
            }
        }
    }

    /** Finds the segments with one seek for each, of which there are few. */
    private void readFromStore() {
        long segment = 0;
        if (store.external() != null) {
            // Each seek would read all later entries of an external store.
            try (StateCursor cursor = store.range(prefix(0), prefix(Long.MAX_VALUE))) {
                while (cursor.next()) {
                    onUsed(ByteBuffer.wrap(cursor.key()).getLong());
                }
            }
        }
        while (store.external() == null) {
            try (StateCursor cursor =
                    store.range(ByteBuffer.allocate(Long.BYTES).putLong(segment).array(), null)) {
                long found = cursor.next() ? ByteBuffer.wrap(cursor.key()).getLong() : -1;
                if (found < 0) {
                    // There are no more entries, or only the stored times, which come last.
                    break;
                }
                onUsed(found);
            }
            segment = last + 1;
        }
        // What is missing before the first segment may have been deleted, unless it was still retained.
        long latestMs = usesWatermarks ? time(WATERMARK) : (last + 1) * shape.segmentMs();
        long retainedMs = Math.max(0, Math.max(0, latestMs) - shape.retentionMs());
        firstRestoredMs = last < 0 ? 0 : Math.min(used.first() * shape.segmentMs(), retainedMs);
        if (shape.kind() == StoreShape.Kind.VERSIONED) {
            // Versioned stores store their stream time each time it advances.
            streamTimeMs = storedTimeMs();
        } else if (usesWatermarks) {
            streamTimeMs = time(WATERMARK);
        } else {
            long lastMs = last < 0 || !isTimeGuessed ? UNKNOWN_MS : store.time().timeOf(last * shape.segmentMs());
            // The watermark is present if an earlier run closed the last windows at the end of its input.
            streamTimeMs = Math.max(lastMs, time(WATERMARK));
        }
        if (streamTimeMs >= 0) {
            deleteBefore(firstLive());
        }
    }
}

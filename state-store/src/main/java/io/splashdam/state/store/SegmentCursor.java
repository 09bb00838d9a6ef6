package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Provides a cursor over windows or sessions, one segment after the other. It is positioned before the first entry.
 * Owned by the task's thread, and must be closed.
 */
public abstract sealed class SegmentCursor implements AutoCloseable permits WindowCursor, SessionCursor {
    static final int PREFIX_BYTES = Long.BYTES;

    final RawStore store;
    final byte @Nullable [] fromKey;
    final byte @Nullable [] toKey;
    private final int suffixBytes;
    private final long lastSegment;
    private long segment;
    private @Nullable StateCursor inSegment;
    private byte[] stored = {};

    /** Creates a cursor over the keys between two inclusive bounds, in the segments between two times. */
    SegmentCursor(RawStore store, byte @Nullable [] fromKey, byte @Nullable [] toKey, long fromMs, long toMs) {
        StoreShape shape = store.spec().shape();
        this.store = store;
        this.fromKey = fromKey;
        this.toKey = toKey;
        this.suffixBytes = shape.kind().suffixBytes();
        this.segment = fromMs / shape.segmentMs() - 1;
        this.lastSegment = Math.min(toMs / shape.segmentMs(), store.segments().last());
    }

    /** Returns the range of a segment that contains the wanted entries. */
    abstract StateCursor open(long segment);

    /** Reads the times at the end of a stored key. Returns true if they match the query. */
    abstract boolean readTimes(byte[] storedKey, int at);

    /** Moves to the next entry. Returns false if there is none. */
    public final boolean next() {
        while (true) {
            StateCursor cursor = inSegment;
            if (cursor == null) {
                long next = store.segments().after(segment);
                if (next > lastSegment) {
                    return false;
                }
                segment = next;
                cursor = open(segment);
                inSegment = cursor;
            }
            while (cursor.next()) {
                stored = cursor.key();
                int keyEnd = stored.length - suffixBytes;
                if (readTimes(stored, keyEnd) && isBetween(fromKey, toKey, stored, PREFIX_BYTES, keyEnd)) {
                    return true;
                }
            }
            close();
        }
    }

    /** Tests the key within a stored key. Keys have different lengths, so a range of bytes also contains other keys. */
    static boolean isBetween(byte @Nullable [] from, byte @Nullable [] to, byte[] stored, int at, int end) {
        return (from == null || Arrays.compareUnsigned(from, 0, from.length, stored, at, end) <= 0)
                && (to == null || Arrays.compareUnsigned(stored, at, end, to, 0, to.length) <= 0);
    }

    /** Returns a copy of the entry's key. */
    public final byte[] key() {
        return Arrays.copyOfRange(stored, PREFIX_BYTES, stored.length - suffixBytes);
    }

    /** Returns the complete key under which the entry is stored. It must not be modified. */
    public final byte[] storedKey() {
        return stored;
    }

    /** Returns the value of the entry. */
    public final byte[] value() {
        StateCursor cursor = inSegment;
        if (cursor == null) {
            throw new IllegalStateException("Expected the cursor to be on an entry, but it is not");
        }
        return cursor.value();
    }

    @Override
    public final void close() {
        StateCursor cursor = inSegment;
        inSegment = null;
        if (cursor != null) {
            cursor.close();
        }
    }
}

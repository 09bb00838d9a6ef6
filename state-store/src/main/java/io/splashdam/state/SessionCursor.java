package io.splashdam.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Provides a cursor over sessions, one segment after the other. It is positioned before the first session. Owned by the
 * task's thread, and must be closed.
 */
public final class SessionCursor implements AutoCloseable {
    private static final int PREFIX_BYTES = Long.BYTES;
    private static final int SUFFIX_BYTES = 2 * Long.BYTES;

    private final RawStore store;
    private final StoreSegments storeSegments;
    private final byte @Nullable [] fromKey;
    private final byte @Nullable [] toKey;
    private final long earliestEndMs;
    private final long latestStartMs;
    private long lastSegment;
    private long segment;
    private @Nullable StateCursor inSegment;
    private byte[] stored = {};
    private long startMs;
    private long endMs;

    SessionCursor(
            RawStore store,
            StoreSegments storeSegments,
            byte @Nullable [] fromKey,
            byte @Nullable [] toKey,
            long earliestEndMs,
            long latestStartMs) {
        this.store = store;
        this.storeSegments = storeSegments;
        this.fromKey = fromKey;
        this.toKey = toKey;
        this.earliestEndMs = Math.max(0L, earliestEndMs);
        this.latestStartMs = latestStartMs;
        this.segment = this.earliestEndMs / store.spec().shape().segmentMs() - 1;
        this.lastSegment = storeSegments.last();
    }

    /** Skips the segments whose sessions all end after a time. */
    SessionCursor upToSegmentOf(long endMs) {
        lastSegment = Math.min(lastSegment, endMs / store.spec().shape().segmentMs());
        return this;
    }

    /** Moves to the next session. Returns false if there is none. */
    public boolean next() {
        while (true) {
            StateCursor cursor = inSegment;
            if (cursor == null) {
                long next = storeSegments.after(segment);
                if (next > lastSegment) {
                    return false;
                }
                segment = next;
                cursor = open();
                inSegment = cursor;
            }
            while (cursor.next()) {
                stored = cursor.key();
                ByteBuffer view = ByteBuffer.wrap(stored);
                endMs = view.getLong(stored.length - SUFFIX_BYTES);
                startMs = view.getLong(stored.length - Long.BYTES);
                if (endMs >= earliestEndMs
                        && startMs <= latestStartMs
                        && RawSessionStore.isBetween(
                                fromKey, toKey, stored, PREFIX_BYTES, stored.length - SUFFIX_BYTES)) {
                    return true;
                }
            }
            close();
        }
    }

    private StateCursor open() {
        byte[] key = fromKey == null ? new byte[0] : fromKey;
        boolean isOneKey = fromKey != null && fromKey == toKey;
        ByteBuffer from = ByteBuffer.allocate(PREFIX_BYTES + key.length + (isOneKey ? Long.BYTES : 0));
        from.putLong(segment).put(key);
        if (isOneKey) {
            from.putLong(earliestEndMs);
        }
        byte[] to;
        if (isOneKey) {
            to = Arrays.copyOf(from.array(), PREFIX_BYTES + key.length + 2 * Long.BYTES + 1);
            Arrays.fill(to, PREFIX_BYTES + key.length, to.length, (byte) 0xFF);
        } else {
            to = ByteBuffer.allocate(PREFIX_BYTES).putLong(segment + 1).array();
        }
        return store.range(from.array(), to, isOneKey ? fromKey : null);
    }

    /** Returns a copy of the session's key. */
    public byte[] key() {
        return Arrays.copyOfRange(stored, PREFIX_BYTES, stored.length - SUFFIX_BYTES);
    }

    /** Returns the complete key under which the session is stored. It must not be modified. */
    public byte[] storedKey() {
        return stored;
    }

    /** Returns the start of the session in milliseconds since 1970. */
    public long startMs() {
        return startMs;
    }

    /** Returns the end of the session in milliseconds since 1970. */
    public long endMs() {
        return endMs;
    }

    /** Returns the value of the session. */
    public byte[] value() {
        StateCursor cursor = inSegment;
        if (cursor == null) {
            throw new IllegalStateException("Expected the cursor to be on an entry, but it is not");
        }
        return cursor.value();
    }

    @Override
    public void close() {
        StateCursor cursor = inSegment;
        inSegment = null;
        if (cursor != null) {
            cursor.close();
        }
    }
}

package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Provides a cursor over the sessions that overlap an interval. */
public final class SessionCursor extends SegmentCursor {
    private final long earliestEndMs;
    private final long latestStartMs;
    private long startMs;
    private long endMs;

    /** @param latestEndMs the segments whose sessions all end after this time are skipped */
    SessionCursor(
            RawStore store,
            byte @Nullable [] fromKey,
            byte @Nullable [] toKey,
            long earliestEndMs,
            long latestStartMs,
            long latestEndMs) {
        super(store, fromKey, toKey, Math.max(0L, earliestEndMs), latestEndMs);
        this.earliestEndMs = Math.max(0L, earliestEndMs);
        this.latestStartMs = latestStartMs;
    }

    @Override
    boolean readTimes(byte[] storedKey, int at) {
        ByteBuffer view = ByteBuffer.wrap(storedKey);
        endMs = view.getLong(at);
        startMs = view.getLong(at + Long.BYTES);
        return endMs >= earliestEndMs && startMs <= latestStartMs;
    }

    @Override
    StateCursor open(long segment) {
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
        return store.reader().range(from.array(), to, isOneKey ? fromKey : null);
    }

    /** Returns the start of the session in milliseconds since 1970. */
    public long startMs() {
        return startMs;
    }

    /** Returns the end of the session in milliseconds since 1970. */
    public long endMs() {
        return endMs;
    }
}

package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Provides a cursor over the windows that start between two times. */
public final class WindowCursor extends SegmentCursor {
    private final boolean isOneKey;
    private final long fromMs;
    private final long toMs;
    private long startMs;

    WindowCursor(RawStore store, byte @Nullable [] fromKey, byte @Nullable [] toKey, long fromMs, long toMs) {
        super(store, fromKey, toKey, fromMs, toMs < fromMs ? Long.MIN_VALUE : toMs);
        this.isOneKey = fromKey != null && fromKey == toKey;
        this.fromMs = fromMs;
        this.toMs = toMs;
    }

    @Override
    boolean readTimes(byte[] storedKey, int at) {
        startMs = ByteBuffer.wrap(storedKey).getLong(at);
        return startMs >= fromMs && startMs <= toMs;
    }

    @Override
    StateCursor open(long segment) {
        byte[] from = fromKey == null
                ? bound(segment, new byte[0], 0, false)
                : bound(segment, fromKey, isOneKey ? fromMs : 0L, isOneKey);
        byte[] to = null;
        if (isOneKey && toKey != null) {
            to = toMs == Long.MAX_VALUE
                    ? after(bound(segment, toKey, toMs, true))
                    : bound(segment, toKey, toMs + 1, true);
        }
        return store.reader()
                .range(
                        from,
                        to == null
                                ? ByteBuffer.allocate(PREFIX_BYTES)
                                        .putLong(segment + 1)
                                        .array()
                                : to,
                        isOneKey ? fromKey : null);
    }

    private static byte[] bound(long segment, byte[] key, long timeMs, boolean hasTime) {
        ByteBuffer bound = ByteBuffer.allocate(PREFIX_BYTES + key.length + (hasTime ? Long.BYTES : 0));
        bound.putLong(segment).put(key);
        if (hasTime) {
            bound.putLong(timeMs);
        }
        return bound.array();
    }

    private static byte[] after(byte[] bound) {
        byte[] longer = Arrays.copyOf(bound, bound.length + Integer.BYTES + 1);
        Arrays.fill(longer, bound.length, longer.length, (byte) 0xFF);
        return longer;
    }

    /** Returns the start of the window in milliseconds since 1970. */
    public long startMs() {
        return startMs;
    }
}

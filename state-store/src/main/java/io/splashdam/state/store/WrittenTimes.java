package io.splashdam.state.store;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import java.nio.ByteBuffer;

/**
 * Knows a time that no entry of a store exceeds in the backend. Later windows and sessions exist only on the heap, so
 * they need no lookup. All keys of other stores have the time 0, so that this holds for them until the first write.
 *
 * <p>Owned by the task's thread. Queries may call {@link #mayContain}.
 */
final class WrittenTimes {
    /** The times that are stored beside the entries have this time too, so they are always looked up. */
    private static final long NONE = Long.MIN_VALUE;

    /** The first key of the negative segments, in which those times are stored. */
    private static final byte[] END_OF_SEGMENTS = {Byte.MIN_VALUE};

    private final StoreShape shape;
    private final StateBackend backend;
    private final int store;
    private boolean isKnown;
    private volatile long latestMs = Long.MAX_VALUE;

    WrittenTimes(StoreShape shape, StateBackend backend, int store) {
        this.shape = shape;
        this.backend = backend;
        this.store = store;
    }

    /** Reads the time from the backend, unless it is known. Until then, the backend may contain any key. */
    void read() {
        if (!isKnown) {
            // An external store can get entries from elsewhere.
            latestMs = backend.external(store) == null ? endOfLastSegmentMs() : Long.MAX_VALUE;
            isKnown = true;
        }
    }

    private long endOfLastSegmentMs() {
        boolean hasTimes = shape.kind().suffixBytes() > 0;
        try (StateCursor last = backend.reverseRange(store, null, hasTimes ? END_OF_SEGMENTS : null)) {
            if (!last.next()) {
                return NONE;
            }
            long startMs = hasTimes ? ByteBuffer.wrap(last.key()).getLong() * shape.segmentMs() : 0;
            return startMs + Math.min(shape.segmentMs() - 1, Long.MAX_VALUE - startMs);
        }
    }

    /** Returns false if the backend has no entry with this time. */
    boolean mayContain(long timeMs) {
        return timeMs <= latestMs;
    }

    /** Called before entries up to this time are written. */
    void onWrite(long timeMs) {
        if (timeMs > latestMs) {
            latestMs = timeMs;
        }
    }

    /** Called when the backend changes without {@link #onWrite}. */
    void reset() {
        latestMs = Long.MAX_VALUE;
        isKnown = false;
    }
}

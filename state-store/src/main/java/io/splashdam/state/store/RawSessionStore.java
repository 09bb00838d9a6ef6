package io.splashdam.state.store;

import io.splashdam.state.StoreShape;
import io.splashdam.state.index.KeyTimeIndex;
import io.splashdam.state.index.SlotList;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements a session store: a view of a {@link RawStore} of the kind {@link StoreShape.Kind#SESSION}, with
 * values by key and session.
 *
 * <p>Owned by the task's thread. The end of a session determines its age. Sessions that ended before the retention time
 * are not returned, and cannot be put. {@link StoreTime#keepExpired} postpones both.
 */
public final class RawSessionStore extends SegmentedStore {
    private static final int MAX_SEARCHED_SEGMENTS = 8;

    /** Creates a view of {@code store}. */
    public RawSessionStore(RawStore store) {
        super(store, StoreShape.Kind.SESSION);
    }

    /**
     * Returns the slot of a session, or -1 if its segment has expired. It is loaded and written as described in {@link
     * RawStore}.
     */
    public int slot(byte[] key, long startMs, long endMs) {
        long segment = segmentToPut(startMs, endMs);
        if (segment < 0) {
            return -1;
        }
        KeyTimeIndex index = storeSegments.index();
        if (index != null) {
            index.add(key, 0, key.length, endMs, startMs, false);
        }
        byte[] composed = compose(segment, key, startMs, endMs);
        storeSegments.closing().onPut(composed, endMs);
        return store.slot(composed, 0, composed.length);
    }

    /** Keeps an index on the heap from now on, which makes {@link #find} fast; see {@link RawWindowStore#keepIndex}. */
    public void keepIndex(long spanMs) {
        storeSegments.keepIndex(spanMs);
    }

    /** Deletes the session in {@code slot}, and removes it from the index. */
    public void remove(int slot, byte[] key, long startMs, long endMs) {
        store.delete(slot);
        KeyTimeIndex index = storeSegments.index();
        if (index != null) {
            index.remove(key, 0, key.length, endMs, startMs);
        }
    }

    /**
     * Finds sessions like {@link #findSessions(byte[], long, long)}, but adds the slots of the sessions to
     * {@code into}.
     */
    public void find(byte[] key, long earliestEndMs, long latestStartMs, SlotList into) {
        long liveFromMs = Math.max(Math.max(0L, earliestEndMs), storeSegments.minRetainedMs());
        store.time().expectKept(liveFromMs);
        KeyTimeIndex index = storeSegments.index();
        if (index == null || !index.covers(liveFromMs)) {
            try (SessionCursor cursor = cursor(key, key, earliestEndMs, latestStartMs, lastEndMs(latestStartMs))) {
                while (cursor.next()) {
                    byte[] stored = cursor.storedKey();
                    into.add(store.slot(stored, 0, stored.length), cursor.endMs(), cursor.startMs());
                }
            }
            return;
        }
        int first = into.count();
        index.find(key, 0, key.length, liveFromMs, Long.MAX_VALUE, into);
        int kept = first;
        for (int i = first; i < into.count(); i++) {
            if (into.discriminator(i) <= latestStartMs) {
                into.move(i, kept);
                byte[] composed = compose(
                        into.timeMs(kept) / store.spec().shape().segmentMs(),
                        key,
                        into.discriminator(kept),
                        into.timeMs(kept));
                into.setSlot(kept++, store.slot(composed, 0, composed.length));
            }
        }
        into.truncate(kept);
    }

    /**
     * Returns a time by which all sessions have ended that start by {@code startMs}. While time is held back, a search
     * would otherwise pass all later segments. The store is read once when that first happens.
     */
    private long lastEndMs(long startMs) {
        if (storeSegments.last() - startMs / store.spec().shape().segmentMs() <= MAX_SEARCHED_SEGMENTS) {
            return Long.MAX_VALUE;
        }
        if (storeSegments.longestSessionMs < 0) {
            long longestMs = 0;
            try (SessionCursor cursor = all()) {
                while (cursor.next()) {
                    longestMs = Math.max(longestMs, cursor.endMs() - cursor.startMs());
                }
            }
            storeSegments.longestSessionMs = longestMs;
        }
        return startMs + storeSegments.longestSessionMs;
    }

    private long segmentToPut(long startMs, long endMs) {
        if (storeSegments.longestSessionMs >= 0) {
            storeSegments.longestSessionMs = Math.max(storeSegments.longestSessionMs, endMs - startMs);
        }
        return storeSegments.segmentToPut(endMs);
    }

    /**
     * Sets the value of the session from {@code startMs} to {@code endMs}, or deletes the session if the value is null.
     */
    public void put(byte[] key, long startMs, long endMs, byte @Nullable [] value) {
        long segment = segmentToPut(startMs, endMs);
        if (segment < 0) {
            return;
        }
        byte[] composed = compose(segment, key, startMs, endMs);
        int slot = store.slot(composed, 0, composed.length);
        if (value == null) {
            remove(slot, key, startMs, endMs);
        } else {
            KeyTimeIndex index = storeSegments.index();
            if (index != null) {
                index.add(key, 0, key.length, endMs, startMs, false);
            }
            storeSegments.closing().onPut(composed, endMs);
            store.put(slot, value, 0, value.length);
        }
    }

    /** Deletes the session from {@code startMs} to {@code endMs}. */
    public void remove(byte[] key, long startMs, long endMs) {
        put(key, startMs, endMs, null);
    }

    private static byte[] compose(long segment, byte[] key, long startMs, long endMs) {
        return ByteBuffer.allocate(key.length + 3 * Long.BYTES)
                .putLong(segment)
                .put(key)
                .putLong(endMs)
                .putLong(startMs)
                .array();
    }

    /** Returns the value of the session with exactly this start and end, or null if there is none. */
    public byte @Nullable [] fetchSession(byte[] key, long startMs, long endMs) {
        if (endMs < storeSegments.minRetainedMs()) {
            return null;
        }
        long segment = endMs / store.spec().shape().segmentMs();
        return store.get(compose(segment, key, startMs, endMs));
    }

    /**
     * Returns the sessions of a key that end at {@code earliestEndMs} or later and start at {@code latestStartMs} or
     * earlier. They are sorted by end and start.
     */
    public SessionCursor findSessions(byte[] key, long earliestEndMs, long latestStartMs) {
        return findSessions(key, key, earliestEndMs, latestStartMs);
    }

    /**
     * Finds sessions like {@link #findSessions(byte[], long, long)}, but for the keys from {@code fromKey} to
     * {@code toKey}, both inclusive. Null removes a bound.
     */
    public SessionCursor findSessions(
            byte @Nullable [] fromKey, byte @Nullable [] toKey, long earliestEndMs, long latestStartMs) {
        return cursor(fromKey, toKey, earliestEndMs, latestStartMs, Long.MAX_VALUE);
    }

    private SessionCursor cursor(
            byte @Nullable [] fromKey,
            byte @Nullable [] toKey,
            long earliestEndMs,
            long latestStartMs,
            long lastEndMs) {
        long fromMs = Math.max(earliestEndMs, storeSegments.minRetainedMs());
        return new SessionCursor(store, fromKey, toKey, fromMs, latestStartMs, lastEndMs);
    }

    /** Holds a copy of a session. {@code storedKey} is its key in the {@link RawStore}. */
    // Sessions are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Session(byte[] key, long startMs, long endMs, byte[] storedKey, byte[] value) {}

    /**
     * Returns the sessions of all keys that end between two times, both inclusive, for their final results. It includes
     * those whose age is exactly the retention time, which other methods no longer return, but which may still be open.
     * It is fast if the times advance from call to call.
     */
    public List<Session> findClosing(long earliestEndMs, long latestEndMs) {
        long fromMs = Math.max(earliestEndMs, storeSegments.minRetainedMs() - 1);
        List<Session> found = new ArrayList<>();
        for (byte[] stored : storeSegments.closing().between(fromMs, latestEndMs)) {
            byte[] value = store.get(stored);
            if (value != null) {
                int keyEnd = stored.length - 2 * Long.BYTES;
                long startMs = ByteBuffer.wrap(stored).getLong(stored.length - Long.BYTES);
                found.add(new Session(
                        Arrays.copyOfRange(stored, Long.BYTES, keyEnd),
                        startMs,
                        ClosingSessions.endMs(stored),
                        stored,
                        value));
            }
        }
        return found;
    }

    /**
     * Returns the end of a session of a key that ends between two times, both inclusive, or -1 if there is none. It also finds the
     * expired sessions that {@link StoreTime#retainFrom} has kept.
     */
    public long findRetainedEndMs(byte[] key, long earliestEndMs, long latestEndMs) {
        try (SessionCursor cursor = new SessionCursor(store, key, key, earliestEndMs, latestEndMs, latestEndMs)) {
            while (cursor.next()) {
                if (cursor.endMs() <= latestEndMs) {
                    return cursor.endMs();
                }
            }
        }
        return -1;
    }

    /** Returns the latest end of a session in the last segment with sessions, or -1 if there is none. */
    public long latestEndMs() {
        long latestMs = -1;
        try (SessionCursor cursor = findSessions(null, null, storeSegments.lastSegmentMs(), Long.MAX_VALUE)) {
            while (cursor.next()) {
                latestMs = Math.max(latestMs, cursor.endMs());
            }
        }
        return latestMs;
    }

    /** Returns all sessions. */
    public SessionCursor all() {
        return findSessions(null, null, 0, Long.MAX_VALUE);
    }
}

package io.splashdam.state.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Knows the sessions of a store that end next. A segment is sorted by key, so without this class each advance of time would
 * read a whole segment. Owned by the task's thread.
 */
final class ClosingSessions {
    /** Limits the sessions that are kept in advance. A larger segment is read several times. */
    private static final int MAX_AHEAD = 65_536;

    private final RawStore store;

    /** The stored keys of all sessions that end from {@link #fromMs} to {@link #toMs}. Some may have been deleted. */
    private final NavigableSet<byte[]> keys =
            new TreeSet<>(Comparator.comparingLong(ClosingSessions::endMs).thenComparing(Arrays::compareUnsigned));

    private long fromMs;
    private long toMs = -1;

    ClosingSessions(RawStore store) {
        this.store = store;
    }

    static long endMs(byte[] storedKey) {
        return ByteBuffer.wrap(storedKey).getLong(storedKey.length - 2 * Long.BYTES);
    }

    /** Called before a session is written. */
    void onPut(byte[] storedKey, long endMs) {
        if (endMs >= fromMs && endMs <= toMs) {
            keys.add(storedKey);
            limit(fromMs - 1);
        }
    }

    /** Returns the stored keys of the sessions that end between two times, both inclusive. */
    List<byte[]> between(long earliestEndMs, long latestEndMs) {
        if (earliestEndMs < fromMs || latestEndMs > toMs) {
            read(earliestEndMs, latestEndMs);
        }
        fromMs = earliestEndMs;
        while (!keys.isEmpty() && endMs(keys.first()) < earliestEndMs) {
            keys.pollFirst();
        }
        List<byte[]> found = new ArrayList<>();
        for (byte[] key : keys) {
            if (endMs(key) > latestEndMs) {
                break;
            }
            found.add(key);
        }
        return found;
    }

    private void read(long earliestEndMs, long latestEndMs) {
        long segmentMs = store.spec().shape().segmentMs();
        keys.clear();
        // An external store can get entries from elsewhere.
        long aheadMs = store.external() != null ? 0 : segmentMs - 1 - latestEndMs % segmentMs;
        toMs = latestEndMs + Math.min(aheadMs, Long.MAX_VALUE - latestEndMs);
        try (SessionCursor cursor = new SessionCursor(store, null, null, earliestEndMs, Long.MAX_VALUE, latestEndMs)) {
            while (cursor.next()) {
                if (cursor.endMs() <= toMs) {
                    keys.add(cursor.storedKey());
                    limit(latestEndMs);
                }
            }
        }
    }

    /** Forgets the latest sessions if there are too many, except for those that end by a time. */
    private void limit(long neededMs) {
        while (!keys.isEmpty()
                && endMs(keys.last()) > neededMs
                && (keys.size() > MAX_AHEAD || endMs(keys.last()) > toMs)) {
            toMs = Math.min(toMs, endMs(keys.pollLast()) - 1);
        }
    }
}

package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import io.splashdam.state.index.KeyFilter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link KeyFilter} of all keys in a window store. Each lookup reads a few of the entries that were there before, so
 * that a large store does not block its thread. Owned by the task's thread.
 */
final class StoredKeys {
    private static final int ENTRIES_PER_LOOKUP = 512;

    /** The times that are stored beside the entries have negative segments, and come last. */
    private static final byte[] END =
            ByteBuffer.allocate(Long.BYTES).putLong(Long.MIN_VALUE).array();

    private final RawStore store;
    private final KeyFilter filter;

    /** The stored key at which reading continues. Null if the filter is complete. */
    private byte @Nullable [] unread = new byte[Long.BYTES];

    StoredKeys(RawStore store, long maxBytes) {
        this.store = store;
        this.filter = new KeyFilter(maxBytes);
    }

    KeyFilter filter() {
        return filter;
    }

    /** Returns false if the store certainly has no entry of a key between two times. */
    boolean mayContain(byte[] key, int at, int length, long fromMs, long toMs) {
        if (unread != null) {
            unread = read(unread);
        }
        long segmentMs = store.spec().shape().segmentMs();
        return unread != null || filter.mayContain(fromMs / segmentMs, toMs / segmentMs, key, at, length);
    }

    private byte @Nullable [] read(byte[] from) {
        int otherBytes = Long.BYTES + store.spec().shape().kind().suffixBytes();
        byte[] to = store.reader().endOfPage(from, END, ENTRIES_PER_LOOKUP);
        try (StateCursor cursor = store.range(from, to)) {
            for (int count = 0; cursor.next(); count++) {
                byte[] stored = cursor.key();
                if (count == ENTRIES_PER_LOOKUP) {
                    return stored.clone();
                }
                filter.add(ByteBuffer.wrap(stored).getLong(), stored, Long.BYTES, stored.length - otherBytes);
            }
        }
        return Arrays.equals(to, END) ? null : to;
    }
}

package io.splashdam.state.store;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds some entries of a store, which are copied in one call. No cursor stays open, so the result can be used by other
 * threads. The entries are keys, windows, sessions, or the latest versions of keys.
 *
 * <pre>{@code
 * StorePage first = StorePage.read(store, StorePage.Wanted.ALL, null);
 * StorePage second = first.next() == null ? null : StorePage.read(store, StorePage.Wanted.ALL, first.next());
 * }</pre>
 *
 * @param entries in the order of their stored keys, in which windows and sessions of older segments come first
 * @param next the stored key at which the next page begins; null if this is the last page
 * @param prefixBytes the number of bytes before the user value in each entry's value; see {@link ValueLayout}
 */
// Pages are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StorePage(List<Entry> entries, byte @Nullable [] next, int prefixBytes) {
    private static final int MAX_ENTRIES = 1000;
    private static final long MAX_BYTES = 1 << 20;

    /**
     * Holds a copy of an entry.
     *
     * @param storedKey the complete key under which the entry is stored
     * @param key the user key
     * @param startMs the start of a window or session, or the time from which a version is valid; otherwise 0
     * @param endMs the end of a session, or the start of a window; otherwise 0
     * @param value the stored value, but without the timestamp of a version
     */
    // Entries are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Entry(byte[] storedKey, byte[] key, long startMs, long endMs, byte[] value) {}

    /**
     * Describes the entries to read. All bounds are inclusive.
     *
     * @param fromKey the first key; null to begin with the first one of the store
     * @param toKey the last key; null to include all following keys
     * @param fromMs windows must start, and sessions must end, at this time or later
     * @param toMs windows and sessions must start at this time or earlier
     */
    // Queries are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Query(byte @Nullable [] fromKey, byte @Nullable [] toKey, long fromMs, long toMs) {
        /** All entries. */
        public static final Query ALL = new Query(null, null, 0, Long.MAX_VALUE);

        boolean isOneKey() {
            return fromKey != null && Arrays.equals(fromKey, toKey);
        }
    }

    /**
     * Reads a page of at most 1000 entries and about 1 MiB; see {@link #read(RawStore, Query, byte[], int,
     * long)}.
     */
    public static StorePage read(RawStore store, Query query, byte @Nullable [] from) {
        return read(store, query, from, MAX_ENTRIES, MAX_BYTES);
    }

    /**
     * Reads a page. Must be called by the store's thread.
     *
     * @param from {@link #next} of the previous page; null for the first page
     * @param maxEntries the maximum number of entries that are examined, including those that do not match
     * @param maxBytes the page ends when its entries have reached this size
     */
    public static StorePage read(RawStore store, Query query, byte @Nullable [] from, int maxEntries, long maxBytes) {
        Reader reader = new Reader(store, query, from, maxEntries, maxBytes);
        return switch (store.spec().shape().kind()) {
            case KEY_VALUE ->
                from == null && maxEntries > 0 && query.isOneKey()
                        ? reader.value(Objects.requireNonNull(query.fromKey()))
                        : reader.range(query.fromKey(), after(query.toKey()));
            case VERSIONED ->
                reader.range(
                        VersionedStore.latestKey(query.fromKey()),
                        query.toKey() == null ? null : after(VersionedStore.latestKey(query.toKey())));
            case WINDOW, SESSION -> query.isOneKey() ? reader.oneKey() : reader.segments(false);
        };
    }

    /** Reads a page of a key-value store, or of the latest versions of a versioned store. */
    public static StorePage read(RawStore store, KeyRange keys, byte @Nullable [] from) {
        return read(store, keys, from, MAX_ENTRIES, MAX_BYTES);
    }

    static StorePage read(RawStore store, KeyRange keys, byte @Nullable [] from, int maxEntries, long maxBytes) {
        boolean isVersioned = store.spec().shape().kind() == StoreShape.Kind.VERSIONED;
        byte[] first = isVersioned ? VersionedStore.latestKey(keys.from()) : keys.from();
        byte[] end = isVersioned && keys.to() != null ? VersionedStore.latestKey(keys.to()) : keys.to();
        Reader reader = new Reader(store, Query.ALL, from, maxEntries, maxBytes);
        return keys.isBackward() ? reader.backward(first, end) : reader.range(first, end);
    }

    /**
     * Reads a page of windows or sessions in reverse order, in which newer segments come first.
     *
     * @param from {@link #next} of the previous page; null for the first page
     */
    public static StorePage readBackward(RawStore store, Query query, byte @Nullable [] from) {
        return new Reader(store, query, from, MAX_ENTRIES, MAX_BYTES).segments(true);
    }

    /** Returns the smallest key after {@code key}. */
    private static byte @Nullable [] after(byte @Nullable [] key) {
        return key == null ? null : Arrays.copyOf(key, key.length + 1);
    }

    /** Reads one page. */
    private static final class Reader {
        private final RawStore store;
        private final StoreShape shape;
        private final Query query;
        private final byte @Nullable [] from;
        private final int maxEntries;
        private final long maxBytes;
        private final List<Entry> entries = new ArrayList<>();
        private long fromMs;
        private int seen;
        private long bytes;

        Reader(RawStore store, Query query, byte @Nullable [] from, int maxEntries, long maxBytes) {
            this.store = store;
            this.shape = store.spec().shape();
            this.query = query;
            this.from = from;
            this.maxEntries = maxEntries;
            this.maxBytes = maxBytes;
            // A session can end long after its start.
            store.time()
                    .expectAnswerable(
                            query.fromMs(), shape.kind() == StoreShape.Kind.SESSION ? Long.MAX_VALUE : query.toMs());
        }

        /** Reads windows or sessions of several keys. Entries that do not match are examined as well. */
        StorePage segments(boolean isBackward) {
            fromMs = Math.max(Math.max(0, query.fromMs()), store.segments().minRetainedMs());
            // A session can end long after its start.
            long last = shape.kind() == StoreShape.Kind.SESSION
                    ? Long.MAX_VALUE
                    : Math.max(0, query.toMs()) / shape.segmentMs();
            byte[] first = segment(fromMs / shape.segmentMs());
            // The times that are stored beside the entries come after all of them.
            byte[] end = segment(last + 1);
            return isBackward ? backward(first, end) : range(first, end);
        }

        private static byte[] segment(long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        StorePage range(byte @Nullable [] first, byte @Nullable [] to) {
            byte[] begin = from != null ? from : first;
            if (begin != null && to != null && Arrays.compareUnsigned(begin, to) >= 0) {
                return page(null);
            }
            byte[] end = store.reader().endOfPage(begin, to, maxEntries);
            try (StateCursor cursor = store.range(begin, end)) {
                byte[] next = fill(cursor::next, cursor::key, cursor::value);
                return page(next != null || end == to ? next : end);
            }
        }

        /** Reads one key of a key-value store, which needs no cursor. */
        StorePage value(byte[] key) {
            if (store.get(key) instanceof byte[] value) {
                add(key.clone(), value::clone);
            }
            return page(null);
        }

        /** Reads entries in reverse order. The next page begins before the returned key. */
        StorePage backward(byte @Nullable [] first, byte @Nullable [] to) {
            byte[] end = from != null ? from : to;
            if (first != null && end != null && Arrays.compareUnsigned(first, end) >= 0) {
                return page(null);
            }
            byte[] begin = store.reader().startOfPage(first, end, maxEntries);
            byte[] last = null;
            try (StateCursor cursor = store.reverseRange(begin, end)) {
                while (cursor.next()) {
                    if (seen == maxEntries || bytes >= maxBytes) {
                        return page(last);
                    }
                    last = cursor.key();
                    add(last, cursor::value);
                }
            }
            return page(begin == first ? null : begin);
        }

        /** Reads windows or sessions of one key, with a seek in each segment. */
        StorePage oneKey() {
            byte[] key = query.fromKey();
            fromMs = from == null ? query.fromMs() : shape.timeMs(from, 0, from.length);
            if (shape.kind() == StoreShape.Kind.SESSION) {
                try (SessionCursor cursor = new RawSessionStore(store).findSessions(key, key, fromMs, query.toMs())) {
                    return page(fill(cursor::next, cursor::storedKey, cursor::value));
                }
            }
            try (WindowCursor cursor = new RawWindowStore(store).fetch(key, key, fromMs, query.toMs())) {
                return page(fill(cursor::next, cursor::storedKey, cursor::value));
            }
        }

        private StorePage page(byte @Nullable [] next) {
            boolean isVersioned = shape.kind() == StoreShape.Kind.VERSIONED;
            return new StorePage(
                    entries, next, isVersioned ? 0 : store.spec().layout().prefixBytes());
        }

        /** Adds entries until the page is full. Returns the stored key of the next entry, or null if there is none. */
        private byte @Nullable [] fill(BooleanSupplier next, Supplier<byte[]> key, Supplier<byte[]> value) {
            while (next.getAsBoolean()) {
                byte[] stored = key.get();
                if (from != null && Arrays.compareUnsigned(stored, from) < 0) {
                    // The previous page contains this entry. It has the same time as the first one of this page.
                    continue;
                }
                if (seen == maxEntries || bytes >= maxBytes) {
                    return stored;
                }
                add(stored, value);
            }
            return null;
        }

        private void add(byte[] stored, Supplier<byte[]> value) {
            seen++;
            Entry entry = entry(stored, value);
            if (entry != null) {
                entries.add(entry);
                bytes += stored.length + entry.value().length;
            }
        }

        private @Nullable Entry entry(byte[] stored, Supplier<byte[]> value) {
            return switch (shape.kind()) {
                case KEY_VALUE -> new Entry(stored, stored, 0, 0, value.get());
                case VERSIONED -> {
                    byte[] found = value.get();
                    long validFromMs = ByteBuffer.wrap(found).getLong();
                    byte[] key = Arrays.copyOfRange(stored, VersionedStore.prefixBytes(), stored.length);
                    yield new Entry(stored, key, validFromMs, 0, Arrays.copyOfRange(found, Long.BYTES, found.length));
                }
                case WINDOW, SESSION -> ofTime(stored, value);
            };
        }

        private @Nullable Entry ofTime(byte[] stored, Supplier<byte[]> value) {
            int keyEnd = stored.length - shape.kind().suffixBytes();
            long endMs = ByteBuffer.wrap(stored).getLong(keyEnd);
            long startMs = shape.kind() == StoreShape.Kind.SESSION
                    ? ByteBuffer.wrap(stored).getLong(keyEnd + Long.BYTES)
                    : endMs;
            boolean isWanted = endMs >= fromMs
                    && startMs <= query.toMs()
                    && SegmentCursor.isBetween(query.fromKey(), query.toKey(), stored, Long.BYTES, keyEnd);
            return isWanted
                    ? new Entry(stored, Arrays.copyOfRange(stored, Long.BYTES, keyEnd), startMs, endMs, value.get())
                    : null;
        }
    }
}

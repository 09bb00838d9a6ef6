package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.stores.typed.ChangelogKeys;
import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Accesses a store of windows or sessions. The store has an order of its own, so that a range is copied and sorted. The
 * range of one key is read with one query. Any other range reads all entries of its segments.
 */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
abstract class SegmentedAccess implements BytesAccess {
    private final StoreShape shape;

    SegmentedAccess(StoreShape shape) {
        this.shape = shape;
    }

    /**
     * Passes on at least the entries whose time is in an interval, both ends inclusive, with their keys in the
     * changelog.
     */
    abstract void scan(@Nullable Bytes onlyKey, long fromMs, long toMs, BiConsumer<byte[], byte[]> receiver);

    @Override
    public KeyValueIterator<Bytes, byte[]> range(KeyRange keys, byte @Nullable [] onlyKey) {
        byte[] from = keys.from();
        byte[] to = keys.to();
        long fromMs = from == null ? 0 : startMs(segment(from), 0);
        long toMs = to == null ? Long.MAX_VALUE : startMs(segment(to), to.length > Long.BYTES ? 1 : 0) - 1;
        if (onlyKey != null && from != null && from.length >= 2 * Long.BYTES + onlyKey.length) {
            fromMs = Math.max(fromMs, ByteBuffer.wrap(from).getLong(Long.BYTES + onlyKey.length));
        }
        NavigableMap<Bytes, byte[]> found = new TreeMap<>();
        if (fromMs <= toMs) {
            scan(onlyKey == null ? null : Bytes.wrap(onlyKey), fromMs, toMs, (key, value) -> {
                byte[] stored = ByteBuffer.allocate(Long.BYTES + key.length)
                        .putLong(shape.segmentOf(key, 0, key.length))
                        .put(key)
                        .array();
                if ((from == null || Arrays.compareUnsigned(from, stored) <= 0)
                        && (to == null || Arrays.compareUnsigned(stored, to) < 0)) {
                    found.put(Bytes.wrap(stored), value);
                }
            });
        }
        List<KeyValue<Bytes, byte[]>> entries = new ArrayList<>();
        (keys.isBackward() ? found.descendingMap() : found)
                .forEach((key, value) -> entries.add(KeyValue.pair(key, value)));
        return new CopiedEntries<>(entries);
    }

    private static long segment(byte[] bound) {
        return ByteBuffer.wrap(Arrays.copyOf(bound, Long.BYTES)).getLong();
    }

    /** Returns the start of a later segment. Negative numbers come last in the order of keys. */
    private long startMs(long segment, int later) {
        return segment < 0 || segment > Long.MAX_VALUE / shape.segmentMs() - later
                ? Long.MAX_VALUE
                : (segment + later) * shape.segmentMs();
    }

    @Override
    public long approximateCount() {
        long[] count = {0};
        scan(null, 0, Long.MAX_VALUE, (key, value) -> count[0]++);
        return count[0];
    }

    /** Accesses a window store. The sequence number of a duplicate is its index among the values of its window. */
    static final class OfWindows extends SegmentedAccess {
        private final WindowStore<Bytes, byte[]> store;
        private final boolean retainsDuplicates;

        OfWindows(StoreShape shape, WindowStore<Bytes, byte[]> store) {
            super(shape);
            this.store = store;
            this.retainsDuplicates = shape.retainsDuplicates();
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            long startMs = ChangelogKeys.startMs(key);
            if (!retainsDuplicates) {
                return store.fetch(ChangelogKeys.keyOfWindow(key), startMs);
            }
            try (WindowStoreIterator<byte[]> values = store.fetch(ChangelogKeys.keyOfWindow(key), startMs, startMs)) {
                for (int index = 0; values.hasNext(); index++) {
                    byte[] value = values.next().value;
                    if (index == ChangelogKeys.sequence(key)) {
                        return value;
                    }
                }
            }
            return null;
        }

        @Override
        public void put(byte[] key, byte @Nullable [] value) {
            store.put(ChangelogKeys.keyOfWindow(key), value, ChangelogKeys.startMs(key));
        }

        @Override
        void scan(@Nullable Bytes onlyKey, long fromMs, long toMs, BiConsumer<byte[], byte[]> receiver) {
            Map<Bytes, Integer> counts = new HashMap<>();
            BiFunction<Bytes, Long, byte[]> numbered = (key, startMs) -> {
                byte[] first = ChangelogKeys.window(key, startMs, 0);
                return retainsDuplicates
                        ? ChangelogKeys.window(key, startMs, counts.merge(Bytes.wrap(first), 1, Integer::sum) - 1)
                        : first;
            };
            if (onlyKey != null) {
                try (WindowStoreIterator<byte[]> windows = store.fetch(onlyKey, fromMs, toMs)) {
                    windows.forEachRemaining(each -> receiver.accept(numbered.apply(onlyKey, each.key), each.value));
                }
                return;
            }
            try (KeyValueIterator<Windowed<Bytes>, byte[]> windows = store.fetchAll(fromMs, toMs)) {
                windows.forEachRemaining(each -> receiver.accept(
                        numbered.apply(each.key.key(), each.key.window().start()), each.value));
            }
        }
    }

    /** Accesses a session store. */
    static final class OfSessions extends SegmentedAccess {
        private final SessionStore<Bytes, byte[]> store;

        OfSessions(StoreShape shape, SessionStore<Bytes, byte[]> store) {
            super(shape);
            this.store = store;
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            Windowed<Bytes> session = ChangelogKeys.session(key);
            return store.fetchSession(
                    session.key(), session.window().start(), session.window().end());
        }

        @Override
        public void put(byte[] key, byte @Nullable [] value) {
            if (value == null) {
                store.remove(ChangelogKeys.session(key));
            } else {
                store.put(ChangelogKeys.session(key), value);
            }
        }

        @Override
        void scan(@Nullable Bytes onlyKey, long fromMs, long toMs, BiConsumer<byte[], byte[]> receiver) {
            try (KeyValueIterator<Windowed<Bytes>, byte[]> sessions = onlyKey == null
                    ? store.findSessions(null, null, fromMs, toMs)
                    : store.findSessions(onlyKey, fromMs, toMs)) {
                sessions.forEachRemaining(each -> receiver.accept(ChangelogKeys.session(each.key), each.value));
            }
        }
    }
}

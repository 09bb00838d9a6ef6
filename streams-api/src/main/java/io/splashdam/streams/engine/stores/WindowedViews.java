package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.RawSessionStore;
import io.splashdam.state.RawWindowStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.AggregationWithHeaders;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.SessionStoreWithHeaders;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.TimestampedWindowStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Stores of windows and sessions, in their own types: of one task, or of all parts from outside. */
public final class WindowedViews {
    private WindowedViews() {}

    /** Windows of all parts. {@code partOf} says which part has a key's bytes. */
    public static <K, V> ReadOnlyWindowStore<K, V> windows(WindowEntries<K, V> entries, ToIntFunction<byte[]> partOf) {
        return new Windows<>(entries, partOf);
    }

    /** Sessions of all parts. {@code partOf} says which part has a key's bytes. */
    public static <K, V> ReadOnlySessionStore<K, V> sessions(
            WindowEntries<K, V> entries, ToIntFunction<byte[]> partOf) {
        return new Sessions<>(entries, partOf);
    }

    static StateStore ofWindows(StoreAccess access, ValueForm form) {
        return switch (form) {
            case PLAIN -> new TaskWindows<>(access, form);
            case TIMESTAMPED -> new TaskTimestampedWindows(access);
            case HEADERS -> new TaskWindowsWithHeaders(access);
        };
    }

    static StateStore ofSessions(StoreAccess access, ValueForm form) {
        return form == ValueForm.HEADERS ? new TaskSessionsWithHeaders(access) : new TaskSessions<>(access, form);
    }

    // The application names the types that the topology gave the store.
    @SuppressWarnings("unchecked")
    private static <K, V> WindowEntries<K, V> entriesOf(StoreAccess access, ValueForm form, long windowSizeMs) {
        return new WindowEntries<>(
                1, access, (Codec<K>) access.keys(), (Codec<V>) access.values(form), windowSizeMs, true);
    }

    private static class Windows<K, V> implements ReadOnlyWindowStore<K, V> {
        final WindowEntries<K, V> entries;
        private final ToIntFunction<byte[]> partOf;

        Windows(WindowEntries<K, V> entries, ToIntFunction<byte[]> partOf) {
            this.entries = entries;
            this.partOf = partOf;
        }

        @Override
        public @Nullable V fetch(K key, long timeMs) {
            byte[] bytes = entries.bytes(key);
            return entries.value(partOf.applyAsInt(bytes), store -> new RawWindowStore(store).fetch(bytes, timeMs));
        }

        @Override
        public WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo) {
            return fetch(key, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
        }

        public WindowStoreIterator<V> fetch(K key, long timeFromMs, long timeToMs) {
            return WindowEntries.byStart(
                    entries.entries(partOf.applyAsInt(entries.bytes(key)), key, key, timeFromMs, timeToMs));
        }

        @Override
        public WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo) {
            return WindowEntries.byStart(entries.entries(
                    partOf.applyAsInt(entries.bytes(key)),
                    key,
                    key,
                    timeFrom.toEpochMilli(),
                    timeTo.toEpochMilli(),
                    true));
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetch(
                @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo) {
            return entries.entries(-1, keyFrom, keyTo, timeFrom.toEpochMilli(), timeTo.toEpochMilli());
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFetch(
                @Nullable K keyFrom, @Nullable K keyTo, Instant timeFrom, Instant timeTo) {
            return entries.entries(-1, keyFrom, keyTo, timeFrom.toEpochMilli(), timeTo.toEpochMilli(), true);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo) {
            return backwardFetch(null, null, timeFrom, timeTo);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardAll() {
            return entries.entries(-1, null, null, 0, Long.MAX_VALUE, true);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo) {
            return fetch(null, null, timeFrom, timeTo);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> all() {
            return entries.entries(-1, null, null, 0, Long.MAX_VALUE);
        }
    }

    private static class TaskWindows<K, V> extends Windows<K, V> implements WindowStore<K, V>, TaskStore {
        private final StoreAccess access;
        private final ValueForm form;
        private final Codec<Object> valueSerde;
        private final ByteSink bytes = new ByteSink(64);
        private @Nullable RawWindowStore store;

        TaskWindows(StoreAccess access, ValueForm form) {
            super(entriesOf(access, form, access.windowSizeMs()), key -> 0);
            this.access = access;
            this.form = form;
            this.valueSerde = access.values(form);
        }

        private RawWindowStore forWriting() {
            if (store == null) {
                store = new RawWindowStore(access.forWriting());
            }
            return store;
        }

        @Override
        public StoreAccess access() {
            return access;
        }

        @Override
        public ReadOnlyWindowStore<K, V> readOnly(IsolationLevel isolationLevel) {
            return StoreViews.readOnly(access, form, isolationLevel);
        }

        @Override
        public WindowStoreIterator<V> backwardFetch(K key, long timeFromMs, long timeToMs) {
            return WindowEntries.byStart(entries.entries(0, key, key, timeFromMs, timeToMs, true));
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetch(
                @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
            return entries.entries(0, keyFrom, keyTo, timeFromMs, timeToMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFetch(
                @Nullable K keyFrom, @Nullable K keyTo, long timeFromMs, long timeToMs) {
            return entries.entries(0, keyFrom, keyTo, timeFromMs, timeToMs, true);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetchAll(long timeFromMs, long timeToMs) {
            return fetch(null, null, timeFromMs, timeToMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFromMs, long timeToMs) {
            return backwardFetch(null, null, timeFromMs, timeToMs);
        }

        @Override
        public void put(K key, @Nullable V value, long windowStartMs) {
            forWriting()
                    .put(
                            access.keyOfChange(key, valueSerde, value, bytes),
                            windowStartMs,
                            serialized(valueSerde, value, bytes));
        }
    }

    private static final class TaskTimestampedWindows extends TaskWindows<Object, ValueAndTimestamp<Object>>
            implements TimestampedWindowStore<Object, Object> {
        TaskTimestampedWindows(StoreAccess access) {
            super(access, ValueForm.TIMESTAMPED);
        }
    }

    private static final class TaskWindowsWithHeaders extends TaskWindows<Object, ValueTimestampHeaders<Object>>
            implements TimestampedWindowStoreWithHeaders<Object, Object> {
        TaskWindowsWithHeaders(StoreAccess access) {
            super(access, ValueForm.HEADERS);
        }
    }

    private static final class TaskSessionsWithHeaders extends TaskSessions<Object, AggregationWithHeaders<Object>>
            implements SessionStoreWithHeaders<Object, Object> {
        TaskSessionsWithHeaders(StoreAccess access) {
            super(access, ValueForm.HEADERS);
        }
    }

    private static byte @Nullable [] serialized(Codec<Object> serde, @Nullable Object value, ByteSink bytes) {
        if (value == null || FormCodec.isEmpty(serde, value)) {
            return null;
        }
        bytes.clear();
        serde.serialize(value, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private static class Sessions<K, V> implements ReadOnlySessionStore<K, V> {
        final WindowEntries<K, V> entries;
        private final ToIntFunction<byte[]> partOf;

        Sessions(WindowEntries<K, V> entries, ToIntFunction<byte[]> partOf) {
            this.entries = entries;
            this.partOf = partOf;
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetch(K key) {
            return findSessions(key, 0, Long.MAX_VALUE);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo) {
            return entries.entries(-1, keyFrom, keyTo, 0, Long.MAX_VALUE);
        }

        @Override
        public @Nullable V fetchSession(K key, long sessionStartMs, long sessionEndMs) {
            byte[] bytes = entries.bytes(key);
            return entries.value(
                    partOf.applyAsInt(bytes),
                    store -> new RawSessionStore(store).fetchSession(bytes, sessionStartMs, sessionEndMs));
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs) {
            return entries.entries(partOf.applyAsInt(entries.bytes(key)), key, key, earliestEndMs, latestStartMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> findSessions(
                @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
            return entries.entries(-1, keyFrom, keyTo, earliestEndMs, latestStartMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs) {
            return entries.entries(partOf.applyAsInt(entries.bytes(key)), key, key, earliestEndMs, latestStartMs, true);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
                @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
            return entries.entries(-1, keyFrom, keyTo, earliestEndMs, latestStartMs, true);
        }
    }

    private static class TaskSessions<K, V> extends Sessions<K, V> implements SessionStore<K, V>, TaskStore {
        private final StoreAccess access;
        private final ValueForm form;
        private final Codec<Object> valueSerde;
        private final ByteSink bytes = new ByteSink(64);
        private @Nullable RawSessionStore store;

        TaskSessions(StoreAccess access, ValueForm form) {
            super(entriesOf(access, form, -1), key -> 0);
            this.access = access;
            this.form = form;
            this.valueSerde = access.values(form);
        }

        private RawSessionStore forWriting() {
            if (store == null) {
                store = new RawSessionStore(access.forWriting());
            }
            return store;
        }

        @Override
        public StoreAccess access() {
            return access;
        }

        @Override
        public ReadOnlySessionStore<K, V> readOnly(IsolationLevel isolationLevel) {
            return StoreViews.readOnly(access, form, isolationLevel);
        }

        @Override
        public void put(Windowed<K> session, @Nullable V value) {
            forWriting()
                    .put(
                            access.keyOfChange(session.key(), valueSerde, value, bytes),
                            session.window().start(),
                            session.window().end(),
                            serialized(valueSerde, value, bytes));
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> findSessions(long earliestSessionEndTime, long latestSessionEndTime) {
            return entries.sessionsByEnd(earliestSessionEndTime, latestSessionEndTime);
        }

        @Override
        public void remove(Windowed<K> session) {
            put(session, null);
        }
    }
}

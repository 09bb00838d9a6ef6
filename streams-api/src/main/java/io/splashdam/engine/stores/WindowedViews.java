package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.WindowStoreIterator;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToIntFunction;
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

    private static WindowEntries.Asked only(KeyValueStore store) {
        return new WindowEntries.Asked() {
            @Override
            public <R> R ask(int part, Function<KeyValueStore, R> question) {
                return question.apply(store);
            }
        };
    }

    static StateStore ofTask(KeyValueStore store, Codec<Object> keySerde, Codec<Object> valueSerde, long windowSizeMs) {
        return ofTask(store, keySerde, valueSerde, windowSizeMs, false);
    }

    /** @param isPrefixKept true: the serde reads what lies before the value, too */
    static StateStore ofTask(
            KeyValueStore store,
            Codec<Object> keySerde,
            Codec<Object> valueSerde,
            long windowSizeMs,
            boolean isPrefixKept) {
        return switch (store.spec().shape().kind()) {
            case WINDOW ->
                new TaskWindows<>(
                        store,
                        valueSerde,
                        new WindowEntries<>(1, only(store), keySerde, valueSerde, windowSizeMs, isPrefixKept));
            case SESSION ->
                new TaskSessions<>(
                        store, valueSerde, new WindowEntries<>(1, only(store), keySerde, valueSerde, -1, isPrefixKept));
            case KEY_VALUE, VERSIONED ->
                throw new IllegalArgumentException("Expected windows or sessions in " + store.name());
        };
    }

    static TimestampedWindowStore<Object, Object> ofTimestampedTask(
            KeyValueStore store, Codec<Object> keySerde, Codec<ValueAndTimestamp<Object>> stored, long windowSizeMs) {
        return new TaskTimestampedWindows(
                store, stored, new WindowEntries<>(1, only(store), keySerde, stored, windowSizeMs, true));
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
            return entries.value(
                    partOf.applyAsInt(bytes), store -> new io.splashdam.state.WindowStore(store).fetch(bytes, timeMs));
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
        private final io.splashdam.state.WindowStore store;
        private final Codec<V> valueSerde;
        private final ByteSink bytes = new ByteSink(64);

        TaskWindows(KeyValueStore store, Codec<V> valueSerde, WindowEntries<K, V> entries) {
            super(entries, key -> 0);
            this.store = new io.splashdam.state.WindowStore(store);
            this.valueSerde = valueSerde;
        }

        @Override
        public KeyValueStore viewed() {
            return store.entries();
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
            store.put(entries.bytes(key), windowStartMs, value == null ? null : serialized(valueSerde, value, bytes));
        }
    }

    private static final class TaskTimestampedWindows extends TaskWindows<Object, ValueAndTimestamp<Object>>
            implements TimestampedWindowStore<Object, Object> {
        TaskTimestampedWindows(
                KeyValueStore store,
                Codec<ValueAndTimestamp<Object>> stored,
                WindowEntries<Object, ValueAndTimestamp<Object>> entries) {
            super(store, stored, entries);
        }
    }

    private static <V> byte[] serialized(Codec<V> serde, V value, ByteSink bytes) {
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
                    store -> new io.splashdam.state.SessionStore(store)
                            .fetchSession(bytes, sessionStartMs, sessionEndMs));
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

    private static final class TaskSessions<K, V> extends Sessions<K, V> implements SessionStore<K, V>, TaskStore {
        private final io.splashdam.state.SessionStore store;
        private final Codec<V> valueSerde;
        private final ByteSink bytes = new ByteSink(64);

        TaskSessions(KeyValueStore store, Codec<V> valueSerde, WindowEntries<K, V> entries) {
            super(entries, key -> 0);
            this.store = new io.splashdam.state.SessionStore(store);
            this.valueSerde = valueSerde;
        }

        @Override
        public KeyValueStore viewed() {
            return store.entries();
        }

        @Override
        public void put(Windowed<K> session, @Nullable V value) {
            store.put(
                    entries.bytes(session.key()),
                    session.window().start(),
                    session.window().end(),
                    value == null ? null : serialized(valueSerde, value, bytes));
        }

        @Override
        public void remove(Windowed<K> session) {
            put(session, null);
        }
    }
}

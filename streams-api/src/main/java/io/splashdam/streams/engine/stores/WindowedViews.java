package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.AggregationWithHeaders;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.SessionStoreWithHeaders;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.TimestampedWindowStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.util.Arrays;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Holds the typed views of one partition of a window or session store. */
final class WindowedViews {
    private WindowedViews() {}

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

    private static class TaskWindows<K, V> implements WindowRanges<K, V>, TaskStore {
        private final WindowEntries<K, V> entries;
        private final StoreAccess access;
        private final ValueForm form;
        private final Codec<Object> valueSerde;
        private final ByteSink bytes = new ByteSink(64);
        private @Nullable RawWindowStore store;

        TaskWindows(StoreAccess access, ValueForm form) {
            this.entries = new WindowEntries<>(access, form);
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
        public @Nullable V fetch(K key, long timeMs) {
            return entries.window(key, timeMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> find(
                @Nullable K keyFrom, @Nullable K keyTo, long fromMs, long toMs, boolean isBackward) {
            return entries.find(keyFrom, keyTo, fromMs, toMs, isBackward);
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

    private static class TaskSessions<K, V> implements SessionRanges<K, V>, TaskStore {
        private final WindowEntries<K, V> entries;
        private final StoreAccess access;
        private final ValueForm form;
        private final Codec<Object> valueSerde;
        private final ByteSink bytes = new ByteSink(64);
        private @Nullable RawSessionStore store;

        TaskSessions(StoreAccess access, ValueForm form) {
            this.entries = new WindowEntries<>(access, form);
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
        public @Nullable V fetchSession(K key, long sessionStartMs, long sessionEndMs) {
            return entries.session(key, sessionStartMs, sessionEndMs);
        }

        @Override
        public KeyValueIterator<Windowed<K>, V> find(
                @Nullable K keyFrom, @Nullable K keyTo, long fromMs, long toMs, boolean isBackward) {
            return entries.find(keyFrom, keyTo, fromMs, toMs, isBackward);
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
    }
}

package io.splashdam.streams.engine.stores;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.SessionStore;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements the range queries of a session store by key with one method. */
interface SessionRanges<K, V> extends SessionStore<K, V> {
    /** Returns the sessions of some keys that overlap an interval. All bounds are inclusive; null removes a bound. */
    KeyValueIterator<Windowed<K>, V> find(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs, boolean isBackward);

    @Override
    default KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return findSessions(key, 0, Long.MAX_VALUE);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo) {
        return findSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs) {
        return find(Objects.requireNonNull(key, "key cannot be null"), key, earliestEndMs, latestStartMs, false);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
        return find(keyFrom, keyTo, earliestEndMs, latestStartMs, false);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs) {
        return find(Objects.requireNonNull(key, "key cannot be null"), key, earliestEndMs, latestStartMs, true);
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
        return find(keyFrom, keyTo, earliestEndMs, latestStartMs, true);
    }

    @Override
    default void remove(Windowed<K> session) {
        put(session, null);
    }
}

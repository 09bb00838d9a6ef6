package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import java.time.Instant;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Reads a session store. Sessions older than its retention are not found. Numbers are milliseconds since 1970. Ranges
 * of keys include both ends, and null means no bound. The view of a running application may be used by any thread, and
 * that of a processor only by its task's thread.
 *
 * <p>The stores of this library implement all methods. In other stores, those with a default may throw an {@link
 * UnsupportedOperationException}.
 */
public interface ReadOnlySessionStore<K, V> {
    /** Returns the sessions of a key in the order of their ends and starts. */
    KeyValueIterator<Windowed<K>, V> fetch(K key);

    /** Returns the sessions of a range of keys. Older segments come first. */
    KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo);

    /** Returns the value of the session with exactly this start and end, or null. */
    default @Nullable V fetchSession(K key, long sessionStartMs, long sessionEndMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement fetchSession");
    }

    /** Returns the sessions of a key that end at the first time or later, and start at the second time or earlier. */
    default KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement findSessions");
    }

    /** Returns the sessions of a range of keys that overlap an interval. */
    default KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement findSessions");
    }

    /** Returns the sessions of a key, the latest first. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return backwardFindSessions(key, 0, Long.MAX_VALUE);
    }

    /** Returns the sessions of a range of keys in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(@Nullable K keyFrom, @Nullable K keyTo) {
        return backwardFindSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    /** Returns the sessions of a key that overlap an interval, the latest first. */
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFindSessions");
    }

    /** Returns the sessions of a range of keys that overlap an interval, in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement backwardFindSessions");
    }

    /** Returns the value of the session with exactly this start and end, or null. */
    default @Nullable V fetchSession(K key, Instant sessionStart, Instant sessionEnd) {
        return fetchSession(key, sessionStart.toEpochMilli(), sessionEnd.toEpochMilli());
    }

    /** Returns the sessions of a key that end at the first time or later, and start at the second time or earlier. */
    default KeyValueIterator<Windowed<K>, V> findSessions(K key, Instant earliestEnd, Instant latestStart) {
        return findSessions(key, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    /** Returns the sessions of a range of keys that overlap an interval. */
    default KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K keyFrom, @Nullable K keyTo, Instant earliestEnd, Instant latestStart) {
        return findSessions(keyFrom, keyTo, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    /** Returns the sessions of a key that overlap an interval, the latest first. */
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(key, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    /** Returns the sessions of a range of keys that overlap an interval, in descending order. */
    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K keyFrom, @Nullable K keyTo, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(keyFrom, keyTo, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    /**
     * Returns a view that reads with an isolation level. The default is this object, which suits a store that does not
     * distinguish committed from uncommitted changes.
     */
    default ReadOnlySessionStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}

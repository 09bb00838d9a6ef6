package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Values by key and session, asked from outside: {@code app.sessionStore("visits").fetch("user")}. What ended before the store's
 * retention is not found. Times are milliseconds since 1970.
 */
public interface ReadOnlySessionStore<K, V> {
    /** A key's sessions, by end and start. */
    KeyValueIterator<Windowed<K>, V> fetch(K key);

    /** The sessions of keys between two, both included; null leaves a side open. Older segments of time first. */
    KeyValueIterator<Windowed<K>, V> fetch(@Nullable K keyFrom, @Nullable K keyTo);

    /** The value of exactly this session, or null. */
    @Nullable
    V fetchSession(K key, long sessionStartMs, long sessionEndMs);

    /** A key's sessions that end at {@code earliestEndMs} or later and start at {@code latestStartMs} or earlier. */
    KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs);

    /** The same of keys between two, both included; null leaves a side open. */
    KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs);

    /** As {@link #fetch(Object)}, the latest first. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return backwardFindSessions(key, 0, Long.MAX_VALUE);
    }

    /** As {@link #fetch(Object, Object)}, from the last to the first. */
    default KeyValueIterator<Windowed<K>, V> backwardFetch(@Nullable K keyFrom, @Nullable K keyTo) {
        return backwardFindSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    /** As {@link #findSessions(Object, long, long)}, the latest first. */
    KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs);

    /** As {@link #findSessions(Object, Object, long, long)}, from the last to the first. */
    KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K keyFrom, @Nullable K keyTo, long earliestEndMs, long latestStartMs);

    default @Nullable V fetchSession(K key, Instant sessionStart, Instant sessionEnd) {
        return fetchSession(key, sessionStart.toEpochMilli(), sessionEnd.toEpochMilli());
    }

    default KeyValueIterator<Windowed<K>, V> findSessions(K key, Instant earliestEnd, Instant latestStart) {
        return findSessions(key, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    default KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K keyFrom, @Nullable K keyTo, Instant earliestEnd, Instant latestStart) {
        return findSessions(keyFrom, keyTo, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(key, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }

    default KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K keyFrom, @Nullable K keyTo, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(keyFrom, keyTo, earliestEnd.toEpochMilli(), latestStart.toEpochMilli());
    }
}

package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;

/**
 * Stores values by key and session. Must be used by the task's thread only. Changes are committed together with the
 * outputs.
 */
public interface SessionStore<K, V> extends StateStore, ReadOnlySessionStore<K, V> {
    /** Sets the value of a session. Null removes it. */
    void put(Windowed<K> session, @Nullable V value);

    /** Removes a session. */
    void remove(Windowed<K> session);

    /**
     * Returns the sessions of all keys that end between two times, in the order of their ends. The times are inclusive
     * and in milliseconds since 1970. The built-in stores support this; by default it is not supported.
     */
    default KeyValueIterator<Windowed<K>, V> findSessions(long earliestSessionEndTime, long latestSessionEndTime) {
        throw new UnsupportedOperationException(
                getClass().getName() + " cannot find sessions by their end; override findSessions(long, long)");
    }
}

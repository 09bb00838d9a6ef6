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
}

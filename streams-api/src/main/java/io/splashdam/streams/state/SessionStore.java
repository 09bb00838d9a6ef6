package io.splashdam.streams.state;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;

/** Values by key and session, for processors. Owned by the task's thread; what is written is committed with the outputs. */
public interface SessionStore<K, V> extends StateStore, ReadOnlySessionStore<K, V> {
    /** @param value null removes the session */
    void put(Windowed<K> session, @Nullable V value);

    void remove(Windowed<K> session);
}

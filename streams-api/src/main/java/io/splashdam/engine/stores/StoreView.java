package io.splashdam.engine.stores;

import io.splashdam.streams.state.QueryableStoreType;

/** Implements {@link QueryableStoreType}. */
public record StoreView<T>(Kind kind) implements QueryableStoreType<T> {

    /** The interfaces through which a store can be queried. */
    public enum Kind {
        KEY_VALUE,
        TIMESTAMPED_KEY_VALUE,
        WINDOW,
        TIMESTAMPED_WINDOW,
        SESSION
    }
}

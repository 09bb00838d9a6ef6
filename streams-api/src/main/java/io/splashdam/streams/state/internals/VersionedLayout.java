package io.splashdam.streams.state.internals;

import io.splashdam.state.StoreShape;

/** Implemented by the suppliers of the built-in versioned stores, which are the only ones that a table can use. */
public interface VersionedLayout {
    /** Returns the layout of the store's keys. */
    StoreShape shape();
}

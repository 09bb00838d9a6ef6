package io.splashdam.streams.state;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.internals.StateStoreProvider;

/**
 * Specifies the interface through which a store is queried. {@link QueryableStoreTypes} has those of the built-in
 * stores.
 */
public interface QueryableStoreType<T> {
    /** Returns true if the store can be queried through this type. */
    boolean accepts(StateStore stateStore);

    /**
     * Returns a view of all partitions that the provider finds. Any thread may call it while the tasks write to their
     * stores.
     */
    T create(StateStoreProvider storeProvider, String storeName);
}

package io.splashdam.streams.state;

import io.splashdam.streams.processor.StateStore;

/** Names a store and describes its type. Only the suppliers that {@link Stores} creates are supported. Immutable. */
public interface StoreSupplier<T extends StateStore> {

    /** Returns the name of the store. */
    String name();
}

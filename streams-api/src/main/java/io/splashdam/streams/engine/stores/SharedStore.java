package io.splashdam.streams.engine.stores;

import io.splashdam.state.store.RawStore;
import java.util.function.Function;

/** Lets any thread read a store that another thread changes. Thread-safe. */
@FunctionalInterface
public interface SharedStore {
    /** Runs a query like {@link RawStore#read}. */
    <R> R read(Function<RawStore, R> query);

    /** Returns true if the default partitioner assigns a serialized key to this partition of the store. */
    default boolean isDefaultPartitionOf(byte[] key) {
        return false;
    }
}

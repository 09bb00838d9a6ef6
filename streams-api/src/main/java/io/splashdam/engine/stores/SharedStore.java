package io.splashdam.engine.stores;

import io.splashdam.state.KeyValueStore;
import java.util.function.Function;

/** A store that every task of the application may ask, while another thread keeps it up to date. Any thread. */
@FunctionalInterface
public interface SharedStore {
    /** Asks the store while nothing changes it; bytes of its arena must be copied before {@code question} returns. */
    <R> R read(Function<KeyValueStore, R> question);

    /** Runs a query like {@link #read} that sees only committed entries; see {@link KeyValueStore#readCommitted}. */
    default <R> R readCommitted(Function<KeyValueStore, R> query) {
        return read(store -> store.readCommitted(query));
    }

    /** Returns true if the default partitioner assigns a serialized key to this partition of the store. */
    default boolean isDefaultPartitionOf(byte[] key) {
        return false;
    }
}

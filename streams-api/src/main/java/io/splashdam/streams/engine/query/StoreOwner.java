package io.splashdam.streams.engine.query;

import io.splashdam.state.store.RawStore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs queries on the partitions of a store, on the caller's thread. Thread-safe. */
public interface StoreOwner {
    int partitions();

    /** Returns false if a partition belongs to another instance. */
    default boolean has(int partition) {
        return partition < partitions();
    }

    /** Returns the {@code host:port} of the other instance that has a partition, or null if it is unknown. */
    default @Nullable String server(int partition) {
        return null;
    }

    /** Runs a query like {@link RawStore#read}. */
    <R> R ask(int partition, Function<RawStore, R> question);
}

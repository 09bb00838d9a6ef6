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

    /** Returns true if another instance runs all tasks. */
    default boolean isStandby() {
        return false;
    }

    /** Returns the {@code host:port} of the other instance that has a partition. It is empty if there is no address, and null if no instance is known. */
    default @Nullable String server(int partition) {
        return null;
    }

    /** Runs a query like {@link RawStore#read}. */
    <R> R ask(int partition, Function<RawStore, R> question);
}

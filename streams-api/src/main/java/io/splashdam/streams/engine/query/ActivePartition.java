package io.splashdam.streams.engine.query;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.errors.StateStoreMigratedException;
import io.splashdam.streams.errors.StateStoreNotAvailableException;
import java.util.function.Function;

/**
 * Reads a store of a running task on the caller's thread, until the task is closed (docs/internals/design/stores.md).
 * Thread-safe.
 */
record ActivePartition(StreamThread thread, RawStore store, int partition, int partitions) implements SharedStore {
    @Override
    public <R> R read(Function<RawStore, R> query) {
        return store.read(query, this::closed);
    }

    private RuntimeException closed() {
        String message = "Partition " + partition + " of store " + store.name() + " is no longer on " + thread.name()
                + "; look up which instance has it now";
        return thread.hasEnded()
                ? new StateStoreNotAvailableException(message)
                : new StateStoreMigratedException(message);
    }

    @Override
    public boolean isDefaultPartitionOf(byte[] key) {
        return PartitionHash.partition(key, 0, key.length, partitions) == partition;
    }
}

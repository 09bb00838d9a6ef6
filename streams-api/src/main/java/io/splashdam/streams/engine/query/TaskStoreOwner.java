package io.splashdam.streams.engine.query;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.processor.TaskId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of a store among the running tasks of this instance. Thread-safe. */
record TaskStoreOwner(AppThreads app, String ownServer, String store, int subTopology, int partitions)
        implements StoreOwner {
    @Override
    public boolean has(int partition) {
        app.threads().forEach(StreamThread::awaitReplanning);
        return !app.isInGroup()
                || app.threads().stream().anyMatch(thread -> thread.runs(new TaskId(subTopology, partition)));
    }

    @Override
    public boolean isStandby() {
        return app.activeServer() != null;
    }

    @Override
    public @Nullable String server(int partition) {
        String other = isStandby() ? app.activeServer() : app.otherServer(new TaskId(subTopology, partition));
        // Instances without addresses cannot be told apart.
        return other == null && ownServer.isEmpty() ? "" : other;
    }

    @Override
    public <R> R ask(int partition, Function<RawStore, R> query) {
        app.threads().forEach(StreamThread::awaitReplanning);
        for (StreamThread thread : app.threads()) {
            RawStore found = thread.store(store, partition);
            if (found != null && found.isOpen()) {
                return new ActivePartition(thread, found, partition, partitions).read(query);
            }
        }
        throw new InvalidStateStoreException("Partition " + partition + " of store " + store
                + " is not active on this node: it is being restored, or belongs to another instance;"
                + " repeat the query, or query that instance");
    }
}

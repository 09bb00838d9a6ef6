package io.splashdam.broker.replication;

import java.util.function.Consumer;

/** Sends changes of the in-sync replicas to the controller. Thread-safe. */
public interface IsrChannel {
    /**
     * Sends a proposal without blocking. Proposals of several partitions may be combined in one request.
     *
     * @param callback is called once, on any thread, but not within this call or while the channel holds a lock
     */
    void alterPartition(IsrChange change, Consumer<IsrChange.Result> callback);
}

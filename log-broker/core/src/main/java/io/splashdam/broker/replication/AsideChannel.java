package io.splashdam.broker.replication;

import io.splashdam.broker.log.TopicIdPartition;
import java.util.List;

/** Tells the controller which replicas of this broker it must not elect. Thread-safe. */
public interface AsideChannel {
    /** The number of replicas that fit into a request. */
    int MAX_REPLICAS = 2_000;

    /**
     * Sends a request without blocking. Only the metadata shows whether it has succeeded.
     *
     * @param isAside true also removes the replicas from the in-sync replicas; false makes them electable again
     * @param whenDone is run once, on any thread, but not within this call
     */
    void setAside(List<TopicIdPartition> replicas, boolean isAside, Runnable whenDone);
}

package io.splashdam.broker.coordinator;

/**
 * Identifies the time between the loading and the unloading of a shard. Work that a shard has started elsewhere must not
 * continue, or report to another instance of the shard, after its term has ended. Thread-safe.
 */
public final class ShardTerm {
    private final int coordinatorEpoch;
    private volatile boolean isActive = true;

    /** Creates an active term. */
    public ShardTerm(int coordinatorEpoch) {
        this.coordinatorEpoch = coordinatorEpoch;
    }

    /** Returns the leader epoch in which this broker was elected for the shard's partition. */
    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** Returns whether the shard is still loaded. */
    public boolean isActive() {
        return isActive;
    }

    void end() {
        isActive = false;
    }
}

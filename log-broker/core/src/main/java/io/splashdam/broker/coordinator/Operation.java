package io.splashdam.broker.coordinator;

/** Represents a request that is handled by a shard, usually a reference to one of the shard's methods. */
@FunctionalInterface
public interface Operation<S extends CoordinatorShard, R> {
    /** Handles the request on the coordinator's thread. The response belongs to {@code pendingRequest}. */
    Decision decide(S coordinatorShard, PendingRequest<R> pendingRequest, ClockReading now);

    /** Returns a decision that is applied before {@link #decide} is called. */
    default Decision prepare(S coordinatorShard, ClockReading now) {
        return Decision.EMPTY;
    }
}

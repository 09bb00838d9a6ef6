package io.splashdam.broker.coordinator;

import io.splashdam.broker.limit.Owner;

/**
 * Defines the state machine of a coordinator for one partition of its internal topic. Pure: it uses no clock, file,
 * thread or logger.
 *
 * <p>Requests are methods of the concrete shard that take a {@link PendingRequest} and a {@link ClockReading} and
 * return a {@link Decision}. They may change state that is not persistent, such as waiting requests and deadlines.
 * Persistent state changes only in {@link #replay}. All methods are called by the thread that calls {@link
 * CoordinatorRuntime#doWork}.
 */
public interface CoordinatorShard {
    /**
     * Applies one record to the state. Called for records that were just decided and for records that are read from the
     * log.
     */
    void replay(CoordinatorRecord record, ClockReading now);

    /** Applies one record of a transaction. It takes effect only if the producer's transaction commits. */
    default void replayPending(CoordinatorRecord record, long producerId, short epoch, ClockReading now) {
        throw new IllegalStateException(
                "Expected no transactions in this topic, but producer " + producerId + " has one");
    }

    /** Ends a producer's transaction in this partition. Does nothing if the producer has no open transaction. */
    default void replayEndMarker(long producerId, short epoch, boolean isCommit, ClockReading now) {}

    /** Returns the owner that is stored with a record. Called after the record was decided and replayed. */
    default Owner ownerOf(CoordinatorRecord record) {
        return Owner.NONE;
    }

    /**
     * Called when the shard is unloaded and receives no more calls. Another instance may be loaded for the same
     * partition.
     */
    default void onUnloaded() {}

    /** Called after the whole log was replayed. Requests and timers follow only after this call. */
    Decision onLoaded(ClockReading now);

    /**
     * Returns the monotonic time at which {@link #onTime} must be called next, or {@link Long#MAX_VALUE} if no timer is
     * set.
     */
    long nextDeadlineMs();

    /**
     * Handles expired timers. May leave some of them for the next call; then {@link #nextDeadlineMs} is still not later
     * than {@code now}.
     */
    Decision onTime(ClockReading now);
}

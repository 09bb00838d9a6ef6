package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.task.MisplacedKey;
import org.jspecify.annotations.Nullable;

/** Receives the state changes of a stream thread or of the global thread. All methods are called by that thread. */
public interface ThreadListener {
    /** Called when all stores have been restored and records are being processed. */
    void running();

    /** Called when the thread was running and has to restore the stores of newly assigned tasks. */
    default void rebalancing() {}

    /** Returns false, after a short wait, if records could overtake those of partitions that the plan lacks. */
    default boolean knowsAllPartitions() {
        return true;
    }

    /**
     * Called before the thread continues after a long pause or stall, in which its inputs may have lost records. Returns true if
     * it needs a new engine.
     */
    default boolean checkAfterPause() {
        return false;
    }

    /** Called when a source has read a key of another task. The next engine must have a plan that accepts the record. */
    default void onMisplaced(MisplacedKey found) {
        throw found;
    }

    /** Returns true if the work is started again for as long as the cluster does not respond. */
    default boolean waitsForCluster() {
        return false;
    }

    /**
     * Called when the thread has failed. Returns true if a supervisor has accepted the failure. The thread then starts again
     * from its last commit, but processes nothing while it {@linkplain #isHeld is held}.
     *
     * @param record the record that can be skipped, or null
     */
    default boolean isSupervised(Throwable failure, @Nullable FailedRecord record) {
        return false;
    }

    /** Returns true while a supervisor pauses the threads after a failure. */
    default boolean isHeld() {
        return false;
    }

    /** Called when the thread has failed without a supervisor. Returns true if processing is to continue with a new engine. */
    default boolean shouldReplace(Throwable failure) {
        return false;
    }

    /** Called when the thread has ended. {@code failure} is null if it was closed normally. */
    void ended(@Nullable Throwable failure);
}

package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.plan.StartFailure;

/**
 * Manages the work of a stream thread: its engine, its source, and the way in which it gets its tasks. After a failed
 * commit it is replaced by a new one. Owned by the stream thread.
 */
public interface ThreadTasks {
    /** Returns the engine that runs the tasks. */
    TaskEngine engine();

    /** Returns the source of the tasks' records. */
    RecordSource source();

    /** Starts the work. Called once for each engine. */
    void start();

    /** Starts tasks that have been restored. Returns true if all assigned tasks are running. */
    default boolean startReadyTasks() {
        return true;
    }

    /** Returns false while the group would reject a commit, so that the commit has to wait. */
    default boolean canCommit() {
        return true;
    }

    /**
     * Returns true if the source topics have changed, so that the work has to be replaced after a commit.
     *
     * @throws StartFailure if the topology cannot run on the present topics
     */
    default boolean isOutdated() {
        return false;
    }

    /** Returns true if the engine must not be used any more, and {@link #replaceEngine} has to be called. All its work is committed. */
    default boolean needsOtherEngine() {
        return false;
    }

    /** Closes the engine, and creates another one for the same source. {@link #start} is called again afterwards. */
    default void replaceEngine() {}

    /** Returns true while another instance runs the tasks, so that there is nothing to read. */
    default boolean isStandby() {
        return false;
    }

    /** Returns true if the work is started again for as long as the cluster does not respond. */
    default boolean waitsForCluster() {
        return false;
    }

    /** Called when the work has failed and is about to be replaced. */
    default void onFailure() {}

    /** Leaves the group, so that other members get the tasks at once. */
    default void leave() {}

    /** Keeps the tasks reserved for a restart of this instance. Called instead of {@link #leave}. */
    default void remain() {}

    /** Requests all members of the group to stop, and waits for a limited time until the group knows it. */
    default void requestShutdown() {}

    /** Releases the remaining resources. Called after the engine and the source have been closed. */
    default void close() {}
}

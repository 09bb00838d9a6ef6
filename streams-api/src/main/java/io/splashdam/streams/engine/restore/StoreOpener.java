package io.splashdam.streams.engine.restore;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.processor.TaskId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Opens the backends of a task's stores, and is notified of their restoration. Called by the thread that uses the
 * stores.
 */
@FunctionalInterface
public interface StoreOpener {
    /** Opens the backend that contains the persistent built-in stores of a task. */
    StateBackend open(TaskId task, List<StoreSpec> stores);

    /** Returns true if several other threads may call {@link #open} at the same time, because it calls no code of the application. */
    default boolean allowsOtherThreads() {
        return false;
    }

    /** Returns the backends of the in-memory stores. By default, none outlives its task. */
    default HeapStores heap() {
        return new HeapStores();
    }

    /** Returns the directory of a task, which need not exist. */
    default Path directory(TaskId task) {
        throw new UnsupportedOperationException("Task " + task + " has no state directory");
    }

    /** Returns true if stores are on the heap unless the topology specifies their type. */
    default boolean isInMemoryByDefault() {
        return false;
    }

    /** Returns true if the stores start empty and are never reopened, as in the test driver. */
    default boolean isTemporary() {
        return false;
    }

    /** Called when the restoration of a store begins. The returned object is notified of its progress. */
    default RestoreProgress onRestoreStart(TaskId task, String store) {
        return RestoreProgress.NONE;
    }

    /** Called when a store has been restored from its changelog. */
    default void onRestored(TaskId task, String store, ChangelogRestore.Outcome outcome) {}

    /** Called when the restoration of a store ends early, after this number of records. */
    default void onRestoreSuspended(TaskId task, String store, long records) {}

    /** Called before the store of a standby task is updated. The returned object is notified of the progress. */
    default RestoreProgress onStandbyUpdate(TaskId task, String store) {
        return RestoreProgress.NONE;
    }

    /** Called when the store of a standby task has applied the latest changes of its changelog. */
    default void onStandbyUpdated(TaskId task, String store, ChangelogRestore.Outcome outcome) {}

    /**
     * Called when the stores on the disk have reached a position, which is a sum of changelog offsets. The group uses
     * it to assign tasks to processes that have most of their state.
     */
    default void onPositionStored(TaskId task, long position) {}

    /** Returns the application's settings for changelog topics, by their Kafka names. */
    default Map<String, String> changelogSettings() {
        return Map.of();
    }

    /** Returns the registry through which queries find stores that no task uses yet. By default, nothing finds them. */
    default FollowedStores followed() {
        return new FollowedStores();
    }

    /** Locks a task for one thread of this process. Returns false while another thread has it. */
    default boolean tryLock(TaskId task) {
        return true;
    }

    /** Releases the lock of a task. */
    default void release(TaskId task) {}

    /** Returns the global store with this name, or null if there is none. */
    default @Nullable SharedStore shared(String store) {
        return null;
    }

    /**
     * Waits until the global stores contain everything that was in their topics when the application started. Also
     * returns if this can no longer happen.
     */
    default void awaitGlobalStores() {}

    /** Returns the steps that fill new stores after the restoration. */
    default Fills fills() {
        return Fills.NONE;
    }
}

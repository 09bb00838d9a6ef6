package io.splashdam.streams.engine.runtime;

import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Makes the committed changes of an engine's stores durable, so that they do not have to be replayed after a crash.
 *
 * <p>Owned by the thread of the engine, except for the methods that say otherwise.
 */
final class StoreFlush {
    private final StoreOpener stores;
    private volatile long unflushedChanges;

    /** The changelog positions of the stores when they were last written to their backends. */
    private volatile Map<TaskId, Long> writtenPositions = Map.of();

    /** The tasks that an unfinished {@link #write} has written, with their positions. */
    private final Map<Task, Long> written = new HashMap<>();

    StoreFlush(StoreOpener stores) {
        this.stores = stores;
    }

    /** Called when changes have been committed to changelogs, or replayed from them. */
    // Only the owner writes the field, so the increment need not be atomic.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void onChanged(long changes) {
        unflushedChanges += changes;
    }

    /**
     * Returns the number of changes that would have to be replayed from changelogs after a crash. May be called by any
     * thread.
     */
    long unflushedChanges() {
        return unflushedChanges;
    }

    /**
     * Writes the changes that the stores hold on the heap to their backends. All of them must be committed.
     *
     * @param stepBytes no further task is written after this much
     * @return false if tasks remain, with which the next call continues
     */
    boolean write(List<Task> tasks, long stepBytes, long nowMs) {
        written.keySet().retainAll(tasks);
        if (written.isEmpty()) {
            unflushedChanges = 0;
        }
        long bytes = 0;
        for (Task task : tasks) {
            StateStores opened = task.stores();
            if (opened != null && !written.containsKey(task)) {
                if (bytes >= stepBytes) {
                    return false;
                }
                bytes += opened.unwrittenBytes();
                opened.write(nowMs);
                written.put(task, TaskStores.position(opened));
            }
        }
        writtenPositions = written.keySet().stream().collect(Collectors.toMap(Task::id, written::get));
        written.clear();
        return true;
    }

    /**
     * Makes the changes of the last {@link #write} durable. May be called by any thread.
     *
     * @param running is read after the positions, so that no position is stored for a task that was not flushed
     */
    void flush(Supplier<RunningTasks> running) {
        Map<TaskId, Long> flushed = writtenPositions;
        for (Task task : running.get().tasks().values()) {
            StateStores opened = task.stores();
            if (opened != null) {
                opened.flush();
            }
        }
        flushed.forEach(stores::onPositionStored);
    }
}

package io.splashdam.streams.engine.runtime;

import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.processor.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds the tasks that an engine runs at one moment, which any thread may query. */
public record RunningTasks(Map<TaskId, Task> tasks) {
    static RunningTasks of(List<Task> tasks) {
        return new RunningTasks(tasks.stream().collect(Collectors.toUnmodifiableMap(Task::id, task -> task)));
    }

    /** Returns the ids of the running tasks. */
    public Set<TaskId> ids() {
        return tasks.keySet();
    }

    /** Returns the partitions of a store that these tasks have. */
    List<RawStore> store(String name) {
        return tasks.keySet().stream()
                .map(TaskId::partition)
                .distinct()
                .sorted()
                .map(partition -> store(name, partition))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Returns a partition of a store, or null if its task is not among these. Other threads must
     * then use {@link RawStore#read}.
     */
    @Nullable
    RawStore store(String name, int partition) {
        for (Task task : tasks.values()) {
            StateStores opened = task.stores();
            if (opened != null && task.id().partition() == partition) {
                for (RawStore store : opened.all()) {
                    if (store.name().equals(name)) {
                        return store;
                    }
                }
            }
        }
        return null;
    }

    /**
     * Returns the number of dropped records for each task since it was created, like Kafka Streams' metric {@code
     * dropped-records-total}.
     */
    Map<TaskId, Long> droppedCounts() {
        return tasks.values().stream().collect(Collectors.toMap(Task::id, Task::droppedCount));
    }
}

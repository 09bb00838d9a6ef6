package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.ParallelDatabases;
import io.splashdam.streams.engine.restore.RestoredTask;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tasks of a group of sub-topologies with restored stores, on the calling thread. Group members use a
 * {@link StateUpdater} instead.
 */
record GroupRestore(
        TaskPlan taskPlan,
        TaskStores taskStores,
        TaskRegistry registry,
        StoreFlush storeFlush,
        Supplier<Map<TopicPartition, Long>> committedOffsets) {
    /** Returns the tasks, upstream tasks first. The parameters are those of {@link TaskEngine#start(List, IntPredicate)}. */
    List<Task> build(List<SubTopology> group, IntPredicate isAssigned, long nowMs) {
        long statefulTasks = group.stream()
                .filter(subTopology -> !subTopology.stores().isEmpty())
                .mapToLong(subTopology -> partitions(subTopology, isAssigned).count())
                .sum();
        CacheSize cache = taskStores.cacheSize(statefulTasks);
        registry.addLocalPartitions(group);
        for (int i = group.size() - 1; i >= 0; i--) {
            SubTopology subTopology = group.get(i);
            taskStores.createChangelogs(subTopology);
            List<Integer> assigned = partitions(subTopology, isAssigned).boxed().toList();
            try (ParallelDatabases databases = taskStores.databases(subTopology, assigned)) {
                for (int partition : assigned) {
                    buildRestored(
                            subTopology, partition, taskStores.open(subTopology, partition, cache, databases), nowMs);
                }
            }
        }
        return built(group, isAssigned);
    }

    /** Builds all tasks of the plan from stores that have been restored. Returns them, upstream tasks first. */
    List<Task> build(Map<TaskId, RestoredTask> restored, long nowMs) {
        List<Task> upstreamFirst = new ArrayList<>();
        for (List<SubTopology> group : taskPlan.groups()) {
            registry.addLocalPartitions(group);
            for (SubTopology subTopology : group.reversed()) {
                partitions(subTopology, _ -> true).forEach(partition -> {
                    RestoredTask task = Objects.requireNonNull(restored.get(new TaskId(subTopology.id(), partition)));
                    registry.build(subTopology, partition, task.stores(), nowMs);
                });
            }
            upstreamFirst.addAll(built(group, _ -> true));
        }
        return upstreamFirst;
    }

    private List<Task> built(List<SubTopology> group, IntPredicate isAssigned) {
        return group.stream()
                .flatMap(subTopology -> partitions(subTopology, isAssigned)
                        .mapToObj(partition -> registry.task(new TaskId(subTopology.id(), partition))))
                .toList();
    }

    private IntStream partitions(SubTopology subTopology, IntPredicate isAssigned) {
        return IntStream.range(0, taskPlan.partitions().getOrDefault(subTopology.id(), 0))
                .filter(isAssigned);
    }

    private void buildRestored(SubTopology subTopology, int partition, @Nullable StateStores opened, long nowMs) {
        try {
            if (opened != null) {
                storeFlush.onChanged(
                        taskStores.restore(subTopology, partition, opened, nowMs, committedOffsets, () -> false));
            }
            registry.build(subTopology, partition, opened, nowMs);
        } catch (RuntimeException e) {
            if (opened != null && !registry.has(new TaskId(subTopology.id(), partition))) {
                opened.close();
            }
            throw e;
        }
    }
}

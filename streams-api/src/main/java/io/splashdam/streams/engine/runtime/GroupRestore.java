package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.ParallelDatabases;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
                .filter(part -> !part.stores().isEmpty())
                .mapToLong(part -> partitions(part, isAssigned).count())
                .sum();
        CacheSize cache = taskStores.cacheSize(statefulTasks);
        registry.addLocalPartitions(group);
        for (int i = group.size() - 1; i >= 0; i--) {
            SubTopology part = group.get(i);
            taskStores.createChangelogs(part);
            List<Integer> assigned = partitions(part, isAssigned).boxed().toList();
            try (ParallelDatabases databases = taskStores.databases(part, assigned)) {
                for (int partition : assigned) {
                    buildRestored(part, partition, taskStores.open(part, partition, cache, databases), nowMs);
                }
            }
        }
        List<Task> upstreamFirst = new ArrayList<>();
        for (SubTopology part : group) {
            partitions(part, isAssigned)
                    .forEach(partition -> upstreamFirst.add(registry.task(new TaskId(part.id(), partition))));
        }
        return upstreamFirst;
    }

    private IntStream partitions(SubTopology part, IntPredicate isAssigned) {
        return IntStream.range(0, taskPlan.partitions().getOrDefault(part.id(), 0))
                .filter(isAssigned);
    }

    private void buildRestored(SubTopology part, int partition, @Nullable StateStores opened, long nowMs) {
        try {
            if (opened != null) {
                storeFlush.onChanged(taskStores.restore(part, partition, opened, nowMs, committedOffsets, () -> false));
            }
            registry.build(part, partition, opened, nowMs);
        } catch (RuntimeException e) {
            if (opened != null && !registry.has(new TaskId(part.id(), partition))) {
                opened.close();
            }
            throw e;
        }
    }
}

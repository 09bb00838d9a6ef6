package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.WatermarkedSubTopologies;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Propagates watermarks through the tasks of an engine, upstream tasks first. The operators of a task receive a
 * watermark after the records before it. Downstream tasks receive it after the records that this task has forwarded.
 *
 * <pre>
 *   task 0_0 ─ watermark 7 ─┐   first the records, then the watermark
 *   task 0_1 ─ watermark 5 ─┴─► task 1_0: 5      a task receives the watermarks of all upstream tasks
 * </pre>
 *
 * <p>Owned by the engine's thread.
 */
final class WatermarkFlow {
    private final Set<Task> upstreamFirst = new LinkedHashSet<>();
    private final Map<TaskId, List<Task>> downstream = new HashMap<>();
    private final Set<Task> unsent = new HashSet<>();
    private final Runnable drainLocalPartitions;
    private final BiPredicate<Task, String> isReadToEnd;

    /**
     * @param upstreamFirst all tasks; a task sends no watermarks to earlier tasks in this list, to which only the
     *     responses of foreign-key joins flow back
     * @param isReadToEnd returns true if the task has no records left to read from its partition of a topic
     */
    WatermarkFlow(
            ProcessorTopology topology,
            List<Task> upstreamFirst,
            Exchange exchange,
            Runnable drainLocalPartitions,
            BiPredicate<Task, String> isReadToEnd) {
        this.drainLocalPartitions = drainLocalPartitions;
        this.isReadToEnd = isReadToEnd;
        Map<Integer, SubTopology> parts = new HashMap<>();
        topology.subTopologies().forEach(part -> parts.put(part.id(), part));
        for (Task task : upstreamFirst) {
            if (task.usesWatermarks()) {
                for (Task before : exchange == Exchange.LOCAL ? this.upstreamFirst : Set.<Task>of()) {
                    if (before.id().subtopology() != task.id().subtopology()
                            && WatermarkedSubTopologies.feeds(topology, part(parts, before), part(parts, task))) {
                        if (!task.watermarks().has(before.id().toString())) {
                            task.watermarks().addTask(before.id().toString());
                        }
                        downstream
                                .computeIfAbsent(before.id(), any -> new ArrayList<>())
                                .add(task);
                    }
                }
                this.upstreamFirst.add(task);
            }
        }
    }

    private static SubTopology part(Map<Integer, SubTopology> parts, Task task) {
        SubTopology found = parts.get(task.id().subtopology());
        if (found == null) {
            throw new IllegalStateException("Expected a sub-topology of task " + task.id() + ", but found none");
        }
        return found;
    }

    /**
     * Advances all watermarks as far as the records and the wall clock allow.
     *
     * @return true if records were forwarded
     * @throws io.splashdam.streams.engine.operator.OperatorFailure if the user's code throws an exception
     */
    boolean advance(long nowMs) {
        return advance(upstreamFirst, nowMs);
    }

    /** Does the same for some tasks, which are given upstream first. */
    boolean advance(Collection<Task> tasks, long nowMs) {
        boolean hasForwarded = false;
        for (Task task : tasks) {
            if (!upstreamFirst.contains(task) || !task.isIdle()) {
                // The watermark must not overtake records that are held during an asynchronous call.
                continue;
            }
            if (task.watermarks().combine(nowMs, topic -> isReadToEnd.test(task, topic))) {
                unsent.add(task);
            }
            if (task.advanceWatermark()) {
                hasForwarded = true;
                drainLocalPartitions.run();
            }
            if (!task.hasPassedWatermark() || !unsent.remove(task)) {
                continue;
            }
            for (Task next : downstream.getOrDefault(task.id(), List.of())) {
                next.watermarks()
                        .onTaskWatermark(
                                task.id().toString(),
                                task.watermarks().watermarkMs(),
                                task.watermarks().isIdle());
            }
        }
        return hasForwarded;
    }
}

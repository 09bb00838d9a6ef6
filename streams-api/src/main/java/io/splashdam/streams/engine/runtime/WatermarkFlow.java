package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.NodeWatermarks.Outgoing;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.topology.Upstream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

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
    private final Map<Task, List<Route>> upstreamFirst = new LinkedHashMap<>();
    private final Runnable drainLocalPartitions;
    private final BiPredicate<Task, String> isReadToEnd;

    /** The tasks with asynchronous calls, if records can flow back to a task that does not get their watermark. */
    private final List<Task> awaitedByAll;

    /** Leads from a task to the readers of a repartition topic in memory. */
    private static final class Route {
        final Task writer;
        final String topic;
        final String name;
        final List<Task> readers = new ArrayList<>();

        @Nullable
        Outgoing sent;

        Route(Task writer, String topic) {
            this.writer = writer;
            this.topic = topic;
            this.name = writer.id() + " " + topic;
        }

        void add(Task reader) {
            readers.add(reader);
            if (!reader.watermarks().has(name)) {
                reader.watermarks().addTask(name);
            }
        }

        void send() {
            Outgoing now = writer.outgoingWatermark(topic);
            if (!now.equals(sent)) {
                sent = now;
                readers.forEach(reader -> reader.watermarks().onTaskWatermark(name, now.timeMs(), now.isIdle()));
            }
        }
    }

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
        Set<String> returning =
                exchange == Exchange.LOCAL && upstreamFirst.stream().anyMatch(Task::usesWatermarks)
                        ? TaskPlan.watermarkRoutes(topology).returningTopics()
                        : Set.of();
        this.awaitedByAll = upstreamFirst.stream()
                .filter(task -> !returning.isEmpty() && task.hasDeferringOperators())
                .toList();
        Map<Integer, SubTopology> parts = new HashMap<>();
        topology.subTopologies().forEach(part -> parts.put(part.id(), part));
        for (Task task : upstreamFirst) {
            if (task.usesWatermarks()) {
                SubTopology part = part(parts, task);
                List<Route> routes = new ArrayList<>();
                if (exchange == Exchange.LOCAL) {
                    addReader(task, part);
                    part.sinks().stream()
                            .map(SinkNode::topic)
                            .filter(topology::isRepartition)
                            .forEach(topic -> routes.add(new Route(task, topic)));
                }
                this.upstreamFirst.put(task, routes);
            }
        }
        if (!returning.isEmpty()) {
            awaitReturning(new Upstream(topology), parts, returning);
        }
    }

    /** A task cannot wait for the writers of a topic that leads back to it, so it waits for the partitions before them. */
    private void awaitReturning(Upstream upstream, Map<Integer, SubTopology> parts, Set<String> returning) {
        for (Task reader : upstreamFirst.keySet()) {
            List<SourceNode> read = part(parts, reader).sources().stream()
                    .filter(source -> source.topics().stream().anyMatch(returning::contains))
                    .toList();
            List<TopologyNode> before = upstream.of(read)
                    .filter(node -> node instanceof SourceNode source && source.watermarks() != null)
                    .toList();
            upstreamFirst.keySet().stream()
                    .filter(other -> part(parts, other).sources().stream().anyMatch(before::contains))
                    .forEach(other -> reader.watermarks().awaitSourcesOf(other.watermarks()));
        }
    }

    private void addReader(Task task, SubTopology part) {
        List<String> read = part.sources().stream()
                .flatMap(source -> source.topics().stream())
                .toList();
        upstreamFirst.values().stream()
                .flatMap(List::stream)
                .filter(route -> route.writer.id().subtopology() != part.id() && read.contains(route.topic))
                .forEach(route -> route.add(task));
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
        return advance(upstreamFirst.keySet(), nowMs);
    }

    /** Does the same for some tasks, which are given upstream first. */
    boolean advance(Collection<Task> tasks, long nowMs) {
        boolean hasForwarded = false;
        for (Task task : tasks) {
            List<Route> routes = upstreamFirst.get(task);
            if (routes == null) {
                continue;
            }
            // The watermark must not overtake records that are held during an asynchronous call.
            if (task.isIdle() && awaitedByAll.stream().allMatch(Task::isIdle)) {
                task.watermarks().combine(nowMs, topic -> isReadToEnd.test(task, topic));
                if (task.advanceWatermark()) {
                    hasForwarded = true;
                    drainLocalPartitions.run();
                }
            }
            routes.forEach(Route::send);
        }
        return hasForwarded;
    }
}

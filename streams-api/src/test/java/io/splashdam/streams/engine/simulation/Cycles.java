package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.SimulatedThread;
import io.splashdam.streams.engine.runtime.TaskPlan;
import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the topologies in which records come back to where they have been. The engine does not order these yet:
 *
 * <ul>
 *   <li>A topic leads back to the sub-topology from which its records come. A foreign-key join has such topics, but its
 *       final rows do not depend on their order.
 *   <li>The topics of a foreign-key join advance the stream time of a processor in the same task.
 *   <li>A store is used both before and behind a {@code mapAsync}.
 * </ul>
 */
final class Cycles {
    private Cycles() {}

    /** Returns true if an application has a cycle with {@code exchange=packed}. */
    static boolean existIn(Pipeline pipeline) {
        return pipeline.applications().keySet().stream().anyMatch(id -> existIn(pipeline, id, Exchange.PACKED));
    }

    /** With {@code exchange=local}, the sub-topologies that exchange records in memory count as one. */
    static boolean existIn(Pipeline pipeline, String id, Exchange exchange) {
        ProcessorTopology topology = pipeline.applications().get(id);
        boolean isLocal = exchange == Exchange.LOCAL;
        OrderPlan order = SimulatedThread.order(id, exchange, pipeline.applications());
        return topology.subTopologies().stream()
                        .anyMatch(part -> hasProcessorBesideForeignKeys(part)
                                || !order.stages(part.id()).isComplete())
                || hasCycle(
                        TaskPlan.of(topology, pipeline::partitionCount, exchange)
                                .groups(),
                        topic -> isLocal ? topology.isRepartition(topic) : topic.contains("SUBSCRIPTION-RESPONSE"));
    }

    private static boolean hasProcessorBesideForeignKeys(SubTopology part) {
        return part.sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .anyMatch(topic -> topic.contains("SUBSCRIPTION"))
                && part.nodes().stream()
                        .anyMatch(node -> node instanceof ProcessorNode processor
                                && processor.operator().isCustom());
    }

    private static boolean hasCycle(List<List<SubTopology>> groups, Predicate<String> isIgnored) {
        List<List<SubTopology>> left = new ArrayList<>(groups);
        while (!left.isEmpty()) {
            Set<String> written = left.stream()
                    .flatMap(List::stream)
                    .flatMap(part -> part.sinks().stream())
                    .map(SinkNode::topic)
                    .filter(isIgnored.negate())
                    .collect(Collectors.toSet());
            if (!left.removeIf(group -> group.stream()
                    .flatMap(part -> part.sources().stream())
                    .allMatch(source -> Collections.disjoint(source.topics(), written)))) {
                return true;
            }
        }
        return false;
    }
}

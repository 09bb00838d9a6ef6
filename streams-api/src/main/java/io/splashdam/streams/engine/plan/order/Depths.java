package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Says how sub-topologies that take their records together order the results of one source record by depth
 * (docs/internals/order.md#the-order).
 *
 * <pre>
 *   even     a ─► b ─► c      each task has one level, so records can be delivered at once
 *   uneven   a ─► b ─► c      c must get the record from a first, so records wait in the {@code Sequencer}
 *            └─────────▲
 * </pre>
 *
 * <p>Immutable.
 */
public final class Depths {
    private final Map<Integer, Integer> levels = new HashMap<>();
    private final List<Edge> edges = new ArrayList<>();
    private final boolean isEven;

    private record Edge(int from, int to, int steps) {}

    /** @param exchanges the topics in memory whose readers need the order */
    Depths(ProcessorTopology topology, List<SubTopology> subTopologies, Set<String> exchanges) {
        Map<String, Integer> readers = new HashMap<>();
        subTopologies.forEach(subTopology -> subTopology
                .sources()
                .forEach(source -> source.topics().forEach(topic -> readers.put(topic, subTopology.id()))));
        for (SubTopology writer : subTopologies) {
            for (SinkNode sink : writer.sinks()) {
                if (exchanges.contains(sink.topic())) {
                    int reader = Objects.requireNonNull(readers.get(sink.topic()));
                    edges.add(new Edge(writer.id(), reader, steps(topology, sink.topic())));
                    edges.add(new Edge(reader, writer.id(), -steps(topology, sink.topic())));
                }
            }
        }
        this.isEven = subTopologies.stream()
                .allMatch(subTopology -> levels.containsKey(subTopology.id()) || assign(subTopology.id(), 0));
    }

    /** Returns what a topic adds to the depth. Results must not depend on whether the planner has inserted one. */
    static int steps(ProcessorTopology topology, String topic) {
        return topology.repartitions().stream().anyMatch(each -> each.isInserted() && topic.equals(each.topic()))
                ? 0
                : 1;
    }

    /** Returns false if a sub-topology would need two levels. */
    private boolean assign(int subTopology, int level) {
        Integer known = levels.putIfAbsent(subTopology, level);
        return known != null
                ? known == level
                : edges.stream().allMatch(edge -> edge.from != subTopology || assign(edge.to, level + edge.steps));
    }

    boolean isEven() {
        return isEven;
    }

    /** See {@link OrderPlan#level}. */
    int level(int subTopology) {
        return isEven ? levels.getOrDefault(subTopology, 0) : 0;
    }
}

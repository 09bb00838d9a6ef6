package io.splashdam.streams.engine.topology;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the nodes from which records reach other nodes, also through repartition topics. Immutable. */
public final class Upstream {
    private final ProcessorTopology topology;
    private final Map<String, TopologyNode> nodes = new LinkedHashMap<>();

    public Upstream(ProcessorTopology topology) {
        this.topology = topology;
        topology.subTopologies().forEach(part -> part.nodes().forEach(node -> nodes.put(node.name(), node)));
    }

    /** Returns some nodes, and all nodes before them. */
    public Stream<TopologyNode> of(List<? extends TopologyNode> last) {
        Map<String, TopologyNode> found = new LinkedHashMap<>();
        Deque<TopologyNode> open = new ArrayDeque<>(last);
        while (!open.isEmpty()) {
            TopologyNode node = open.remove();
            if (found.put(node.name(), node) == null) {
                node.parents().stream().map(nodes::get).forEach(open::add);
                if (node instanceof SourceNode source) {
                    source.topics().stream()
                            .filter(topology::isRepartition)
                            .forEach(topic -> open.addAll(sinks(topic)));
                }
            }
        }
        return found.values().stream();
    }

    private List<TopologyNode> sinks(String topic) {
        return nodes.values().stream()
                .filter(node -> node instanceof SinkNode sink && topic.equals(sink.topic()))
                .toList();
    }

    /** Returns the names of the nodes that may hold records back on their way to some repartition topics. */
    public List<String> holdersBefore(List<String> topics) {
        return of(topics.stream().flatMap(topic -> sinks(topic).stream()).toList())
                .filter(node -> hasStore(node, store -> store.release() != StoreSerdes.Release.AT_ONCE))
                .map(TopologyNode::name)
                .toList();
    }

    /** Returns the names of the delays and retries whose records reach an operator that depends on event time. */
    public List<String> delaysBeforeWindows() {
        List<TopologyNode> timed = nodes.values().stream()
                .filter(node -> hasStore(
                        node,
                        store -> !store.windows().isEmpty() || store.release() == StoreSerdes.Release.BY_EVENT_TIME))
                .toList();
        return of(timed)
                .filter(node -> hasStore(node, store -> store.release() == StoreSerdes.Release.BY_WALL_CLOCK))
                .map(TopologyNode::name)
                .toList();
    }

    private boolean hasStore(TopologyNode node, Predicate<StoreSerdes> test) {
        return node instanceof ProcessorNode processor
                && processor.stores().stream().map(topology::storeSerdes).anyMatch(test);
    }
}

package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the stores that a record may reach only when the next commit begins, because an upstream table caches it or an
 * upstream operator waits for an asynchronous call. Used by the thread that builds the task.
 */
final class DelayedStores {
    private final Set<String> holdingNodes = new HashSet<>();
    private final Map<String, Set<String>> tableWriters = new HashMap<>();

    /** Records that a node may hold records until the commit. */
    void addHolding(String node) {
        holdingNodes.add(node);
    }

    /** Records that a node writes a table. Other nodes that are connected to its store are then assumed to read it. */
    void addTableWriter(String node, String store) {
        tableWriters.computeIfAbsent(store, any -> new HashSet<>()).add(node);
    }

    /** Returns the names of the delayed stores. */
    Set<String> of(SubTopology subTopology) {
        Function<String, Stream<String>> children =
                node -> subTopology.childrenOf(node).stream().map(TopologyNode::name);
        Set<String> behind =
                Reachable.from(holdingNodes.stream().flatMap(children).toList(), children);
        Set<String> delayed = new HashSet<>();
        for (TopologyNode node : subTopology.nodes()) {
            if (node instanceof ProcessorNode processor && behind.contains(node.name())) {
                for (String store : processor.stores()) {
                    if (tableWriters.getOrDefault(store, Set.of(node.name())).contains(node.name())) {
                        delayed.add(store);
                    }
                }
            }
        }
        return delayed;
    }
}

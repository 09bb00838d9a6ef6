package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes a set of nodes that are connected without a topic between them. Each task runs them for one partition.
 *
 * @param id number of the sub-topology, as in the ids of its tasks
 * @param nodes the nodes, parents before children
 * @param stores the stores that the nodes use, sorted by name
 */
public record SubTopology(int id, List<TopologyNode> nodes, List<StoreSpec> stores) {
    /** Follows the name of a store in the names of the stores that the planner adds for it. */
    public static final String PLANNED = "-planned-";

    /** Stands between the name of a store and a number in the name of a copy that the planner has made. */
    public static final String COPY = PLANNED + "copy-";

    /** Copies the lists of nodes and stores. */
    public SubTopology {
        nodes = List.copyOf(nodes);
        stores = List.copyOf(stores);
    }

    /** Returns the nodes that read topics. */
    public List<SourceNode> sources() {
        List<SourceNode> sources = new ArrayList<>();
        for (TopologyNode topologyNode : nodes) {
            if (topologyNode instanceof SourceNode source) {
                sources.add(source);
            }
        }
        return sources;
    }

    /** Returns the name of the copy that the tasks have of a store, or else the name of that store. */
    public String storeFor(String name) {
        for (StoreSpec store : stores) {
            if (store.name().startsWith(name + COPY)) {
                return store.name();
            }
        }
        return name;
    }

    /** Returns true if a store has a time to live. */
    public boolean hasExpiry() {
        return stores.stream().anyMatch(store -> store.shape().isExpiring());
    }

    /** Returns true if the records of a source become the rows of a table. */
    public boolean isReadAsTable(SourceNode source) {
        return source.route() instanceof KeyRoute.Sent sent
                ? sent.isTable()
                : childrenOf(source.name()).stream()
                        .anyMatch(child -> child instanceof ProcessorNode node
                                && node.operator().isTableSource());
    }

    /** Returns the stores that would miss their keys if the sub-topology had another number of tasks. */
    public List<String> storesByKey() {
        return nodes.stream()
                .flatMap(node -> node instanceof ProcessorNode processor
                                && processor.operator().kind() != OperatorKind.DELAY
                        ? processor.stores().stream()
                        : Stream.empty())
                .toList();
    }

    public boolean hasTimers() {
        return nodes.stream().anyMatch(OperatorKind.TIMERS::is);
    }

    /** Returns true if the records of a source reach one of the {@link #storesByKey}. */
    public boolean reachesStoreByKey(SourceNode source) {
        List<String> byKey = storesByKey();
        Set<String> reached = new HashSet<>(Set.of(source.name()));
        for (TopologyNode node : nodes) {
            if (!Collections.disjoint(node.parents(), reached)) {
                if (node instanceof ProcessorNode processor && !Collections.disjoint(processor.stores(), byKey)) {
                    return true;
                }
                reached.add(node.name());
            }
        }
        return false;
    }

    /** Returns the input topics whose records an inserted exchange brings to these tasks. */
    public List<String> receivedTopics() {
        return sources().stream()
                .filter(source -> source.route() instanceof KeyRoute.Received)
                .flatMap(source -> source.asDeclared().topics().stream())
                .toList();
    }

    /** Returns true if the tasks only pass an input to an inserted exchange. */
    public boolean isSender() {
        return sources().stream().anyMatch(source -> source.route() instanceof KeyRoute.Sent);
    }

    /** Returns the nodes that write to topics. */
    public List<SinkNode> sinks() {
        List<SinkNode> sinks = new ArrayList<>();
        for (TopologyNode topologyNode : nodes) {
            if (topologyNode instanceof SinkNode sink) {
                sinks.add(sink);
            }
        }
        return sinks;
    }

    /** Returns the nodes that receive records from the named node, in the order in which they were added. */
    public List<TopologyNode> childrenOf(String name) {
        List<TopologyNode> children = new ArrayList<>();
        for (TopologyNode topologyNode : nodes) {
            if (topologyNode.parents().contains(name)) {
                children.add(topologyNode);
            }
        }
        return children;
    }

    /** Returns the names of the nodes that forward to a node. */
    public Stream<String> parentsOf(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).flatMap(node -> node.parents().stream());
    }
}

package io.splashdam.engine.topology;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines after which nodes records must be forwarded one at a time to keep the order of a record-at-a-time engine.
 * This is necessary where the paths below a node meet again in a node, a store or a topic. Everywhere else a whole
 * batch is forwarded to the first child, then to the next.
 *
 * <pre>
 *   s ─┬─ filter ────┬─ merge        record 1 must take both paths before record 2 does, so a batch of s
 *      └─ mapValues ─┘               cannot pass filter as a whole and mapValues afterwards
 * </pre>
 */
public final class RowByRowNodes {
    private final SubTopology part;
    private final boolean isAnyTopic;
    private final Map<String, Set<String>> reachable = new HashMap<>();

    private RowByRowNodes(SubTopology part) {
        this.part = part;
        // A topic that is chosen for each record may be the topic of another sink.
        this.isAnyTopic = part.sinks().stream().anyMatch(sink -> sink.topicExtractor() != null);
    }

    /** Returns the names of the nodes of {@code part} after which records are forwarded one at a time. */
    public static Set<String> of(SubTopology part) {
        RowByRowNodes order = new RowByRowNodes(part);
        Set<String> found = new HashSet<>();
        for (TopologyNode topologyNode : part.nodes()) {
            if (order.isRowByRow(part.childrenOf(topologyNode.name()))) {
                found.add(topologyNode.name());
            }
        }
        return found;
    }

    private boolean isRowByRow(List<TopologyNode> children) {
        Set<String> seen = new HashSet<>();
        for (TopologyNode child : children) {
            for (String place : reachable(child)) {
                if (!seen.add(place)) {
                    return true;
                }
            }
            if (isStoreReadBelow(child)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true if a node below reads a store of this node. It must read the store as it was when its record was
     * processed.
     */
    private boolean isStoreReadBelow(TopologyNode topologyNode) {
        if (!(topologyNode instanceof ProcessorNode processor)) {
            return false;
        }
        for (TopologyNode child : part.childrenOf(topologyNode.name())) {
            Set<String> behind = reachable(child);
            if (processor.stores().stream().anyMatch(store -> behind.contains(store(store)))) {
                return true;
            }
        }
        return false;
    }

    private Set<String> reachable(TopologyNode from) {
        Set<String> known = reachable.get(from.name());
        if (known != null) {
            return known;
        }
        Set<String> places = new HashSet<>();
        places.add("node " + from.name());
        if (from instanceof ProcessorNode processor) {
            processor.stores().forEach(name -> places.add(store(name)));
        } else if (from instanceof SinkNode sink) {
            places.add(isAnyTopic ? "topics" : "topic " + sink.topic());
            if (part.sources().stream().anyMatch(source -> source.topics().contains(sink.topic()))) {
                // The order of these writes decides which of the topics is read first.
                places.add("own input");
            }
        }
        for (TopologyNode child : part.childrenOf(from.name())) {
            places.addAll(reachable(child));
        }
        reachable.put(from.name(), places);
        return places;
    }

    private static String store(String name) {
        return "store " + name;
    }
}

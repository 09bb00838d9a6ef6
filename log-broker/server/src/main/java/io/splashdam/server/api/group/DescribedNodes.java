package io.splashdam.server.api.group;

import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;

/** Converts the description of a topology (KIP-1331) to the nodes of a report. */
final class DescribedNodes {
    private DescribedNodes() {}

    /**
     * Returns the nodes. Global stores get the numbers after the sub-topologies.
     *
     * @throws IllegalArgumentException if a type is unknown, or the id of a sub-topology is not a number
     */
    static List<Node> of(TopologyDescription description) {
        List<Node> nodes = new ArrayList<>();
        description.subtopologies().forEach(part -> add(Integer.parseInt(part.subtopologyId()), part.nodes(), nodes));
        int id = nodes.stream().mapToInt(Node::subTopology).max().orElse(-1);
        for (var global : description.globalStores()) {
            add(++id, List.of(global.source(), global.processor()), nodes);
        }
        return nodes;
    }

    private static void add(int subTopology, List<TopologyDescriptionNode> described, List<Node> nodes) {
        Map<String, List<String>> parents = new HashMap<>();
        for (TopologyDescriptionNode node : described) {
            node.successors()
                    .forEach(child -> parents.computeIfAbsent(child, any -> new ArrayList<>())
                            .add(node.name()));
        }
        for (TopologyDescriptionNode node : described) {
            nodes.add(new Node(
                    node.name(),
                    kind(node.nodeType()),
                    subTopology,
                    parents.getOrDefault(node.name(), List.of()),
                    node.sinkTopic() == null ? node.sourceTopics() : List.of(node.sinkTopic()),
                    node.stores(),
                    "",
                    "",
                    0,
                    "",
                    ""));
        }
    }

    private static Kind kind(byte type) {
        return switch (type) {
            case 1 -> Kind.SOURCE;
            case 2 -> Kind.PROCESSOR;
            case 3 -> Kind.SINK;
            default -> throw new IllegalArgumentException("The topology has a node of the unknown type " + type + ".");
        };
    }
}

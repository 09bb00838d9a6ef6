package io.splashdam.broker.telemetry;

import io.splashdam.broker.console.InstanceReport.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the topology of a client can be drawn. */
final class TopologyCheck {
    private static final int MAX_NODES = 2_000;
    private static final int MAX_EDGES = 10_000;
    private static final int MAX_NAME_CHARS = 1_000;

    /** What a console needs for an edge and its share of the boxes. */
    private static final int EDGE_BYTES = 256;

    private TopologyCheck() {}

    /** Returns the memory for drawing a topology, which can be far more than its description takes. */
    static long drawnBytes(List<Node> nodes) {
        return EDGE_BYTES * edges(nodes);
    }

    /**
     * Returns the nodes with parents before their children.
     *
     * @throws IllegalArgumentException if there are too many, or they are not an acyclic graph
     */
    static List<Node> sorted(List<Node> nodes) {
        expect(nodes.size() <= MAX_NODES, "more than " + MAX_NODES + " nodes");
        expect(edges(nodes) <= MAX_EDGES, "more than " + MAX_EDGES + " edges");
        expect(
                nodes.stream()
                        .flatMap(node -> Stream.of(List.of(node.name()), node.topics(), node.stores()))
                        .flatMap(List::stream)
                        .allMatch(name -> name.length() <= MAX_NAME_CHARS),
                "a name of more than " + MAX_NAME_CHARS + " characters");
        Map<String, Integer> missingParents = new HashMap<>();
        Map<String, List<Node>> children = new HashMap<>();
        for (Node node : nodes) {
            expect(missingParents.put(node.name(), node.parents().size()) == null, "two nodes with the same name");
            node.parents()
                    .forEach(parent -> children.computeIfAbsent(parent, any -> new ArrayList<>())
                            .add(node));
        }
        List<Node> sorted = new ArrayList<>();
        nodes.stream().filter(node -> node.parents().isEmpty()).forEach(sorted::add);
        for (int i = 0; i < sorted.size(); i++) {
            for (Node child : children.getOrDefault(sorted.get(i).name(), List.of())) {
                if (missingParents.merge(child.name(), -1, Integer::sum) == 0) {
                    sorted.add(child);
                }
            }
        }
        expect(sorted.size() == nodes.size(), "a cycle or an unknown parent");
        return List.copyOf(sorted);
    }

    /** A node with several topics is drawn once for each of them. The use of a store counts as an edge. */
    private static long edges(List<Node> nodes) {
        Map<String, Long> copies = new HashMap<>();
        nodes.forEach(node -> copies.put(node.name(), Math.max(1L, node.topics().size())));
        long edges = 0;
        for (Node node : nodes) {
            long parents = node.parents().stream()
                    .mapToLong(parent -> copies.getOrDefault(parent, 1L))
                    .sum();
            edges += Math.max(1, parents + node.stores().size())
                    * Math.max(1, node.topics().size());
        }
        return edges;
    }

    private static void expect(boolean isValid, String problem) {
        if (!isValid) {
            throw new IllegalArgumentException("The topology has " + problem + ", so the console cannot show it.");
        }
    }
}

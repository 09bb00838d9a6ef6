package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Splits a graph into sub-topologies. Two nodes belong to the same sub-topology if an edge or a shared store connects
 * them. An instance is used once.
 */
final class SubTopologyPartitioner {
    private final Map<String, TopologyNode> nodes;
    private final Map<String, StoreSpec> stores;
    private final Map<String, String> parents = new HashMap<>();

    SubTopologyPartitioner(Map<String, TopologyNode> nodes, Map<String, StoreSpec> stores) {
        this.nodes = nodes;
        this.stores = stores;
    }

    /**
     * Returns the sub-topologies. They are numbered as in Kafka Streams: by their first nodes, in the order in which
     * these were added.
     *
     * @param earlier the sub-topologies before an edit. Each passes its id to the one that has its first store
     */
    List<SubTopology> subTopologies(List<SubTopology> earlier) {
        Map<String, String> userOfStore = new HashMap<>();
        for (TopologyNode topologyNode : nodes.values()) {
            parents.put(topologyNode.name(), topologyNode.name());
            topologyNode.parents().forEach(parent -> merge(parent, topologyNode.name()));
            if (topologyNode instanceof ProcessorNode processor) {
                for (String store : processor.stores()) {
                    String user = userOfStore.putIfAbsent(store, topologyNode.name());
                    if (user != null) {
                        merge(user, topologyNode.name());
                    }
                }
            }
        }
        Map<String, List<TopologyNode>> groups = new LinkedHashMap<>();
        nodes.values()
                .forEach(topologyNode -> groups.computeIfAbsent(root(topologyNode.name()), any -> new ArrayList<>()));
        nodes.values().forEach(topologyNode -> groupOf(groups, topologyNode).add(topologyNode));
        List<SubTopology> cut = new ArrayList<>();
        int nextId = 0;
        for (SubTopology subTopology : earlier) {
            nextId = Math.max(nextId, subTopology.id() + 1);
            subTopology.nodes().stream()
                    .sorted(Comparator.comparing(node -> !(node instanceof ProcessorNode user)
                            || user.stores().isEmpty()))
                    .map(node -> root(node.name()))
                    .filter(groups::containsKey)
                    .findFirst()
                    .map(groups::remove)
                    .ifPresent(group ->
                            cut.add(new SubTopology(subTopology.id(), group, storesOf(subTopology.id(), group))));
        }
        for (List<TopologyNode> group : groups.values()) {
            cut.add(new SubTopology(nextId, group, storesOf(nextId, group)));
            nextId++;
        }
        return cut;
    }

    private List<TopologyNode> groupOf(Map<String, List<TopologyNode>> groups, TopologyNode topologyNode) {
        List<TopologyNode> group = groups.get(root(topologyNode.name()));
        if (group == null) {
            throw new IllegalStateException("Expected a group of node " + topologyNode.name() + ", but found none");
        }
        return group;
    }

    private List<StoreSpec> storesOf(int id, List<TopologyNode> group) {
        Map<String, StoreSpec> found = new TreeMap<>();
        if (group.stream().anyMatch(CallStore::isCall)) {
            StoreSpec calls = CallStore.of(id);
            found.put(calls.name(), calls);
        }
        for (TopologyNode topologyNode : group) {
            if (topologyNode instanceof ProcessorNode processor) {
                for (String name : processor.stores()) {
                    for (StoreSpec store = stores.get(name); store != null; store = store.expiry()) {
                        found.put(store.name(), store);
                    }
                }
            }
        }
        return List.copyOf(found.values());
    }

    private void merge(String one, String other) {
        parents.put(root(other), root(one));
    }

    private String root(String name) {
        String above = parents.getOrDefault(name, name);
        return above.equals(name) ? name : root(above);
    }
}

package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Holds the contents of a {@link ProcessorTopology}. Immutable.
 *
 * @param nodes all nodes by name, parents before children
 * @param stores all state stores by name
 * @param storeSerdes the serdes of the stores by store name
 * @param repartitions the repartition topics by name, without the application id
 * @param joined for each operator that joins by key: the names of its input nodes
 * @param subTopologies the sub-topologies that tasks run
 * @param globals the sub-topologies that fill a global store
 * @param tableUses in the order in which they were added
 * @param callSites where the application has added the nodes and stores
 */
public record TopologyGraph(
        Map<String, TopologyNode> nodes,
        Map<String, StoreSpec> stores,
        Map<String, StoreSerdes> storeSerdes,
        Map<String, Repartition> repartitions,
        Map<String, Set<String>> joined,
        List<SubTopology> subTopologies,
        List<SubTopology> globals,
        List<TableUse> tableUses,
        CallSites callSites) {
    /** Copies the collections, so that the record is immutable. */
    public TopologyGraph {
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        stores = Collections.unmodifiableMap(new LinkedHashMap<>(stores));
        storeSerdes = Map.copyOf(storeSerdes);
        repartitions = Collections.unmodifiableMap(new LinkedHashMap<>(repartitions));
        joined = Collections.unmodifiableMap(new LinkedHashMap<>(joined));
        subTopologies = List.copyOf(subTopologies);
        globals = List.copyOf(globals);
        tableUses = List.copyOf(tableUses);
    }

    /** Creates the graph and splits its nodes into sub-topologies. */
    static TopologyGraph create(
            Map<String, TopologyNode> nodes,
            Map<String, StoreSpec> stores,
            Map<String, StoreSerdes> storeSerdes,
            Map<String, Repartition> repartitions,
            Map<String, Set<String>> joined,
            Set<String> globalSources,
            List<TableUse> tableUses,
            CallSites callSites,
            List<SubTopology> earlierSubTopologies) {
        Map<Boolean, List<SubTopology>> cut = new SubTopologyPartitioner(nodes, stores)
                .subTopologies(earlierSubTopologies).stream()
                        .collect(Collectors.partitioningBy(subTopology -> subTopology.sources().stream()
                                .anyMatch(source -> globalSources.contains(source.name()))));
        return new TopologyGraph(
                nodes,
                stores,
                storeSerdes,
                repartitions,
                joined,
                cut.getOrDefault(false, List.of()),
                cut.getOrDefault(true, List.of()),
                tableUses,
                callSites);
    }

    /** Returns a copy in which {@code change} has replaced the sources that tasks read. */
    TopologyGraph withSources(UnaryOperator<SourceNode> change) {
        return withNodes(node -> node instanceof SourceNode source ? change.apply(source) : node, repartitions);
    }

    TopologyGraph withRepartitionNames(UnaryOperator<String> rename) {
        Map<String, Repartition> renamed = new LinkedHashMap<>();
        for (Repartition each : repartitions.values()) {
            String topic = rename.apply(each.topic());
            renamed.put(topic, new Repartition(topic, each.partitions(), each.hasChangeValues(), each.reason()));
        }
        UnaryOperator<String> topics = topic -> repartitions.containsKey(topic) ? rename.apply(topic) : topic;
        return withNodes(
                node -> switch (node) {
                    case SourceNode source ->
                        source.withTopics(source.topics().stream().map(topics).toList());
                    case ProcessorNode processor -> processor;
                    case SinkNode sink -> sink.withTopic(topics.apply(sink.topic()));
                },
                renamed);
    }

    private TopologyGraph withNodes(UnaryOperator<TopologyNode> change, Map<String, Repartition> topics) {
        Map<String, TopologyNode> changed = new LinkedHashMap<>(nodes);
        List<SubTopology> rebuilt = new ArrayList<>();
        for (SubTopology subTopology : subTopologies) {
            List<TopologyNode> changedNodes =
                    subTopology.nodes().stream().map(change).toList();
            changedNodes.forEach(node -> changed.put(node.name(), node));
            rebuilt.add(new SubTopology(subTopology.id(), changedNodes, subTopology.stores()));
        }
        return new TopologyGraph(changed, stores, storeSerdes, topics, joined, rebuilt, globals, tableUses, callSites);
    }

    TopologyGraph merged() {
        Set<String> names = new HashSet<>();
        List<StoreSpec> used = new ArrayList<>();
        for (SubTopology subTopology : subTopologies) {
            subTopology.nodes().forEach(node -> names.add(node.name()));
            used.addAll(subTopology.stores());
        }
        List<TopologyNode> all = nodes.values().stream()
                .filter(node -> names.contains(node.name()))
                .toList();
        List<SubTopology> one = all.isEmpty() ? List.of() : List.of(new SubTopology(0, all, used));
        return new TopologyGraph(nodes, stores, storeSerdes, repartitions, joined, one, globals, tableUses, callSites);
    }

    /** Returns a copy in which {@code change} has replaced the specifications of the stores. */
    TopologyGraph withStores(UnaryOperator<StoreSpec> change) {
        Map<String, StoreSpec> changed = new LinkedHashMap<>(stores);
        changed.replaceAll((name, spec) -> change.apply(spec));
        UnaryOperator<List<SubTopology>> withUsedStores = all -> all.stream()
                .map(subTopology -> new SubTopology(
                        subTopology.id(),
                        subTopology.nodes(),
                        subTopology.stores().stream()
                                .map(spec -> changed.getOrDefault(spec.name(), spec))
                                .toList()))
                .toList();
        return new TopologyGraph(
                nodes,
                changed,
                storeSerdes,
                repartitions,
                joined,
                withUsedStores.apply(subTopologies),
                withUsedStores.apply(globals),
                tableUses,
                callSites);
    }

    TopologyGraph withStoreSerdes(BiFunction<String, StoreSerdes, StoreSerdes> change) {
        Map<String, StoreSerdes> changed = new LinkedHashMap<>(storeSerdes);
        changed.replaceAll(change);
        return new TopologyGraph(
                nodes, stores, changed, repartitions, joined, subTopologies, globals, tableUses, callSites);
    }

    List<Copartition> copartitions(UnaryOperator<String> labels) {
        List<Copartition> found = new ArrayList<>();
        joined.forEach((operator, inputs) -> {
            Set<String> topics = new LinkedHashSet<>();
            inputs.forEach(input -> addTopicsAbove(input, topics));
            found.add(new Copartition(labels.apply(operator), List.copyOf(topics)));
        });
        return found;
    }

    private void addTopicsAbove(String name, Set<String> topics) {
        TopologyNode topologyNode = nodes.get(name);
        if (topologyNode instanceof SourceNode source) {
            topics.addAll(source.topics());
        } else if (topologyNode != null) {
            topologyNode.parents().forEach(parent -> addTopicsAbove(parent, topics));
        }
    }
}

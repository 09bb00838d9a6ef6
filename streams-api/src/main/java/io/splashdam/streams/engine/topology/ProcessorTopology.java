package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.TopologyDescription;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents the processing graph of an application. It is created by a {@code StreamsBuilder}, or node by node with
 * {@code io.splashdam.streams.Topology}, to which nodes can still be added. An application runs an immutable
 * {@linkplain #immutableCopy copy} of it.
 */
public final class ProcessorTopology {
    private final Supplier<TopologyGraph> graph;

    /** Is kept because each task asks for the labels of its nodes. */
    private volatile @Nullable Labels labels;

    private record Labels(TopologyGraph graph, Map<String, String> byNode) {}

    /**
     * Creates a topology.
     *
     * @param graph returns the current state of the graph
     */
    public ProcessorTopology(Supplier<TopologyGraph> graph) {
        this.graph = graph;
    }

    ProcessorTopology(TopologyGraph graph) {
        this(() -> graph);
    }

    /** Returns a topology that cannot run, and only has sub-topologies and the names of its repartition topics. */
    public static ProcessorTopology summary(List<SubTopology> subTopologies, List<String> repartitions) {
        Map<String, Repartition> byTopic = repartitions.stream()
                .collect(Collectors.toMap(topic -> topic, topic -> new Repartition(topic, 0, false)));
        return new ProcessorTopology(new TopologyGraph(
                Map.of(), Map.of(), Map.of(), byTopic, Map.of(), subTopologies, List.of(), List.of(), new CallSites()));
    }

    private TopologyGraph graph() {
        return graph.get();
    }

    /** Returns an immutable copy of the current state. */
    public ProcessorTopology immutableCopy() {
        return new ProcessorTopology(graph());
    }

    /**
     * Returns a copy in which {@code change} has replaced the sources that tasks read. Used at the start, when more is
     * known about the topics.
     */
    public ProcessorTopology withSources(UnaryOperator<SourceNode> change) {
        return new ProcessorTopology(graph().withSources(change));
    }

    /** Returns a changed copy. If a sub-topology is split, the one with its first store keeps the id. */
    public ProcessorTopology edited(Consumer<TopologyBuilder> change) {
        TopologyBuilder builder = TopologyBuilder.editing(graph());
        change.accept(builder);
        return new ProcessorTopology(builder.graph());
    }

    /** Returns a copy in which all nodes, except those of global stores, belong to sub-topology 0. */
    public ProcessorTopology merged() {
        return new ProcessorTopology(graph().merged());
    }

    /** Returns a copy in which {@code change} has replaced the specifications of the stores. */
    public ProcessorTopology withStores(UnaryOperator<StoreSpec> change) {
        return new ProcessorTopology(graph().withStores(change));
    }

    /** Returns a copy in which {@code change} has replaced the serdes of the stores. It gets their names too. */
    public ProcessorTopology withStoreSerdes(BiFunction<String, StoreSerdes, StoreSerdes> change) {
        return new ProcessorTopology(graph().withStoreSerdes(change));
    }

    /** Returns a copy in which {@code rename} has replaced the names of the repartition topics. */
    public ProcessorTopology withRepartitionNames(UnaryOperator<String> rename) {
        return new ProcessorTopology(graph().withRepartitionNames(rename));
    }

    List<TableUse> tableUses() {
        return graph().tableUses();
    }

    /**
     * Returns the sub-topologies that fill a global store. Each has one source, one processor and one store, and no
     * task runs it.
     */
    public List<SubTopology> globals() {
        return graph().globals();
    }

    /**
     * Returns the sub-topologies that tasks run, sorted by id. Ids that are missing belong to {@linkplain #globals
     * global stores}.
     */
    public List<SubTopology> subTopologies() {
        return graph().subTopologies();
    }

    /**
     * Returns the sets of topics that must have equal numbers of partitions, in the order in which their operators were
     * added.
     */
    public List<Copartition> copartitions() {
        return graph().copartitions(this::nodeLabel);
    }

    /** Returns the names of the input nodes by the name of each operator that joins by key. */
    public Map<String, Set<String>> joinInputs() {
        return graph().joined();
    }

    /**
     * Returns true if a topic is a repartition topic of this topology. The name is given without the application id.
     */
    public boolean isRepartition(String topic) {
        return graph().repartitions().containsKey(topic);
    }

    /**
     * Returns the repartition topics. They do not exist in the log when repartitioning takes place within the process.
     */
    public Collection<Repartition> repartitions() {
        return graph().repartitions().values();
    }

    /** Returns true for a repartition topic that the planner has {@linkplain Repartition#isInserted inserted}. */
    public boolean isInserted(String topic) {
        Repartition found = graph().repartitions().get(topic);
        return found != null && found.isInserted();
    }

    /** Returns true if the records of a source become the rows of a table, also behind inserted exchanges. */
    public boolean isReadAsTable(SubTopology subTopology, SourceNode source) {
        return subTopology.isReadAsTable(source)
                || subTopology.sinks().stream()
                        .filter(sink ->
                                isInserted(sink.topic()) && sink.parents().contains(source.name()))
                        .anyMatch(sink -> subTopologies().stream()
                                .anyMatch(later -> later.sources().stream()
                                        .anyMatch(next ->
                                                next.topics().contains(sink.topic()) && isReadAsTable(later, next))));
    }

    /** Returns true if the values of a repartition topic contain the old and the new value of a table's row. */
    public boolean hasChangeValues(String topic) {
        Repartition found = graph().repartitions().get(topic);
        return found != null && found.hasChangeValues();
    }

    /**
     * Returns how messages name a node, which is by its step: {@code count visits (Pages.java:30)}. An unknown name is returned
     * as it is.
     */
    public String nodeLabel(String node) {
        return labels().getOrDefault(node, node);
    }

    @SuppressWarnings("ReferenceEquality")
    private Map<String, String> labels() {
        TopologyGraph current = graph();
        Labels known = labels;
        if (known == null || known.graph() != current) {
            ProcessorTopology fixed = new ProcessorTopology(current);
            Map<String, String> byNode = new HashMap<>();
            for (StepNodes step : StepNodes.of(fixed)) {
                String label = step.label(fixed);
                step.nodes().forEach(node -> byNode.put(node.name(), label));
            }
            known = new Labels(current, byNode);
            labels = known;
        }
        return known.byNode();
    }

    /**
     * Returns what follows the word "store" in messages: {@code counts of count (Pages.java:30)}, or {@code of count (Pages.java:30)}
     * for a generated name. An unknown name is returned as it is.
     */
    public String storeLabel(String store) {
        return graph().callSites().storeLabel(store);
    }

    /** Returns the call that has added a node. */
    public Optional<CallSite> nodeCallSite(String node) {
        return Optional.ofNullable(graph().callSites().nodes().get(node));
    }

    /** Returns the call that has created a store. For a table, this is the call where the store can be given a name. */
    public Optional<CallSite> storeCallSite(String store) {
        return Optional.ofNullable(graph().callSites().stores().get(store));
    }

    /** Returns true if any source has watermarks. */
    public boolean hasWatermarks() {
        return subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .anyMatch(source -> source.watermarks() != null);
    }

    /** Returns the names of all state stores. */
    public Set<String> storeNames() {
        return graph().stores().keySet();
    }

    /**
     * Returns the serdes of a store.
     *
     * @throws IllegalArgumentException if there is no store with this name
     */
    public StoreSerdes storeSerdes(String store) {
        StoreSerdes found = graph().storeSerdes().get(store);
        if (found == null) {
            throw new IllegalArgumentException("There is no store " + store + "; this topology has " + storeNames()
                    + ". Name one with Materialized.as");
        }
        return found;
    }

    /** Returns the topics that are read, without the repartition topics of this topology. */
    public Set<String> sourceTopics() {
        Set<String> topics = new LinkedHashSet<>();
        for (TopologyNode topologyNode : graph().nodes().values()) {
            if (topologyNode instanceof SourceNode source) {
                source.topics().stream().filter(topic -> !isRepartition(topic)).forEach(topics::add);
            }
        }
        return topics;
    }

    /** Returns the input topics from which stores are restored. Retention would lose their entries. */
    public Set<String> restoredTopics() {
        Set<String> topics = new LinkedHashSet<>();
        globals()
                .forEach(subTopology ->
                        topics.addAll(subTopology.sources().get(0).topics()));
        subTopologies().stream()
                .flatMap(subTopology -> subTopology.stores().stream())
                .map(StoreSpec::sourceTopic)
                .filter(Objects::nonNull)
                .forEach(topics::add);
        return topics;
    }

    /**
     * Returns a description of the graph. Its text has the format of Kafka Streams, which existing viewers can read.
     */
    public TopologyDescription describe() {
        return new KafkaStreamsDescription(subTopologies(), globals());
    }

    @Override
    public String toString() {
        return describe().toString();
    }

    /** Returns the name that a topic has in the log, or would have if it were not kept in memory. */
    public String logTopic(String applicationId, String topic) {
        return isRepartition(topic) ? applicationId + "-" + topic : topic;
    }

    /** Returns the topic that the serdes of a store receive: the source of a global store, and otherwise the changelog. */
    public String storeTopic(String applicationId, String store) {
        for (SubTopology global : globals()) {
            if (global.stores().stream().anyMatch(each -> each.name().equals(store))) {
                return global.sources().get(0).topics().get(0);
            }
        }
        return changelogTopic(applicationId, store);
    }

    /** Returns the topic from which a task's store is restored: its changelog, or the input of a table. */
    public String changelogTopic(String applicationId, String store) {
        StoreSpec spec = graph().stores().get(store);
        String input = spec == null ? null : spec.sourceTopic();
        return input != null ? input : applicationId + "-" + storedName(store) + "-changelog";
    }

    /** Returns the name under which a store keeps its data. An unknown name is returned as it is. */
    public String storedName(String store) {
        StoreSpec spec = graph().stores().get(store);
        return spec == null ? store : spec.storedName();
    }

    /** Returns the specification of a store or global store, if a node uses one with this name. */
    public Optional<StoreSpec> storeSpec(String store) {
        return Stream.concat(subTopologies().stream(), globals().stream())
                .flatMap(subTopology -> subTopology.stores().stream())
                .filter(spec -> spec.name().equals(store))
                .findFirst();
    }

    /** Returns true if the values of a store have headers. */
    public boolean hasHeaders(String store) {
        return storeSpec(store).filter(spec -> spec.layout().hasHeaders()).isPresent();
    }

    public boolean hasTimers() {
        return subTopologies().stream().anyMatch(SubTopology::hasTimers);
    }
}

package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.TopologyBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Holds the graph of one application while the passes of the {@link Planner} rewrite it. Used by one thread. */
public final class Draft {
    private final Semantics semantics;
    private final Catalog catalog;
    private final ProcessorTopology declared;
    private ProcessorTopology topology;
    private Layout layout;
    private boolean needsPackedForThreads;
    private final List<String> findings = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();

    Draft(ProcessorTopology topology, Semantics semantics, Catalog catalog) {
        this.declared = topology;
        this.topology = topology;
        this.semantics = semantics;
        this.catalog = catalog;
        this.layout = catalog.layout();
        if (mayRewrite() && layout.entries().isEmpty()) {
            boolean isNew = catalog.stores().isEmpty() && catalog.exchange() == null;
            record(Layout.ORIGIN, isNew ? Layout.PLANNED : Layout.INHERITED);
        }
    }

    /** Returns true if the passes may make new decisions. They always apply those that the layout records. */
    boolean mayRewrite() {
        return semantics.isByTime()
                && semantics.waitsForPartitions()
                && !Profile.isKafkaStreams()
                && likelyExchange() != ExchangeMode.TOPIC;
    }

    /** Returns true if the application had state before the planner could rewrite it. */
    boolean isInherited() {
        return !layout.get(Layout.ORIGIN).equals(Layout.PLANNED);
    }

    /** Returns the exchange that is set, or else that of the last run. Empty if the planner chooses. */
    Optional<ExchangeMode> fixedExchange() {
        return Optional.ofNullable(semantics.exchange() != null ? semantics.exchange() : catalog.exchange());
    }

    /** Returns the exchange as far as it is known without the other applications of the pipeline. */
    public ExchangeMode likelyExchange() {
        return needsPackedForThreads ? ExchangeMode.PACKED : fixedExchange().orElse(semantics.defaultExchange());
    }

    /** Notes the decision of {@link MoreThreads}. */
    void usePackedForThreads() {
        needsPackedForThreads = true;
    }

    boolean needsPackedForThreads() {
        return needsPackedForThreads;
    }

    /** Returns how the other applications of its pipeline see this one. Empty if it does not keep the order. */
    public Optional<OrderedApplication> asMember(ExchangeMode exchange) {
        return semantics.keepsOrder(exchange, topology)
                ? Optional.of(new OrderedApplication(
                        semantics.applicationId(), topology, exchange == ExchangeMode.LOCAL, semantics.inputWaitMs()))
                : Optional.empty();
    }

    /** Returns the numbers of partitions of the topics that tasks read, without the repartition topics. */
    public Map<String, Integer> sourcePartitions() {
        Map<String, Integer> partitions = new TreeMap<>();
        topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .filter(topic -> !topology.isRepartition(topic))
                .forEach(topic -> partitions.put(topic, catalog.partitionCount().applyAsInt(topic)));
        return partitions;
    }

    void edit(Consumer<TopologyBuilder> change) {
        topology = topology.edited(change);
    }

    void replace(ProcessorTopology changed) {
        topology = changed;
    }

    /** Appends the first number to a prefix with which no repartition topic begins, and which names no outdated store. */
    String unusedName(String prefix) {
        int number = 1;
        while (topology.isRepartition(prefix + number + "-repartition")
                || catalog.keys().isGivenUp(prefix + number)) {
            number++;
        }
        return prefix + number;
    }

    /** Adds a decision to the layout, which begins with those of the last run. */
    void record(String key, String value) {
        layout = layout.with(key, value);
    }

    /** Adds to {@link ExecutionPlan#findings}. */
    void addFinding(String finding) {
        findings.add(finding);
    }

    /** Adds a reason for which {@link Planner#plan} refuses the application. */
    void addConflict(String message) {
        conflicts.add(message);
    }

    List<String> conflicts() {
        return conflicts;
    }

    List<String> findings() {
        return findings;
    }

    public ProcessorTopology topology() {
        return topology;
    }

    public Layout layout() {
        return layout;
    }

    Semantics semantics() {
        return semantics;
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Returns the topology before the first pass. */
    ProcessorTopology declared() {
        return declared;
    }
}

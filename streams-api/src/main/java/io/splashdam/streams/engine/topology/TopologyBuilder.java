package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.store.Expiry;
import io.splashdam.streams.errors.TopologyException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Collects the nodes and stores of a topology and rejects invalid ones. Not thread-safe. */
public final class TopologyBuilder {
    private final Map<String, TopologyNode> nodes = new LinkedHashMap<>();
    private final Map<String, StoreSpec> stores = new LinkedHashMap<>();
    private final Map<String, StoreSerdes> storeSerdes = new LinkedHashMap<>();
    private final Map<String, Repartition> repartitions = new LinkedHashMap<>();
    private final Map<String, Set<String>> joined = new LinkedHashMap<>();
    private final Set<String> globalSources = new LinkedHashSet<>();
    private final Set<String> globalStores = new LinkedHashSet<>();
    private final List<TableUse> tableUses = new ArrayList<>();
    private final CallSites callSites = new CallSites();
    private final Callers callers = new Callers();
    private @Nullable CallSite earlierCall;
    private boolean isDeferring;
    private @Nullable TopologyException deferred;
    private @Nullable CallSite lastCall;
    private int calls;

    /** The sub-topologies of the graph that is being edited, whose ids are kept. */
    private List<SubTopology> earlierSubTopologies = List.of();

    /** Returns a builder that continues with a copy of a graph. */
    static TopologyBuilder editing(TopologyGraph graph) {
        TopologyBuilder copy = new TopologyBuilder();
        copy.nodes.putAll(graph.nodes());
        copy.stores.putAll(graph.stores());
        copy.storeSerdes.putAll(graph.storeSerdes());
        copy.repartitions.putAll(graph.repartitions());
        graph.joined().forEach((join, inputs) -> copy.joined.put(join, new LinkedHashSet<>(inputs)));
        graph.globals()
                .forEach(subTopology ->
                        copy.globalSources.add(subTopology.sources().get(0).name()));
        copy.tableUses.addAll(graph.tableUses());
        copy.callSites.nodes().putAll(graph.callSites().nodes());
        copy.callSites.stores().putAll(graph.callSites().stores());
        copy.earlierSubTopologies = Stream.concat(graph.subTopologies().stream(), graph.globals().stream())
                .toList();
        return copy;
    }

    /**
     * Defers each {@link TopologyException} until {@link #throwDeferred} is called. The DSL of Kafka Streams reports
     * conflicts in {@code build()}.
     */
    public void defer() {
        isDeferring = true;
    }

    /** Throws the first exception that has been deferred, if there is one. Later exceptions are not deferred. */
    public void throwDeferred() {
        isDeferring = false;
        if (deferred != null) {
            throw deferred;
        }
    }

    /** Rejects the topology, now or in {@link #throwDeferred}. */
    public void reject(String reason) {
        if (!isDeferring) {
            throw new TopologyException(reason);
        }
        if (deferred == null) {
            deferred = new TopologyException(reason);
        }
    }

    /** Runs an action that completes an earlier call. What it adds is attributed to the call that has added a node. */
    public void onBehalfOf(String node, Runnable action) {
        CallSite before = earlierCall;
        earlierCall = callSites.nodes().get(node);
        try {
            action.run();
        } finally {
            earlierCall = before;
        }
    }

    /** Returns how messages name a node while the topology is incomplete. Later, use {@link ProcessorTopology#nodeLabel}. */
    public String label(String node) {
        return callSites.callLabel(node);
    }

    /** Returns the code that has added the nodes and stores. */
    public Callers callers() {
        return callers;
    }

    private CallSite callSite() {
        if (earlierCall != null) {
            return earlierCall;
        }
        callers.addCurrent();
        CallSite call = CallSite.current(calls);
        // The methods of the Processor API add one node each. Comparing records would slow down the start.
        if (lastCall == null
                || !call.toString().equals(lastCall.toString())
                || call.method().startsWith("add")) {
            lastCall = new CallSite(call.method(), call.place(), ++calls);
        }
        return lastCall;
    }

    /** Notes that the call that has added a node adds further ones. */
    public void continueCall(String node) {
        lastCall = callSites.nodes().get(node);
    }

    /** Notes that a call of the DSL has added all its nodes and stores. */
    public void endCall() {
        lastCall = null;
    }

    /**
     * Adds a node.
     *
     * @throws TopologyException if the name is already used, a parent is unknown, or another source reads the same
     *     topic
     */
    public TopologyBuilder add(TopologyNode topologyNode) {
        Objects.requireNonNull(topologyNode.name(), "name cannot be null");
        if (topologyNode.parents().isEmpty() && !(topologyNode instanceof SourceNode)) {
            reject("node " + topologyNode.name() + " has no parent; name the nodes that its records come from");
        }
        if (nodes.containsKey(topologyNode.name())) {
            reject("two nodes are named " + topologyNode.name() + ", those of "
                    + callSites.nodes().get(topologyNode.name()) + " and " + callSite()
                    + "; give one of them another name with Named.as");
            return this;
        }
        callSites.nodes().put(topologyNode.name(), callSite());
        for (String parent : topologyNode.parents()) {
            if (parent.equals(topologyNode.name())) {
                reject("node " + parent + " is its own parent, which would create a cycle;"
                        + " name the node that its records come from");
            }
            if (!nodes.containsKey(parent)) {
                reject("node " + topologyNode.name() + " has the unknown parent " + parent + "; add " + parent
                        + " before it");
                return this;
            }
            if (nodes.get(parent) instanceof SinkNode) {
                reject("node " + topologyNode.name() + " has the sink " + parent
                        + " as its parent; a sink has no children: read its topic with another source");
            }
        }
        if (topologyNode instanceof SourceNode source) {
            checkTopics(source);
        }
        if (topologyNode instanceof ProcessorNode processor) {
            checkStores(processor);
        }
        nodes.put(topologyNode.name(), topologyNode);
        return this;
    }

    private void checkTopics(SourceNode source) {
        if (source.topics().isEmpty() && source.pattern() == null) {
            reject("source " + source.name() + " reads no topic");
        }
        for (TopologyNode topologyNode : nodes.values()) {
            if (topologyNode instanceof SourceNode other) {
                checkPattern(source, other);
                checkPattern(other, source);
                for (String topic : source.topics()) {
                    if (other.topics().contains(topic)) {
                        reject("topic " + topic + " is read by " + label(other.name()) + " and by "
                                + label(source.name()) + "; call stream once and use its result twice");
                    }
                }
            }
        }
    }

    private void checkPattern(SourceNode source, SourceNode other) {
        Pattern pattern = source.pattern();
        if (pattern == null) {
            return;
        }
        for (String topic : other.topics()) {
            if (pattern.matcher(topic).matches() && earlierSubTopologies.isEmpty()) {
                reject("topic " + topic + " is read by " + label(other.name())
                        + " and also matches the pattern " + pattern + " of " + label(source.name())
                        + "; use a more specific pattern");
            }
        }
    }

    private void checkStores(ProcessorNode processor) {
        for (String store : processor.stores()) {
            if (!stores.containsKey(store)) {
                reject("processor " + label(processor.name()) + " uses the unknown store " + store
                        + "; add it before, with addStateStore");
            }
            if (globalStores.contains(store)) {
                reject("processor " + label(processor.name()) + " is connected to the global store " + store
                        + "; remove the connection: every processor can read global stores without one");
            }
        }
    }

    /**
     * Adds a state store.
     *
     * @throws TopologyException if the name is already used
     */
    public TopologyBuilder addStore(StoreSpec store, StoreSerdes serdes) {
        storeSerdes.put(store.name(), serdes);
        if (stores.putIfAbsent(store.name(), store) == null) {
            callSites.stores().put(store.name(), callSite());
        } else {
            reject("two stores are named " + store.name() + ", those of "
                    + callSites.stores().get(store.name()) + " and " + callSite()
                    + "; give one of them another name with Materialized.as");
        }
        StoreSpec expiry = store.expiry();
        return expiry == null
                ? this
                : addStore(
                        expiry,
                        new StoreSerdes(Serdes.ByteArray(), Serdes.ByteArray()).withKeyLayout(Expiry::indexedKey));
    }

    /**
     * Adds a global store, which all tasks can read. The processor fills it with the records of {@code source}.
     *
     * @throws TopologyException for the same reasons as {@link #add} and {@link #addStore}
     */
    public TopologyBuilder addGlobal(StoreSpec store, StoreSerdes serdes, SourceNode source, ProcessorNode processor) {
        if (source.topics().size() != 1) {
            reject("global store " + store.name() + " must be filled from exactly one topic," + " but its source reads "
                    + source.topics());
        }
        if (store.shape().isExpiring()) {
            reject("the global store " + store.name()
                    + " cannot have a time to live, because each instance would delete rows on its own;"
                    + " write deletions to its topic instead");
        }
        addStore(store, serdes);
        add(source);
        add(processor);
        globalSources.add(source.name());
        globalStores.add(store.name());
        return this;
    }

    /** Connects a processor that has already been added to another store. */
    public TopologyBuilder connect(String processor, String store) {
        if (!(nodes.get(processor) instanceof ProcessorNode node)) {
            reject("there is no processor " + processor + " to connect to store " + store);
            return this;
        }
        if (!node.stores().contains(store)) {
            List<String> connected = new ArrayList<>(node.stores());
            connected.add(store);
            ProcessorNode replaced = new ProcessorNode(processor, node.parents(), node.operator(), connected);
            checkStores(replaced);
            nodes.put(processor, replaced);
        }
        return this;
    }

    /** Adds a repartition topic with as many partitions as its input. */
    public TopologyBuilder addRepartition(String topic) {
        return addRepartition(new Repartition(topic, 0, false));
    }

    /**
     * Adds a repartition topic.
     *
     * @throws TopologyException if the name is already used
     */
    public TopologyBuilder addRepartition(Repartition repartition) {
        if (repartitions.putIfAbsent(repartition.topic(), repartition) != null) {
            reject("two repartition topics are named " + repartition.topic()
                    + "; give one of them another name with Grouped.as");
        }
        return this;
    }

    /**
     * Sends the records of a node to some of its children through an {@linkplain Repartition#isInserted inserted
     * exchange}. Its sink takes the place of the first of these children.
     *
     * @return the name of the new source
     */
    public String insertExchange(
            Repartition exchange,
            String parent,
            List<String> children,
            @Nullable Serde<?> keys,
            @Nullable Serde<?> values) {
        String topic = exchange.topic();
        String sink = topic + "-sink";
        String source = topic + "-source";
        List<String> order = List.copyOf(nodes.keySet());
        addRepartition(exchange);
        onBehalfOf(
                parent,
                () -> add(new SinkNode(sink, List.of(parent), topic, keys, values))
                        .add(new SourceNode(source, List.of(topic), keys, values, null)));
        EditableGraph graph = edit();
        graph.moveBehind(
                order.get(children.stream().mapToInt(order::indexOf).min().orElseThrow() - 1), List.of(sink, source));
        children.forEach(child -> graph.replaceParent(child, parent, source));
        joined.forEach((join, inputs) -> {
            if (graph.withAncestors(join).contains(source) && inputs.remove(parent)) {
                inputs.add(source);
            }
        });
        return source;
    }

    /** Moves the reading of an input to a new sub-topology with this id, which sends the records to the tasks of their keys. */
    public void routeByKey(SourceNode input, KeyRoute.Sent route, Repartition exchange, int subTopology) {
        String topic = exchange.topic();
        SourceNode sender = input.copy(topic + "-source", route);
        addRepartition(exchange);
        edit().replace(new SourceNode(input.name(), List.of(topic), input.keySerde(), input.valueSerde(), null)
                .withRoute(new KeyRoute.Received(input, route.hash())));
        onBehalfOf(
                input.name(),
                () -> add(sender)
                        .add(new SinkNode(
                                topic + "-sink", List.of(sender.name()), topic, input.keySerde(), input.valueSerde())));
        earlierSubTopologies = new ArrayList<>(earlierSubTopologies);
        earlierSubTopologies.add(new SubTopology(subTopology, List.of(sender), List.of()));
    }

    /** Sets the number of partitions of a repartition topic. Does nothing for other topics. */
    public void setPartitions(String topic, int count) {
        repartitions.computeIfPresent(
                topic, (any, old) -> new Repartition(topic, count, old.hasChangeValues(), old.reason()));
    }

    /**
     * Declares that an operator joins the records of several nodes by key. The topics behind these nodes must have the
     * same number of partitions.
     */
    public TopologyBuilder join(String operator, String... inputs) {
        joined.computeIfAbsent(operator, any -> new LinkedHashSet<>()).addAll(List.of(inputs));
        return this;
    }

    /** Declares a {@link TableUse}. */
    public void useTable(TableUse.Table table, String store, String... path) {
        tableUses.add(new TableUse(store, List.of(path), table));
    }

    /** Declares a {@link TableUse} that precedes all others, so that the stores behind it are filled before its own. */
    public void useTableFirst(TableUse.Table table, String store, String... path) {
        tableUses.add(0, new TableUse(store, List.of(path), table));
    }

    /** Adds a child and some stores to the {@link TableUse}s whose path begins with a node. */
    public void extendTableUses(String first, String child, List<String> further) {
        List<TableUse> uses = tableUses.stream()
                .filter(use -> use.path().get(0).equals(first))
                .toList();
        List<String> path = new ArrayList<>(uses.get(0).path());
        path.add(1, child);
        tableUses.replaceAll(use -> uses.contains(use) ? new TableUse(use.store(), path, use.table()) : use);
        further.forEach(
                store -> tableUses.add(new TableUse(store, path, uses.get(0).table())));
    }

    /** Returns the graph of everything that has been added so far. */
    public TopologyGraph graph() {
        return TopologyGraph.create(
                nodes,
                stores,
                storeSerdes,
                repartitions,
                joined,
                globalSources,
                tableUses,
                callSites.copy(),
                earlierSubTopologies);
    }

    /** Returns a view through which the nodes that have been added can be changed. */
    public EditableGraph edit() {
        return new EditableGraph(nodes, repartitions, joined);
    }

    /** Lets a store use an input topic as its changelog, or its own one if that is null. Does nothing if the store has not been added. */
    public void restoreFromSource(String store, @Nullable String topic) {
        stores.computeIfPresent(store, (name, spec) -> spec.withSourceTopic(topic));
    }

    /** Returns true if a repartition topic with this name has been added. */
    public boolean hasRepartition(String topic) {
        return repartitions.containsKey(topic);
    }

    /** Removes a store that no processor uses. */
    public void removeStore(String store) {
        stores.remove(store);
        storeSerdes.remove(store);
    }
}

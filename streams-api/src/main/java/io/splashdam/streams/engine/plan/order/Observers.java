package io.splashdam.streams.engine.plan.order;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.OperatorSpec;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the nodes that need their records in order, because they or nodes behind them can observe it. Immutable. */
public final class Observers {
    private final PipelineGraph graph;
    private final Map<Node, TopologyNode> nodes = new HashMap<>();
    private final Set<Node> ordered;
    private final Set<Node> beforeWindows;
    private final Set<Node> beforeUnknownReaders;

    record Node(Vertex vertex, String name) {
        String label() {
            return vertex.application().topology().nodeLabel(name);
        }
    }

    Observers(PipelineGraph graph, Chain chain) {
        this.graph = graph;
        graph.vertices()
                .forEach(vertex ->
                        vertex.subTopology().nodes().forEach(node -> nodes.put(new Node(vertex, node.name()), node)));
        List<Node> announced = chain.outputs().stream()
                .flatMap(this::sinks)
                .filter(sink -> keepsOrderForReaders(sink, chain.hasWindowsBehind()))
                .toList();
        // A hold also delays the punctuations of a later processor, which only a known reader justifies.
        this.beforeUnknownReaders = Reachable.from(announced, this::before);
        beforeUnknownReaders.removeAll(Reachable.from(
                nodes.keySet().stream()
                        .filter(node -> is(node, OperatorSpec::isCustom))
                        .toList(),
                this::before));
        this.ordered = Reachable.from(
                nodes.keySet().stream()
                        .filter(node -> observes(node) || announced.contains(node))
                        .toList(),
                node -> Stream.of(before(node), writersOfStores(node), clockSources(node))
                        .flatMap(each -> each));
        this.beforeWindows = Reachable.from(
                nodes.keySet().stream()
                        .filter(node -> closesByTime(node) || (chain.hasWindowsBehind() && announced.contains(node)))
                        .flatMap(this::before)
                        .toList(),
                this::before);
    }

    /**
     * Returns true if held records or calls could make the records of a sink late for its readers. Tables still merge their
     * updates, and calls overtake each other until a reader with windows runs.
     */
    private boolean keepsOrderForReaders(Node sink, boolean hasWindowsBehind) {
        Set<Node> last = Reachable.from(List.of(sink), each -> keepsState(each) ? Stream.empty() : before(each));
        boolean hasUpdates = last.stream()
                .anyMatch(each -> is(each, OperatorKind.TO_STREAM)
                        || is(each, spec -> spec.kind().isAggregation()));
        if (hasUpdates && last.stream().anyMatch(each -> keepsState(each) && !releasesByEventTime(each))) {
            return false;
        }
        return last.stream().anyMatch(each -> is(each, OperatorSpec::reordersResults))
                ? hasWindowsBehind
                : Reachable.from(last, this::before).stream()
                        .anyMatch(each -> is(each, OperatorKind.DELAY) || releasesByEventTime(each));
    }

    Stream<Node> nodes() {
        return nodes.keySet().stream();
    }

    TopologyNode node(Node node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    private boolean is(Node node, Predicate<OperatorSpec> test) {
        return nodes.get(node) instanceof ProcessorNode processor && test.test(processor.operator());
    }

    boolean needsOrder(Vertex vertex, String node) {
        return ordered.contains(new Node(vertex, node));
    }

    /** Returns the stores of the tables whose caches a node turns off, unless an earlier node does that already. */
    List<String> observedTables(Vertex vertex, String name, boolean isObservedByOthers) {
        Node node = new Node(vertex, name);
        if (!isObservedByOthers && !observes(node)) {
            return List.of();
        }
        return Reachable.from(before(node).toList(), each -> observes(each) ? Stream.empty() : before(each)).stream()
                .flatMap(each -> TableUpdates.cachedStore(each.vertex, nodes.get(each)).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns true if the records of a source can cause further records of the same source. */
    boolean isInLoop(Vertex vertex, SourceNode source) {
        Node start = new Node(vertex, source.name());
        return Reachable.from(before(start).toList(), node -> Stream.concat(before(node), writersOfStores(node)))
                .contains(start);
    }

    /** Returns true if a node holds records until event time releases them, and a later node needs their order. */
    boolean releasesToObservers(Vertex vertex, String node) {
        return releasesByEventTime(new Node(vertex, node))
                && vertex.subTopology().childrenOf(node).stream().anyMatch(child -> needsOrder(vertex, child.name()));
    }

    /** Returns true if a node holds records until event time releases them, and they could be late for a later node. */
    public boolean releasesToWindows(Vertex vertex, String node) {
        return (isBeforeWindows(vertex, node) || beforeUnknownReaders.contains(new Node(vertex, node)))
                && releasesByEventTime(new Node(vertex, node));
    }

    /** Returns true if stream time waits for the records that a node holds (docs/internals/order.md#holds). */
    public boolean holdsStreamTime(Vertex vertex, TopologyNode node) {
        return OperatorKind.DELAY.is(node) ? needsOrder(vertex, node.name()) : releasesToWindows(vertex, node.name());
    }

    /** Returns true if windows are known to follow a node. Only then may an {@code IdleOperator} change its results. */
    public boolean isBeforeWindows(Vertex vertex, String node) {
        return beforeWindows.contains(new Node(vertex, node));
    }

    /** Returns true if the results of any node can change when a record is processed at another time than its own. */
    boolean usesTime() {
        return nodes().anyMatch(node -> closesByTime(node)
                || is(node, OperatorSpec::isCustom)
                || is(node, OperatorKind.STREAM_TABLE_JOIN, OperatorKind.SUPPRESS_BY_TIME, OperatorKind.DEDUPLICATE)
                || hasStoreWithTime(node));
    }

    private boolean hasStoreWithTime(Node node) {
        return stores(node)
                .anyMatch(store -> store.shape().kind() != StoreShape.Kind.KEY_VALUE
                        || store.shape().isExpiring());
    }

    /** Returns true for windows, joins with a stream or a versioned table, watermarks, and unknown readers. */
    private boolean closesByTime(Node node) {
        if (!(nodes.get(node) instanceof ProcessorNode processor)) {
            return nodes.get(node) instanceof SourceNode source && source.watermarks() != null;
        }
        OrderedApplication application = node.vertex.application();
        return application.id().isEmpty()
                || OperatorKind.TIMERS.is(processor)
                || (processor.operator().joinsWithTable() && hasVersions(node))
                || stores(node)
                        .map(StoreSpec::name)
                        .anyMatch(store -> processor.mayWrite(List.of(store))
                                && !application
                                        .topology()
                                        .storeSerdes(store)
                                        .windows()
                                        .isEmpty());
    }

    /** Returns the entries with the times of a node and of the windows that wait for it, by application. */
    public Map<String, Set<String>> awaitingEntries(Vertex vertex, String name) {
        Node holder = new Node(vertex, name);
        Map<String, Set<String>> entries = new HashMap<>();
        nodes.forEach((node, found) -> {
            if (found instanceof ProcessorNode processor
                    && !processor.stores().isEmpty()
                    && (node.equals(holder) || closesByTime(node))
                    && (withSameTimestamps(node).contains(holder) || combinesWithOtherInput(node, holder))) {
                OrderedApplication application = node.vertex.application();
                entries.computeIfAbsent(application.id(), any -> new HashSet<>())
                        .addAll(OperatorTimes.postponedEntries(application
                                .topology()
                                .storedName(processor.stores().get(0))));
            }
        });
        return entries;
    }

    /**
     * Returns true if a window gets the results of a holder and also other records. Their timestamps are then comparable,
     * even behind a processor. Otherwise the holder could follow its own results, which may have got later timestamps.
     */
    private boolean combinesWithOtherInput(Node window, Node holder) {
        List<Node> sides = writersOfStores(holder).toList();
        Set<Node> upstream = Reachable.from(
                Stream.concat(Stream.of(window), writersOfStores(window)).toList(),
                node -> sides.contains(node) ? Stream.empty() : before(node));
        return upstream.contains(holder)
                && upstream.stream().anyMatch(node -> before(node).findAny().isEmpty());
    }

    /** Returns the sources from which the records of a source have their timestamps, or none if that is unknown. */
    public Map<SourceNode, Vertex> originsOfTimestamps(Vertex reader, SourceNode source) {
        Map<SourceNode, Vertex> origins = new IdentityHashMap<>();
        for (Node node : withSameTimestamps(new Node(reader, source.name()))) {
            if (!maySetTimestamps(node) && before(node).findAny().isPresent()) {
                continue;
            }
            if (!(nodes.get(node) instanceof SourceNode origin)) {
                return Map.of();
            }
            origins.put(origin, node.vertex);
        }
        return origins;
    }

    /** Returns the inputs of a sub-topology whose holds reach an output, also through stores. All are topics of the log. */
    public Stream<String> inputsBefore(Vertex vertex, String output) {
        List<Node> sinks =
                vertex.sinksOf(output).map(name -> new Node(vertex, name)).toList();
        return Reachable.from(
                        sinks,
                        node -> Stream.concat(
                                parents(node),
                                stores(node)
                                        .filter(store -> !(nodes.get(node) instanceof ProcessorNode user
                                                && HoldGraph.ignoresTime(user, store)))
                                        .flatMap(store -> HoldGraph.usersOf(vertex.subTopology(), store))
                                        .map(user -> new Node(vertex, user.name()))))
                .stream()
                .flatMap(node ->
                        nodes.get(node) instanceof SourceNode source ? source.topics().stream() : Stream.empty())
                .map(vertex.application()::logTopic);
    }

    /** Returns a node, and the nodes before it up to those that may set timestamps. */
    private Set<Node> withSameTimestamps(Node last) {
        return Reachable.from(List.of(last), node -> maySetTimestamps(node) ? Stream.empty() : before(node));
    }

    private boolean maySetTimestamps(Node node) {
        return node.vertex.application().isSummary()
                || (nodes.get(node) instanceof SourceNode source && source.timestampExtractor() != null)
                || (nodes.get(node) instanceof ProcessorNode processor
                        && processor.operator().isCustom());
    }

    private boolean hasVersions(Node node) {
        return stores(node).anyMatch(store -> store.shape().kind() == StoreShape.Kind.VERSIONED);
    }

    /**
     * Returns true for a join whose table has the event times of a source, unless its records have waited and the table has no versions.
     * A row that is newer than its record, or that follows a newer record, then shows that the input is out of order.
     */
    boolean joinsEventTimes(Vertex vertex, String name) {
        Node join = new Node(vertex, name);
        List<Node> tables =
                writersOfStores(join).filter(each -> !each.equals(join)).toList();
        return is(join, OperatorKind.STREAM_TABLE_JOIN)
                && !tables.isEmpty()
                && tables.stream().allMatch(table -> is(table, OperatorKind.TABLE_SOURCE) && hasEventTimes(table))
                && (hasVersions(join)
                        || Reachable.from(before(join).toList(), this::before).stream()
                                .noneMatch(each -> is(each, OperatorKind.DELAY) || releasesByEventTime(each)));
    }

    private boolean hasEventTimes(Node node) {
        return withSameTimestamps(node).stream()
                .anyMatch(each -> nodes.get(each) instanceof SourceNode source && source.timestampExtractor() != null);
    }

    /** Describes the joins with a table whose records are released at a moment that the input does not determine. */
    List<String> joinsOutOfOrder(Vertex vertex) {
        return vertex.subTopology().nodes().stream()
                .filter(node -> node instanceof ProcessorNode join
                        && join.operator().joinsWithTable()
                        && !join.stores().isEmpty())
                .map(join -> new Node(vertex, join.name()))
                .filter(join -> !hasVersions(join))
                .flatMap(
                        join -> Reachable.from(before(join).toList(), this::before).stream()
                                .filter(this::leavesOrder)
                                .limit(1)
                                .map(
                                        holder -> join.label() + " gives a record that has waited in " + holder.label()
                                                + " the row of the moment at which it is released. For the row of its timestamp, join first, or use a versioned table"))
                .toList();
    }

    private boolean leavesOrder(Node node) {
        return nodes.get(node) instanceof ProcessorNode processor
                && (processor.operator().kind() == OperatorKind.DELAY
                        || (releasesByEventTime(node) && dependsOnArrival(node.vertex)));
    }

    /** Returns true if the moment at which time advances depends on when records arrive. */
    private boolean dependsOnArrival(Vertex vertex) {
        return graph.watermarkBoundMs(vertex) >= 0 || vertex.application().waitMs() != 0;
    }

    boolean releasesByEventTime(Node node) {
        return stores(node)
                .anyMatch(store -> node.vertex
                                .application()
                                .topology()
                                .storeSerdes(store.name())
                                .release()
                        == StoreSerdes.Release.BY_EVENT_TIME);
    }

    Stream<StoreSpec> stores(Node node) {
        return node.vertex.subTopology().stores().stream()
                .filter(store -> nodes.get(node) instanceof ProcessorNode processor
                        && processor.stores().contains(store.name()));
    }

    private boolean observes(Node node) {
        if (endsRepartitionedStream(node) || selectsUpdates(node)) {
            return true;
        }
        if (!(nodes.get(node) instanceof ProcessorNode processor)) {
            return false;
        }
        if (processor.stores().isEmpty() && !processor.operator().isTableSource()) {
            return processor.operator().isCustom();
        }
        return hasStoreWithTime(node)
                || switch (processor.operator().kind()) {
                    case COUNT -> receivesUpdates(node);
                    case TABLE_SOURCE -> !hasOneSequence(node);
                    case DELAY, TO_STREAM -> false;
                    default -> !converges(node) && !selects(node);
                };
    }

    /**
     * A filter for negative balances must see the balance -20, although the next record of the same commit makes it 30. So
     * must a function that may choose a key, topic or partition by the value (docs/internals/order.md#the-planner).
     */
    private boolean selectsUpdates(Node node) {
        boolean isSelecting = selects(node) || (nodes.get(node) instanceof SinkNode sink && sink.mayRouteByValue());
        return isSelecting
                && Reachable.from(List.of(node), each -> keepsState(each) ? Stream.empty() : before(each)).stream()
                        .anyMatch(each -> is(each, OperatorKind.TO_STREAM));
    }

    private boolean selects(Node node) {
        return changesKeys(node) || is(node, OperatorKind.FILTER, OperatorKind.BRANCH, OperatorKind.FLAT_MAP_VALUES);
    }

    private boolean changesKeys(Node node) {
        return is(node, OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.FLAT_MAP);
    }

    /** Returns true if the final rows of a node depend only on those of its input tables. */
    private boolean converges(Node node) {
        return is(node, OperatorKind.DERIVED_TABLE, OperatorKind.TABLE_JOIN, OperatorKind.FOREIGN_KEY_JOIN);
    }

    private boolean is(Node node, OperatorKind... anyOf) {
        return nodes.get(node) instanceof ProcessorNode processor
                && List.of(anyOf).contains(processor.operator().kind());
    }

    /** Behind a repartitioning, one task has all records of a key, so a consumer or {@code foreach} can see their order. */
    private boolean endsRepartitionedStream(Node node) {
        OrderedApplication application = node.vertex.application();
        boolean isLast = nodes.get(node) instanceof SinkNode sink
                ? !application.topology().isRepartition(sink.topic())
                : node.vertex.subTopology().childrenOf(node.name).isEmpty();
        return isLast
                && Reachable.from(List.of(node), each -> keepsState(each) ? Stream.empty() : parents(each)).stream()
                        .anyMatch(this::isRepartitioned);
    }

    /** Returns true for a source that can get the records of one key from several tasks. */
    private boolean isRepartitioned(Node node) {
        List<Node> sinks = nodes.get(node) instanceof SourceNode ? before(node).toList() : List.of();
        return sinks.size() > 1 || Reachable.from(sinks, this::parents).stream().anyMatch(this::movesKeys);
    }

    private boolean movesKeys(Node node) {
        OrderedApplication application = node.vertex.application();
        if (nodes.get(node) instanceof SinkNode sink) {
            return application.isSummary() || application.topology().isRepartition(sink.topic());
        }
        return is(node, OperatorKind.PROCESSOR) || changesKeys(node);
    }

    private boolean keepsState(Node node) {
        return nodes.get(node) instanceof ProcessorNode processor
                && !processor.stores().isEmpty()
                && processor.operator().kind() != OperatorKind.DELAY;
    }

    /** How many updates a table has depends on caches and on order. */
    private boolean receivesUpdates(Node node) {
        return Reachable.from(before(node).toList(), this::before).stream().anyMatch(this::keepsState);
    }

    /** Returns true if the rows of a table come from one partition of the input, or end with the same values in any order. */
    private boolean hasOneSequence(Node table) {
        List<Node> parents = before(table).toList();
        TopologyNode parent = parents.size() == 1 ? nodes.get(parents.get(0)) : null;
        return parent instanceof SourceNode source
                ? source.topics().size() == 1
                        && before(parents.get(0)).findAny().isEmpty()
                : parent != null && converges(parents.get(0));
    }

    /** Returns the parents of a node, or the sinks that write the topics of a source. */
    Stream<Node> before(Node node) {
        if (nodes.get(node) instanceof SourceNode source) {
            return source.topics().stream()
                    .map(node.vertex.application()::logTopic)
                    .flatMap(this::sinks);
        }
        return parents(node);
    }

    private Stream<Node> parents(Node node) {
        return Stream.ofNullable(nodes.get(node))
                .flatMap(each -> each.parents().stream())
                .map(name -> new Node(node.vertex, name));
    }

    private Stream<Node> sinks(String topic) {
        return graph.writers(topic).stream()
                .flatMap(vertex -> vertex.sinksOf(topic).map(name -> new Node(vertex, name)));
    }

    /** All sources of a task advance its watermark, and the stream time of its processors. */
    private Stream<Node> clockSources(Node node) {
        boolean seesTaskTime = nodes.get(node) instanceof ProcessorNode processor
                && (processor.operator().isCustom() || graph.watermarkBoundMs(node.vertex) >= 0);
        return seesTaskTime
                ? node.vertex.subTopology().sources().stream().map(source -> new Node(node.vertex, source.name()))
                : Stream.empty();
    }

    Stream<Node> writersOfStores(Node node) {
        List<String> stores = nodes.get(node) instanceof ProcessorNode processor ? processor.stores() : List.of();
        return stores.isEmpty()
                ? Stream.empty()
                : node.vertex.subTopology().nodes().stream()
                        .filter(other -> other instanceof ProcessorNode user && user.mayWrite(stores))
                        .map(other -> new Node(node.vertex, other.name()));
    }
}

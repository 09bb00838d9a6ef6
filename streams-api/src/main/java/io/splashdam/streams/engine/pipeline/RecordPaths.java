package io.splashdam.streams.engine.pipeline;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes.Release;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the records of a topic through the operators of all applications of a pipeline. Immutable.
 *
 * <p>Records <i>pass</i> the nodes to which they or their results are forwarded, also through topics. They <i>affect</i> these
 * nodes, and also the joins that read their tables, and the nodes behind these joins.
 *
 * <pre>
 *   shops  ─► table ┄┐                 The shops pass the table, and affect the join and the sink.
 *   orders ───────► join ─► sink       The orders pass the join and the sink, and look up the shops.
 * </pre>
 */
public final class RecordPaths {
    private static final Set<OperatorKind> KEEPING_ROWS_APART = EnumSet.of(
            OperatorKind.TABLE_SOURCE,
            OperatorKind.DERIVED_TABLE,
            OperatorKind.PASS,
            OperatorKind.FILTER,
            OperatorKind.MAP_VALUES);

    private final List<Node> nodes = new ArrayList<>();

    /**
     * Names a topic that affects a join.
     *
     * @param isTable false if the records that affect the join are read as a stream
     */
    public record Lookup(String topic, boolean isTable) {}

    public RecordPaths(List<TopologyOutline> applications) {
        for (TopologyOutline app : applications) {
            for (SubTopology subTopology : app.topology.subTopologies()) {
                subTopology.nodes().forEach(node -> nodes.add(new Node(app, subTopology, node, false)));
            }
            for (SubTopology subTopology : app.topology.globals()) {
                nodes.add(new Node(app, subTopology, subTopology.sources().get(0), true));
            }
        }
        for (Node node : nodes) {
            nodes.stream().filter(node::sendsTo).forEach(node.children::add);
            nodes.stream().filter(node::fillsTableOf).forEach(node.joins::add);
        }
    }

    // ---------------------------------------------------------------- how a topic is read

    /** Returns the ids of the applications that read a topic, and not only for a global store. */
    public Set<String> readers(String topic) {
        return applicationsOf(sources(topic).filter(source -> !source.isGlobal));
    }

    /** Returns true if a reader extracts event times from a topic. */
    public boolean hasEventTimes(String topic) {
        return sources(topic).anyMatch(Node::extractsTimes);
    }

    /** Returns true if a topic is read as a table or for a global store. */
    public boolean isTable(String topic) {
        return sources(topic).anyMatch(source -> source.isGlobal || source.readsTable());
    }

    /** Returns true if no application reads a topic as a stream or for a global store. */
    public boolean isOnlyTable(String topic) {
        return sources(topic).allMatch(Node::readsTable);
    }

    /** Returns true if each reader takes a topic for a table, or lets its records pass {@code deduplicate} before any other state or output. */
    public boolean ignoresRepeats(String topic) {
        return sources(topic).allMatch(source -> source.isGlobal || source.readsTable() || deduplicatesFirst(source));
    }

    private static boolean deduplicatesFirst(Node source) {
        List<Node> first =
                Reachable.from(List.of(source), node -> node.hasState() ? Stream.empty() : node.children.stream())
                        .stream()
                        .filter(node -> node.hasState() || node.children.isEmpty())
                        .toList();
        return first.stream().allMatch(each -> OperatorKind.DEDUPLICATE.is(each.node));
    }

    /** Returns true if a topic is read for a global store, or as a table by tasks that also read a stream. */
    public boolean isTableBesideStream(String topic) {
        return sources(topic).anyMatch(Node::readsTableBesideStream);
    }

    /** Returns true if a topic only fills tables that have neither versions nor event times. */
    public boolean needsOnlyLastRows(String topic) {
        return sources(topic).allMatch(source -> source.isGlobal || fillsOnlyPlainTables(source));
    }

    private static boolean fillsOnlyPlainTables(Node source) {
        return source.readsTable()
                && !source.extractsTimes()
                && source.children.stream()
                        .allMatch(child -> child.is(table -> table.operator().isTableSource())
                                && !child.hasWindows()
                                && !child.hasVersions());
    }

    // ---------------------------------------------------------------- what its records pass

    /** Returns the ids of the applications that the records of a topic pass. */
    public Set<String> passedApplications(String topic) {
        return applicationsOf(passed(topic).stream());
    }

    /** Returns a topic, and the topics that its records pass and that applications read. */
    public Set<String> passedTopics(String topic) {
        return topicsOf(passed(topic).stream());
    }

    /** Returns true if the rows of the tables that a topic fills have event times. */
    public boolean hasTimedRows(String topic) {
        return isTableBesideStream(topic)
                ? sources(topic).filter(Node::readsTableBesideStream).anyMatch(Node::extractsTimes)
                : passed(topic).stream().anyMatch(Node::extractsTimes);
    }

    public boolean passesWindows(String topic) {
        return passed(topic).stream().anyMatch(Node::hasWindows);
    }

    public boolean passesVersionedTable(String topic) {
        return passed(topic).stream().anyMatch(Node::hasVersions);
    }

    /** Returns true if the records of a topic pass a join with a table, or a processor that may be one. */
    public boolean passesJoin(String topic) {
        return passed(topic).stream().anyMatch(Node::mayJoin);
    }

    /**
     * Returns true if a record could be late for windows, because a newer record of a topic has preceded it. Rows with a
     * logical time hold windows open for each other, but not for the sorted records of another input.
     */
    public boolean needsOrderOfTimestamps(String topic) {
        List<Node> windows = passed(topic).stream().filter(Node::hasWindows).toList();
        Stream<Node> otherInputs = nodes.stream()
                .filter(node -> !node.topics().isEmpty() && !node.topics().contains(topic))
                .filter(source -> nodes.stream().noneMatch(writer -> writer.children.contains(source)));
        return !windows.stream().allMatch(Node::waitsForHolds) || !Collections.disjoint(passed(otherInputs), windows);
    }

    /** Returns true if a topic gets the updates of a table, and not only final results. */
    public boolean hasUpdates(String topic) {
        List<Node> tables = nodes.stream().filter(Node::isTable).toList();
        return Reachable.from(tables, node -> node.hasFinalResults() ? Stream.empty() : node.children.stream()).stream()
                .anyMatch(each -> each.node instanceof SinkNode sink && topic.equals(sink.topic()));
    }

    // ---------------------------------------------------------------- lookups

    /** Returns true if other records are joined with a table that depends on a topic, and that is not global. */
    public boolean isLookedUp(String topic) {
        Set<Node> passed = passed(topic);
        return affected(sources(topic)).stream().anyMatch(node -> node.mayJoin() && !passed.contains(node));
    }

    /** Returns the topics of the global stores that depend on a topic. */
    public Set<String> affectedGlobalTopics(String topic) {
        return topicsOf(affected(sources(topic)).stream().filter(node -> node.isGlobal));
    }

    /** Returns true if a topic affects a join in an application that does not read the topic. */
    public boolean isJoinedByAnotherApplication(String topic) {
        return !readers(topic)
                .containsAll(applicationsOf(affected(sources(topic)).stream().filter(Node::mayJoin)));
    }

    /**
     * Returns the inputs that have to precede the records of a topic: those that it looks up, those that these look up, and so on.
     * Inputs that are merged before a join look up each other, so the result then has the topic itself.
     */
    public Set<Lookup> predecessors(String topic, Predicate<String> isInput) {
        Function<String, Stream<Lookup>> ofStream =
                each -> isTableBesideStream(each) ? Stream.empty() : otherLookups(each, isInput);
        return Reachable.from(ofStream.apply(topic).toList(), other -> ofStream.apply(other.topic()));
    }

    /** Returns the {@link #lookups} of other topics that are inputs. */
    public Stream<Lookup> otherLookups(String topic, Predicate<String> isInput) {
        return lookups(topic).stream().filter(other -> !other.topic().equals(topic) && isInput.test(other.topic()));
    }

    /** Returns the topics that affect the joins which the records of a topic pass. That includes the topic itself. */
    public List<Lookup> lookups(String topic) {
        List<Node> joins = passed(topic).stream().filter(Node::mayJoin).toList();
        return nodes.stream()
                .filter(node -> !node.topics().isEmpty() && !Collections.disjoint(affected(Stream.of(node)), joins))
                .flatMap(source -> source.topics().stream()
                        .filter(other -> other.equals(topic) || !source.topics().contains(topic))
                        .map(other -> new Lookup(other, source.readsTable())))
                .toList();
    }

    /**
     * Returns true if a new row of a table can change only the results of the events that found no row. That is not so if the
     * rows are aggregated or joined before they are looked up, or if a processor of the user may read them.
     */
    public boolean isOnlyLookedUpByKey(String table) {
        if (!isLookedUp(table) && affectedGlobalTopics(table).isEmpty()) {
            return true;
        }
        Set<Node> affected = affected(sources(table));
        Set<String> globalReaders = applicationsOf(sources(table).filter(source -> source.isGlobal));
        return passed(table).stream().allMatch(Node::keepsRowsApart)
                && nodes.stream()
                        .filter(node ->
                                affected.contains(node) || globalReaders.contains(node.app.config.applicationId()))
                        .noneMatch(node -> node.is(own -> own.operator().isCustom()));
    }

    // ---------------------------------------------------------------- how a topic is written

    /** Says what the records of an output are. */
    public enum Output {
        /** Each record counts. */
        EVENTS,
        /** The records are updates of a table, of which a cache may have merged any number. */
        UPDATES,
        /** The same, but their keys may not be those of the table. */
        UPDATES_WITH_NEW_KEYS
    }

    /** Returns what the applications write to a topic. A filter gets each update of a table, so its results are events. */
    public Output outputTo(String topic) {
        Set<Node> last = before(sinks(topic), Node::forwardsEachRecord);
        List<Node> tables = last.stream()
                .filter(each -> OperatorKind.TO_STREAM.is(each.node))
                .toList();
        if (tables.isEmpty()) {
            return Output.EVENTS;
        }
        if (last.stream().noneMatch(Node::mapsKeys)) {
            return Output.UPDATES;
        }
        return hasFinalResults(tables) ? Output.EVENTS : Output.UPDATES_WITH_NEW_KEYS;
    }

    /** Returns true if the last operators with state before some nodes emit each row only once. */
    private boolean hasFinalResults(List<Node> last) {
        return before(last.stream(), node -> !node.hasState()).stream()
                .filter(Node::hasState)
                .allMatch(each -> each.releasesByEventTime() && !OperatorKind.SUPPRESS_BY_TIME.is(each.node));
    }

    private Stream<Node> sinks(String topic) {
        return nodes.stream()
                .filter(each ->
                        each.node instanceof SinkNode sink && sink.topic().equals(topic));
    }

    /** Returns some nodes, and those before them up to and including the first ones that are not passed. */
    private Set<Node> before(Stream<Node> last, Predicate<Node> isPassed) {
        return Reachable.from(
                last.toList(),
                node -> isPassed.test(node)
                        ? nodes.stream().filter(other -> other.children.contains(node) || other.joins.contains(node))
                        : Stream.empty());
    }

    private Stream<Node> sources(String topic) {
        return nodes.stream().filter(node -> node.topics().contains(topic));
    }

    private Set<Node> passed(String topic) {
        return passed(sources(topic));
    }

    private static Set<Node> passed(Stream<Node> sources) {
        return Reachable.from(sources.toList(), node -> node.children.stream());
    }

    private static Set<Node> affected(Stream<Node> sources) {
        return Reachable.from(sources.toList(), node -> Stream.concat(node.children.stream(), node.joins.stream()));
    }

    private static Set<String> applicationsOf(Stream<Node> some) {
        return some.map(node -> node.app.config.applicationId()).collect(Collectors.toSet());
    }

    private static Set<String> topicsOf(Stream<Node> some) {
        return some.flatMap(node -> node.topics().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Adds its application to a node, because the names of nodes are unique only there. Each exists once. */
    private static final class Node {
        final List<Node> children = new ArrayList<>();

        /** The joins that read a store which this node writes. */
        final List<Node> joins = new ArrayList<>();

        private final TopologyOutline app;
        private final SubTopology subTopology;
        private final TopologyNode node;
        private final boolean isGlobal;

        Node(TopologyOutline app, SubTopology subTopology, TopologyNode node, boolean isGlobal) {
            this.app = app;
            this.subTopology = subTopology;
            this.node = node;
            this.isGlobal = isGlobal;
        }

        /** Returns the topics of a source, without repartition topics. */
        List<String> topics() {
            return node instanceof SourceNode source
                    ? source.topics().stream()
                            .filter(topic -> !app.topology.isRepartition(topic))
                            .toList()
                    : List.of();
        }

        boolean sendsTo(Node next) {
            boolean isSameApplication = next.app.equals(app);
            if (node instanceof SinkNode sink) {
                return next.node instanceof SourceNode source
                        && source.topics().contains(sink.topic())
                        && (isSameApplication || !app.topology.isRepartition(sink.topic()));
            }
            return isSameApplication && next.node.parents().contains(node.name());
        }

        boolean fillsTableOf(Node other) {
            return other.app.equals(app)
                    && !mayJoin()
                    && other.is(join -> join.mayJoinWithTable() && is(writer -> writer.mayWrite(join.stores())));
        }

        boolean extractsTimes() {
            return node instanceof SourceNode source
                    && !isGlobal
                    && (source.timestampExtractor() != null
                            || app.config.originals().containsKey("default.timestamp.extractor"));
        }

        boolean readsTable() {
            return node instanceof SourceNode source && subTopology.isReadAsTable(source);
        }

        boolean readsTableBesideStream() {
            return isGlobal || (readsTable() && !subTopology.sources().stream().allMatch(subTopology::isReadAsTable));
        }

        boolean is(Predicate<ProcessorNode> test) {
            return node instanceof ProcessorNode processor && test.test(processor);
        }

        boolean mayJoin() {
            return is(ProcessorNode::mayJoinWithTable);
        }

        /** A join only reads the stores of its table. */
        boolean hasState() {
            return is(processor ->
                    !processor.stores().isEmpty() && !processor.operator().joinsWithTable());
        }

        boolean isTable() {
            return is(processor -> processor.operator().kind().isAggregation()
                    || processor.operator().kind() == OperatorKind.TABLE_SOURCE);
        }

        boolean hasFinalResults() {
            return OperatorKind.TIMERS.is(node) || releasesByEventTime();
        }

        boolean keepsRowsApart() {
            return !is(processor ->
                    !KEEPING_ROWS_APART.contains(processor.operator().kind()));
        }

        boolean forwardsEachRecord() {
            return !(node instanceof ProcessorNode)
                    || OperatorKind.PASS.is(node)
                    || OperatorKind.MAP_VALUES.is(node)
                    || mapsKeys();
        }

        boolean mapsKeys() {
            return OperatorKind.SELECT_KEY.is(node) || OperatorKind.MAP.is(node);
        }

        boolean releasesByEventTime() {
            return is(processor -> processor.stores().stream()
                    .filter(app.topology.storeNames()::contains)
                    .anyMatch(store -> app.topology.storeSerdes(store).release() == Release.BY_EVENT_TIME));
        }

        boolean hasWindows() {
            return new Upstream(app.topology).hasWindows(node);
        }

        boolean hasVersions() {
            return is(processor -> subTopology.stores().stream()
                    .filter(store -> processor.stores().contains(store.name()))
                    .anyMatch(store -> store.shape().kind() == StoreShape.Kind.VERSIONED));
        }

        boolean waitsForHolds() {
            String waitMs = String.valueOf(app.config.originals().get("late.records.wait.ms"));
            return app.isOrderedByTime() && !waitMs.strip().equals("0");
        }
    }
}

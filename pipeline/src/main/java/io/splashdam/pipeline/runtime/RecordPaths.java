package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the records of a topic through the operators of all applications. Immutable. */
final class RecordPaths {
    private static final Set<OperatorKind> KEEPING_ROWS_APART = EnumSet.of(
            OperatorKind.TABLE_SOURCE,
            OperatorKind.DERIVED_TABLE,
            OperatorKind.PASS,
            OperatorKind.FILTER,
            OperatorKind.MAP_VALUES);

    private final List<Step> steps = new ArrayList<>();

    /** Represents a node of a topology. */
    static final class Step {
        final PipelineApplication app;
        private final boolean isGlobal;
        private final SubTopology part;
        private final TopologyNode node;

        private Step(PipelineApplication app, SubTopology part, TopologyNode node, boolean isGlobal) {
            this.app = app;
            this.part = part;
            this.node = node;
            this.isGlobal = isGlobal;
        }

        boolean hasEventTime() {
            return node instanceof SourceNode source
                    && !isGlobal
                    && (source.timestampExtractor() != null
                            || app.config().originals().containsKey("default.timestamp.extractor"));
        }

        Collection<String> globalTopics() {
            return isGlobal ? ((SourceNode) node).topics() : List.of();
        }

        /** Returns the topics of a source. */
        Stream<String> topics() {
            return node instanceof SourceNode source ? source.topics().stream() : Stream.empty();
        }

        boolean readsTable() {
            return node instanceof SourceNode source && part.isReadAsTable(source);
        }

        /** Returns true for the source of a table or of a global store. */
        boolean fillsTable() {
            return isGlobal || readsTable();
        }

        /** Returns true if a source only fills tables that have neither versions nor event times. */
        boolean needsOnlyLastRows() {
            return isGlobal
                    || (readsTable()
                            && !hasEventTime()
                            && part.childrenOf(node.name()).stream().allMatch(this::isTableWithoutVersions));
        }

        private boolean isTableWithoutVersions(TopologyNode child) {
            return child instanceof ProcessorNode processor
                    && processor.operator().isTableSource()
                    && !new Step(app, part, child, false).closesByTime();
        }

        boolean readsTableBesideStream() {
            return isGlobal || (readsTable() && !part.sources().stream().allMatch(part::isReadAsTable));
        }

        boolean reads(String topic) {
            return node instanceof SourceNode source && source.topics().contains(topic);
        }

        private boolean sendsTo(Step next) {
            if (node instanceof SinkNode sink) {
                return next.reads(sink.topic())
                        && (next.app.equals(app) || !app.topology().isRepartition(sink.topic()));
            }
            return next.node.parents().contains(node.name()) && next.app.equals(app);
        }

        private boolean fillsTableOf(Step other) {
            return node instanceof ProcessorNode writer
                    && other.node instanceof ProcessorNode join
                    && join.mayJoinWithTable()
                    && !writer.mayJoinWithTable()
                    && writer.mayWrite(join.stores())
                    && other.app.equals(app);
        }

        boolean mayJoin() {
            return node instanceof ProcessorNode join && join.mayJoinWithTable();
        }

        private boolean isCustom() {
            return node instanceof ProcessorNode processor
                    && processor.operator().isCustom();
        }

        private boolean keepsRowsApart() {
            return !(node instanceof ProcessorNode processor)
                    || KEEPING_ROWS_APART.contains(processor.operator().kind());
        }

        boolean hasWindows() {
            return new Upstream(app.topology()).hasWindows(node);
        }

        /** Returns true for windows and versioned tables. The inputs before them wait for the end of a load. */
        boolean closesByTime() {
            return hasWindows() || keepsVersions();
        }

        boolean keepsVersions() {
            return node instanceof ProcessorNode processor
                    && part.stores().stream()
                            .filter(store -> processor.stores().contains(store.name()))
                            .anyMatch(store -> store.shape().kind() == StoreShape.Kind.VERSIONED);
        }

        private boolean waitsForHolds() {
            Map<String, Object> settings = app.config().originals();
            return TaskOrder.isByTime(settings)
                    && !String.valueOf(settings.get("late.records.wait.ms"))
                            .strip()
                            .equals("0");
        }
    }

    RecordPaths(List<PipelineApplication> applications) {
        for (PipelineApplication app : applications) {
            for (SubTopology part : app.topology().subTopologies()) {
                part.nodes().forEach(node -> steps.add(new Step(app, part, node, false)));
            }
            for (SubTopology part : app.topology().globals()) {
                steps.add(new Step(app, part, part.sources().get(0), true));
            }
        }
    }

    Stream<Step> readers(String topic) {
        return steps.stream().filter(step -> step.reads(topic));
    }

    /** Returns the steps that the records of a topic pass. */
    Set<Step> passed(String topic) {
        return passed(readers(topic).toList());
    }

    private Set<Step> passed(List<Step> inputs) {
        return Reachable.from(inputs, step -> steps.stream().filter(step::sendsTo));
    }

    /**
     * Returns true if a record could be late for windows, because a newer record of a topic has preceded it. Rows with a
     * logical time hold windows open for each other, but not for the sorted records of another input.
     */
    boolean needsOrderOfTimestamps(String topic) {
        List<Step> windows = passed(topic).stream().filter(Step::hasWindows).toList();
        return !windows.stream().allMatch(Step::waitsForHolds)
                || !Collections.disjoint(passed(otherInputs(topic).toList()), windows);
    }

    /** Returns the steps whose results depend on a topic, also through the tables that they look up. */
    Set<Step> affected(String topic) {
        return affected(readers(topic).toList());
    }

    private Set<Step> affected(List<Step> inputs) {
        return Reachable.from(
                inputs, step -> steps.stream().filter(next -> step.sendsTo(next) || step.fillsTableOf(next)));
    }

    /**
     * Returns the number of joins whose tables depend on a topic. If orders are joined with customers, and refunds with
     * the result, then customers have the rank 2, orders 1 and refunds 0.
     */
    long rank(String topic) {
        Set<Step> passed = passed(topic);
        return affected(topic).stream()
                .filter(step -> step.isGlobal || (step.mayJoin() && !passed.contains(step)))
                .count();
    }

    /** Returns true if the records of some topics may be joined with a table that depends on another topic. */
    boolean mayLookUp(Collection<String> topics, String other) {
        return affected(other).stream().anyMatch(step -> step.isGlobal)
                || topics.stream().anyMatch(topic -> isLookedUp(other, topic));
    }

    /** Does the same without global tables. */
    boolean isLookedUp(String table, String byTopic) {
        Set<Step> affected = affected(table);
        return passed(byTopic).stream().anyMatch(step -> step.mayJoin() && affected.contains(step));
    }

    /**
     * Returns true if a new row of a table can change only the results of the events that found no row. That is not so if the
     * rows are aggregated or joined before they are looked up, or if a processor of the user may read them.
     */
    boolean isOnlyLookedUpByKey(String table) {
        boolean isLookedUp = rank(table) > 0;
        boolean isPlain = passed(table).stream().allMatch(Step::keepsRowsApart);
        boolean hasProcessor = steps.stream()
                .filter(step -> readers(table).anyMatch(reader -> reader.isGlobal && reader.app.equals(step.app))
                        || affected(table).contains(step))
                .anyMatch(Step::isCustom);
        return !isLookedUp || (isPlain && !hasProcessor);
    }

    /** Returns true if other records are joined with a table that depends on a topic, and that is not global. */
    boolean isLookedUp(String table) {
        Set<Step> passed = passed(table);
        return affected(table).stream().anyMatch(step -> step.mayJoin() && !passed.contains(step));
    }

    /** Returns true if a topic affects a join in an application that does not read the topic. */
    boolean isJoinedByAnotherApplication(String topic) {
        return affected(topic).stream().anyMatch(step -> step.mayJoin() && !isReadByTasks(topic, step.app));
    }

    /** Returns true if an application reads a topic, and not only for a global store. */
    boolean isReadByTasks(String topic, PipelineApplication app) {
        return readers(topic).anyMatch(step -> step.app.equals(app) && !step.isGlobal);
    }

    /** Returns the other inputs of the pipeline on which the joins and processors that a topic passes depend. */
    List<Step> lookedUp(String topic) {
        List<Step> joins = passed(topic).stream().filter(Step::mayJoin).toList();
        return otherInputs(topic)
                .filter(input -> !Collections.disjoint(affected(List.of(input)), joins))
                .toList();
    }

    /** Returns the readers of all other topics that no application writes. */
    private Stream<Step> otherInputs(String topic) {
        return steps.stream()
                .filter(step -> step.node instanceof SourceNode && !step.reads(topic))
                .filter(input -> steps.stream().noneMatch(writer -> writer.sendsTo(input)));
    }
}

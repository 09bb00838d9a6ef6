package io.splashdam.connect.pipeline;

import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Reachable;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the records of a topic through the operators of all applications. Immutable. */
final class RecordPaths {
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

        boolean readsTable() {
            return node instanceof SourceNode source && part.isReadAsTable(source);
        }

        boolean readsTableBesideStream() {
            return isGlobal || (readsTable() && !part.sources().stream().allMatch(part::isReadAsTable));
        }

        private boolean reads(String topic) {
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

        private boolean mayJoin() {
            return node instanceof ProcessorNode join && join.mayJoinWithTable();
        }

        private boolean mayUseTime() {
            return new Upstream(app.topology()).hasWindows(node)
                    || (mayJoin() && ((ProcessorNode) node).operator().isCustom());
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
        return Reachable.from(readers(topic).toList(), step -> steps.stream().filter(step::sendsTo));
    }

    /** Returns the steps whose results depend on a topic, also through the tables that they look up. */
    Set<Step> affected(String topic) {
        return Reachable.from(
                readers(topic).toList(),
                step -> steps.stream().filter(next -> step.sendsTo(next) || step.fillsTableOf(next)));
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
        Set<Step> affected = affected(other);
        return affected.stream().anyMatch(step -> step.isGlobal)
                || topics.stream()
                        .flatMap(topic -> passed(topic).stream())
                        .anyMatch(step -> step.mayJoin() && affected.contains(step));
    }

    /** Returns true if the records of a topic can precede everything but the rows of some tables without harm. */
    boolean needsOnly(String topic, Collection<String> tables) {
        Set<Step> passed = passed(topic);
        List<Step> joins = passed.stream().filter(Step::mayJoin).toList();
        return passed.stream().noneMatch(Step::mayUseTime)
                && steps.stream()
                        .filter(step -> step.node instanceof SourceNode && !passed.contains(step))
                        .filter(input -> joins.stream().anyMatch(join -> join.part.equals(input.part)))
                        .allMatch(input -> input.readsTable() && tables.stream().anyMatch(input::reads));
    }
}

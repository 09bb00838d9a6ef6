package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the nodes of a task that a record can have passed before a step has failed. They decide how its dead letter is replayed
 * without repeating any result. Pure.
 *
 * @param nodes parents first, so the failed step is the last one
 */
record LetterPath(SubTopology stage, List<TopologyNode> nodes) {
    /** These steps keep nothing, and forward at most one record for each that they receive. */
    private static final Set<OperatorKind> REPEATABLE = EnumSet.of(
            OperatorKind.PASS,
            OperatorKind.MAP_VALUES,
            OperatorKind.FILTER,
            OperatorKind.BRANCH,
            OperatorKind.SELECT_KEY,
            OperatorKind.MAP,
            OperatorKind.STREAM_TABLE_JOIN);

    private static final Set<OperatorKind> TABLES = EnumSet.of(
            OperatorKind.TABLE_SOURCE,
            OperatorKind.DERIVED_TABLE,
            OperatorKind.COUNT,
            OperatorKind.AGGREGATE,
            OperatorKind.TOP_N,
            OperatorKind.REGROUP,
            OperatorKind.TABLE_TRANSFORMER,
            OperatorKind.TABLE_JOIN,
            OperatorKind.FOREIGN_KEY_JOIN);

    /** @param topic the topic from which the task has read the record, or null if that is unknown */
    static LetterPath of(SubTopology stage, @Nullable String topic, String step) {
        Set<String> before = new HashSet<>(Set.of(step));
        stage.nodes().reversed().stream()
                .filter(node -> before.contains(node.name()))
                .forEachOrdered(node -> before.addAll(node.parents()));
        List<TopologyNode> all = stage.nodes().stream()
                .filter(node -> before.contains(node.name()))
                .toList();
        Set<String> reached = new HashSet<>();
        for (TopologyNode node : all) {
            if (node instanceof SourceNode source
                    ? reads(source, topic)
                    : !Collections.disjoint(node.parents(), reached)) {
                reached.add(node.name());
            }
        }
        // A record of one input can release the waiting records of another one.
        return new LetterPath(
                stage,
                reached.contains(step)
                        ? all.stream()
                                .filter(node -> reached.contains(node.name()))
                                .toList()
                        : all);
    }

    private static boolean reads(SourceNode source, @Nullable String topic) {
        return topic != null && source.topics().contains(topic);
    }

    TopologyNode step() {
        return nodes.getLast();
    }

    private Stream<TopologyNode> earlier() {
        return nodes.stream().limit(nodes.size() - 1L);
    }

    /** Returns true if the record can pass the earlier steps again, because it has reached the failed one only once. */
    boolean isRepeatableFrom(@Nullable String topic) {
        return nodes.getFirst() instanceof SourceNode source
                && reads(source, topic)
                && earlier().skip(1).allMatch(node -> isAny(node, REPEATABLE))
                && copying()
                        .allMatch(node -> stage.childrenOf(node.name()).stream()
                                        .filter(nodes::contains)
                                        .count()
                                == 1);
    }

    /** Returns the nodes that have also passed the record to other steps. */
    List<TopologyNode> forks() {
        return copying()
                .filter(node -> stage.childrenOf(node.name()).size() > 1)
                .toList();
    }

    private Stream<TopologyNode> copying() {
        return earlier().filter(node -> !OperatorKind.BRANCH.is(node));
    }

    /** Returns true if the step may have received a change of a table that is not final. */
    boolean hasUpdates() {
        Set<String> updating = new HashSet<>();
        earlier().filter(node -> !OperatorKind.SUPPRESS_UNTIL_CLOSE.is(node)).forEachOrdered(node -> {
            if (isAny(node, TABLES) || !Collections.disjoint(node.parents(), updating)) {
                updating.add(node.name());
            }
        });
        return !Collections.disjoint(step().parents(), updating);
    }

    /** Returns true if the step has stored the record, or fails for something that it has stored earlier. */
    boolean keepsRecord() {
        return OperatorKind.STREAM_JOIN.is(step()) || OperatorKind.TIMERS.is(step());
    }

    private static boolean isAny(TopologyNode node, Set<OperatorKind> kinds) {
        return node instanceof ProcessorNode processor
                && kinds.contains(processor.operator().kind());
    }

    /** Returns a number that changes if the index of a node may mean another step. The numbers in generated names do not count. */
    static int layout(SubTopology stage) {
        List<String> names = stage.nodes().stream().map(TopologyNode::name).toList();
        String text = stage.nodes().stream()
                .map(node -> node.name().replaceAll("\\d{10}", "")
                        + node.parents().stream().map(names::indexOf).toList())
                .collect(Collectors.joining(","));
        return text.hashCode() | 1;
    }
}

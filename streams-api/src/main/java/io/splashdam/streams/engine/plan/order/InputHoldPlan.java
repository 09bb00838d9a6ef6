package io.splashdam.streams.engine.plan.order;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.Observers.Node;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the inputs of a pipeline that hold time ({@code InputHold}), and the nodes that their holds reach. These are the operators
 * for which a record can be late. The nodes before them only pass the holds on, so a processor or a time to live keeps its time.
 *
 * <p>Separately started applications count as producers, because their operators are unknown. Immutable.
 */
public final class InputHoldPlan {
    private final Observers observers;

    /** The operators for which a record can be late, and the nodes before them. The value is their shortest grace period. */
    private final Map<Node, Long> graceMs = new HashMap<>();

    /** The nodes whose time waits for holds. Behind an operator that holds records, a node cannot tell the holds apart. */
    private final Set<Node> waiting = new HashSet<>();

    private final Set<Node> beforeTimedOutput;

    /**
     * The nodes whose records reach windows without passing timers. Unlike windows, timers wait for no partition that is quiet. Neither does a
     * versioned table before timers or final results, because its hold would reach them.
     */
    private final Set<Node> beforeWindows;

    /** The nodes whose records reach timers without passing windows. An input has one hold, so windows beside the timers wait no longer than these. */
    private final Set<Node> beforeTimers;

    InputHoldPlan(PipelineGraph graph, Observers observers) {
        this.observers = observers;
        List<Node> closing = observers.nodes().filter(this::closesByTime).toList();
        for (Node last : closing) {
            long ofLastMs = graceMs(last);
            Reachable.from(List.of(last), this::withSameTimestamps)
                    .forEach(node -> graceMs.merge(node, ofLastMs, Math::min));
        }
        waiting.addAll(closing);
        if (!graceMs.isEmpty()) {
            waiting.addAll(behindHolders(graph));
        }
        this.beforeTimedOutput = Reachable.from(
                waiting.stream().filter(this::hasTimedOutput).toList(),
                node -> Stream.concat(withSameTimestamps(node), observers.writersOfStores(node)));
        this.beforeWindows = Reachable.from(
                closing.stream()
                        .filter(node -> !(hasOnlyHistory(node) && beforeTimedOutput.contains(node)))
                        .toList(),
                node -> hasTimers(node) ? Stream.empty() : withSameTimestamps(node));
        this.beforeTimers = Reachable.from(
                closing.stream().filter(this::hasTimers).toList(),
                node -> closing.contains(node) && !hasTimers(node) && !hasOnlyHistory(node)
                        ? Stream.empty()
                        : withSameTimestamps(node));
    }

    private boolean hasTimers(Node node) {
        return OperatorKind.TIMERS.is(observers.node(node));
    }

    private boolean hasOnlyHistory(Node node) {
        List<StoreSpec> stores = storesWithTime(node).toList();
        return !stores.isEmpty()
                && stores.stream().allMatch(store -> store.shape().kind() == StoreShape.Kind.VERSIONED);
    }

    /** Returns true for the DSL's operators with windows, sessions, versions or timers, and for those that wait until they close. */
    private boolean closesByTime(Node node) {
        if (node.vertex().application().waitMs() == 0
                || !(observers.node(node) instanceof ProcessorNode processor)
                || processor.operator().isCustom()) {
            return false;
        }
        return OperatorKind.SUPPRESS_UNTIL_CLOSE.is(processor)
                || storesWithTime(node).findAny().isPresent();
    }

    private Stream<StoreSpec> storesWithTime(Node node) {
        boolean hasTimers = OperatorKind.TIMERS.is(observers.node(node));
        return observers.stores(node).filter(store -> hasTimers || store.shape().kind() != StoreShape.Kind.KEY_VALUE);
    }

    /** A history has no grace period, and neither has a lookup in a table of windows. */
    private long graceMs(Node closing) {
        if (OperatorKind.STREAM_TABLE_JOIN.is(observers.node(closing))) {
            return 0;
        }
        return storesWithTime(closing)
                .map(store -> closing.vertex().application().topology().storeSerdes(store.name()))
                .mapToLong(StoreSerdes::graceMs)
                .map(ofStoreMs -> Math.max(0, ofStoreMs))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the nodes directly before a node, unless that node extracts the timestamps. */
    private Stream<Node> withSameTimestamps(Node node) {
        if (observers.node(node) instanceof SourceNode source && source.timestampExtractor() != null) {
            return Stream.empty();
        }
        return observers
                .before(node)
                .filter(each -> !each.vertex().application().isSummary());
    }

    /** Returns the nodes that have watermarks or hold records, and all nodes that may wait for them. */
    private Set<Node> behindHolders(PipelineGraph graph) {
        Map<Node, List<Node>> followers = new HashMap<>();
        observers
                .nodes()
                .forEach(node -> Stream.concat(Stream.of(node), usersOfStores(node))
                        .flatMap(observers::before)
                        .forEach(earlier -> followers
                                .computeIfAbsent(earlier, any -> new ArrayList<>())
                                .add(node)));
        List<Vertex> withWatermarks = graph.vertices().stream()
                .filter(vertex -> graph.watermarkBoundMs(vertex) >= 0)
                .toList();
        List<Node> holders = observers
                .nodes()
                .filter(node -> withWatermarks.contains(node.vertex())
                        || observers.holdsStreamTime(node.vertex(), observers.node(node)))
                .toList();
        return Reachable.from(holders, node -> followers.getOrDefault(node, List.of()).stream());
    }

    private Stream<Node> usersOfStores(Node node) {
        return observers
                .stores(node)
                .flatMap(store -> HoldGraph.usersOf(node.vertex().subTopology(), store))
                .map(user -> new Node(node.vertex(), user.name()));
    }

    private boolean hasTimedOutput(Node node) {
        return observers.releasesByEventTime(node)
                || (observers.node(node) instanceof ProcessorNode processor
                        && processor.operator().isCustom())
                || observers.stores(node).anyMatch(store -> store.shape().isExpiring());
    }

    /** Returns true if a node may forward results when time advances. */
    public boolean hasTimedOutput(Vertex vertex, String node) {
        return hasTimedOutput(new Node(vertex, node));
    }

    /** Returns true if the holds of inputs reach a sub-topology. */
    boolean reaches(Vertex vertex) {
        return vertex.subTopology().nodes().stream()
                .anyMatch(node -> graceMs.containsKey(new Node(vertex, node.name())));
    }

    /** Returns true if the time of a node waits for holds. */
    public boolean waits(Vertex vertex, String node) {
        return graceMs.isEmpty() || waiting.contains(new Node(vertex, node));
    }

    /** Returns true if later nodes get the holds that have reached a node. */
    public boolean passes(Vertex vertex, String node) {
        return waits(vertex, node) || graceMs.containsKey(new Node(vertex, node));
    }

    /** Returns true if the wait of any input delays output. */
    boolean delaysOutput() {
        return beforeTimedOutput.stream().anyMatch(graceMs::containsKey);
    }

    /**
     * Returns how an input holds time, or null if it does not.
     *
     * @param writers the writers whose records the source merges
     */
    @Nullable
    InputWait of(Vertex vertex, SourceNode source, List<Vertex> writers) {
        Node node = new Node(vertex, source.name());
        long givenMs = vertex.application().waitMs();
        Long shortestGraceMs = graceMs.get(node);
        if (givenMs == 0 || shortestGraceMs == null) {
            return null;
        }
        boolean delaysOutput = beforeTimedOutput.contains(node);
        long automaticMs = delaysOutput ? InputWait.SHORT_MS : InputWait.LONG_MS;
        boolean isOfPipeline = !writers.isEmpty()
                && writers.stream().noneMatch(writer -> writer.application().isSummary());
        boolean extracts = source.timestampExtractor() != null;
        return new InputWait(
                givenMs == InputWait.AUTOMATIC ? automaticMs : givenMs,
                shortestGraceMs,
                delaysOutput,
                !isOfPipeline || extracts,
                isOfPipeline && extracts,
                vertex.subTopology().isSender()
                        && source.watermarks() == null
                        && beforeWindows.contains(node)
                        && !beforeTimers.contains(node),
                vertex.application().topology().isReadAsTable(vertex.subTopology(), source)
                        && !observers.isBeforeWindows(vertex, source.name()),
                beforeTimers.contains(node));
    }
}

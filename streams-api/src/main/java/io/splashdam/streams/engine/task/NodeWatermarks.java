package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.DeferringOperator;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.StatelessOperator;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.time.HeldTimes;
import io.splashdam.streams.engine.time.Sequencer;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the watermark of a task from node to node. It stays behind the records that an operator holds (ADR 94).
 *
 * <pre>
 *   source ─ 9 ─┬─► delay, holds 4 ─ 4 ─► window
 *               └─────────────────── 9 ─► window
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class NodeWatermarks {
    private final Set<Node> upstreamFirst = new LinkedHashSet<>();
    private final Map<String, List<Node>> sinks = new HashMap<>();
    private final TaskProgress progress;

    /** Advances the time of a node. Returns true if records were forwarded. */
    interface Receiver {
        boolean onWatermark(String node, long watermarkMs);
    }

    /**
     * The watermark of the records that a task writes to a repartition topic.
     *
     * @param isIdle true if the inputs of the task are idle, and no records for the topic are held
     */
    public record Outgoing(long timeMs, boolean isIdle) {}

    private static final class Node {
        final String name;
        final @Nullable Operator operator;
        final List<Node> inputs = new ArrayList<>();

        /** True if a later node depends on time. Only then is the oldest held record looked for. */
        boolean isAwaited;

        /** True if this node or one before it holds records. */
        boolean isHolding;

        long inMs = TaskProgress.NONE;
        long outMs = TaskProgress.NONE;

        Node(String name, @Nullable Operator operator) {
            this.name = name;
            this.operator = operator;
        }

        /** Adds all nodes that this one waits for, and then itself. */
        void addTo(Set<Node> found) {
            if (!found.contains(this)) {
                inputs.forEach(input -> input.addTo(found));
                found.add(this);
            }
        }

        /** Adds an input, unless that waits for this node. */
        void waitFor(Node input) {
            Set<Node> before = new HashSet<>();
            input.addTo(before);
            if (!before.contains(this)) {
                inputs.add(input);
            }
        }

        void awaitInputs() {
            for (Node input : inputs) {
                if (!input.isAwaited) {
                    input.isAwaited = true;
                    input.awaitInputs();
                }
            }
        }
    }

    NodeWatermarks(
            ProcessorTopology topology, SubTopology part, Map<String, Operator> operators, TaskProgress progress) {
        this.progress = progress;
        if (!progress.usesWatermarks()) {
            return;
        }
        Map<String, Node> nodes = connect(part, operators);
        for (TopologyNode each : part.nodes()) {
            Node node = Objects.requireNonNull(nodes.get(each.name()));
            node.addTo(upstreamFirst);
            if (each instanceof SinkNode sink && topology.isRepartition(sink.topic())) {
                sinks.computeIfAbsent(sink.topic(), any -> new ArrayList<>()).add(node);
                node.awaitInputs();
            } else if (each instanceof ProcessorNode && !(node.operator instanceof StatelessOperator)) {
                node.awaitInputs();
            }
        }
    }

    private static Map<String, Node> connect(SubTopology part, Map<String, Operator> operators) {
        Map<String, Node> nodes = new HashMap<>();
        for (TopologyNode each : part.nodes()) {
            Node node = new Node(each.name(), operators.get(each.name()));
            inputs(part, each).map(nodes::get).filter(Objects::nonNull).forEach(node.inputs::add);
            nodes.put(node.name, node);
        }
        // Only inputs that are declared after their node can close a cycle.
        for (TopologyNode each : part.nodes()) {
            Node node = Objects.requireNonNull(nodes.get(each.name()));
            inputs(part, each)
                    .map(nodes::get)
                    .filter(input -> !node.inputs.contains(input))
                    .forEach(node::waitFor);
        }
        return nodes;
    }

    /** A store has one time, so the sides of a join or cogroup wait for each other's parents too. */
    private static Stream<String> inputs(SubTopology part, TopologyNode node) {
        return part.nodes().stream()
                .filter(other -> other.name().equals(node.name())
                        || (node instanceof ProcessorNode one
                                && other instanceof ProcessorNode two
                                && !Collections.disjoint(one.stores(), two.stores())))
                .flatMap(other -> other.parents().stream());
    }

    /** Implements {@link Task#advanceWatermark}. */
    boolean advance(Sequencer sequencer, Receiver receiver) {
        boolean hasForwarded = false;
        long earliestMs = Long.MAX_VALUE;
        for (Node node : upstreamFirst) {
            if (!sequencer.isEmpty() || (node.operator instanceof DeferringOperator calls && !calls.isIdle())) {
                // The following nodes keep their time, and must not be taken for idle.
                upstreamFirst.forEach(each -> each.isHolding = true);
                return true;
            }
            hasForwarded |= advance(node, receiver);
            earliestMs = Math.min(earliestMs, node.inMs);
        }
        progress.onWatermark(earliestMs);
        return hasForwarded;
    }

    private boolean advance(Node node, Receiver receiver) {
        long timeMs = progress.watermarks().watermarkMs();
        node.isHolding = false;
        for (Node input : node.inputs) {
            timeMs = Math.min(timeMs, input.outMs);
            node.isHolding |= input.isHolding;
        }
        boolean hasForwarded = timeMs > node.inMs && receiver.onWatermark(node.name, timeMs);
        long heldMs = node.isAwaited ? progress.oldestHeldMs(node.name) : HeldTimes.NOTHING;
        node.isHolding |= heldMs != HeldTimes.NOTHING;
        node.inMs = Math.max(node.inMs, timeMs);
        // This goes back if a retry gets a record back from an asynchronous call, at which the watermark has stopped.
        node.outMs = Math.min(node.inMs, heldMs);
        return hasForwarded;
    }

    Outgoing outgoing(String topic, boolean isTaskIdle) {
        long timeMs = Long.MAX_VALUE;
        boolean isIdle = isTaskIdle;
        for (Node sink : Objects.requireNonNull(sinks.get(topic))) {
            timeMs = Math.min(timeMs, sink.outMs);
            isIdle &= !sink.isHolding;
        }
        return new Outgoing(timeMs, isIdle);
    }
}

package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.LookReport.Entry;
import io.splashdam.broker.console.LookReport.Item;
import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.Probe;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StepNodes;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the records of one step in one task into the entries of a {@link Look}. Owned by the thread that runs the task. */
final class StepProbe implements Probe {
    private static final int MAX_FAILURE_CHARS = 500;

    private final Look look;
    private final String task;
    private final Set<String> nodes;
    private final Set<String> entries;
    private final Set<String> exits;
    private final boolean isSink;

    /** The number of records that have entered the step and have not returned. */
    private int depth;

    /** Null unless the look has taken the outermost of these records. */
    private @Nullable Input current;

    /** Operators count a reason that {@linkplain StepReason#isForwarded has an output} before they forward that output. */
    private @Nullable StepReason reasonOfNextOutput;

    /** Holds what has become of an input so far. */
    private static final class Input {
        final Item item;
        final List<Item> outputs = new ArrayList<>();
        long omittedOutputs;

        @Nullable
        StepReason reason;

        String failure = "";

        Input(Item item) {
            this.item = item;
        }

        /** An input can also release earlier records, such as closed windows. They have another origin or an earlier time. */
        boolean hasCaused(Observed record) {
            return record.timestampMs() >= item.timestampMs()
                    && record.describeOrigin().equals(item.origin());
        }
    }

    StepProbe(Look look, StepNodes step, String task) {
        this.look = look;
        this.task = task;
        this.nodes = names(step.nodes());
        this.entries = names(step.entries());
        this.exits = names(step.exits());
        this.isSink = step.main() instanceof SinkNode;
    }

    private static Set<String> names(Stream<TopologyNode> nodes) {
        return nodes.map(TopologyNode::name).collect(Collectors.toSet());
    }

    @Override
    public void onEnter(String node, Observed record) {
        if (entries.contains(node) && depth++ == 0 && look.claimInput()) {
            current = new Input(record.describe());
        }
    }

    @Override
    public void onExit(String node) {
        if (!entries.contains(node) || --depth > 0) {
            return;
        }
        Input input = current;
        current = null;
        reasonOfNextOutput = null;
        if (input != null) {
            if (isSink && input.reason == null && input.failure.isEmpty()) {
                input.outputs.add(input.item);
            }
            add(input);
        }
    }

    @Override
    public void onForward(String node, Observed record) {
        if (!exits.contains(node)) {
            return;
        }
        StepReason reason = reasonOfNextOutput;
        reasonOfNextOutput = null;
        Input input = current;
        if (input != null && input.hasCaused(record)) {
            input.reason = reason == null ? input.reason : reason;
            if (input.outputs.size() < Look.MAX_OUTPUTS_PER_INPUT) {
                input.outputs.add(record.describe());
            } else {
                input.omittedOutputs++;
            }
        } else if (look.claimSingleRecord()) {
            String id = idOf(reason);
            look.add(new Entry(task, null, List.of(record.describe()), 0, id, StepReason.textOf(id)));
        }
    }

    @Override
    public void onReason(String node, StepReason reason, @Nullable Observed record) {
        if (!nodes.contains(node)) {
            return;
        }
        if (reason.isForwarded()) {
            reasonOfNextOutput = reason;
        } else if (current != null && (record == null || current.hasCaused(record))) {
            current.reason = reason;
        } else if (record != null && look.claimSingleRecord()) {
            Input dropped = new Input(record.describe());
            dropped.reason = reason;
            add(dropped);
        }
    }

    @Override
    public void onFailure(String node, Exception failure) {
        if (current != null && nodes.contains(node)) {
            String text = failure.toString();
            current.failure = text.substring(0, Math.min(text.length(), MAX_FAILURE_CHARS));
        }
    }

    private void add(Input input) {
        String id = idOf(input.reason);
        String note = StepReason.textOf(id);
        if (!input.failure.isEmpty()) {
            note = (note.isEmpty() ? "failed" : note) + ": " + input.failure;
        } else if (note.isEmpty() && input.outputs.isEmpty()) {
            note = "no immediate output";
        }
        look.add(new Entry(task, input.item, List.copyOf(input.outputs), input.omittedOutputs, id, note));
    }

    private static String idOf(@Nullable StepReason reason) {
        return reason == null ? "" : reason.id();
    }
}

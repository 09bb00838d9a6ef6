package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Passes replayed dead letters into a task, as its {@link LetterWriter} has described them. Owned by the task's thread. */
final class LetterReader {
    private static final String CHANGED =
            "The steps or tasks of the application have changed since the record has failed."
                    + " Replay the letter with the earlier steps, or recalculate";

    private final ProcessorTopology topology;
    private final SubTopology stage;
    private final int partition;
    private final TaskBuilder.Environment environment;
    private final TaskContext context;
    private final Function<String, TaskInput> newInput;

    /** The other inputs of the task may hold records that they have read ahead. */
    private final Map<String, TaskInput> inputs = new HashMap<>();

    /** @param newInput creates an input for a topic of the task */
    LetterReader(
            ProcessorTopology topology,
            SubTopology stage,
            int partition,
            TaskBuilder.Environment environment,
            TaskContext context,
            Function<String, TaskInput> newInput) {
        this.topology = topology;
        this.stage = stage;
        this.partition = partition;
        this.environment = environment;
        this.context = context;
        this.newInput = newInput;
    }

    /** Processes the record of a letter. A letter that no longer fits the task returns to its topic. */
    void replay(ReplayedLetter letter) {
        LetterEntry entry = letter.entry();
        if (entry == null || !letter.isOf(stage) || !fits(entry) || !enter(entry)) {
            Optional.ofNullable(letter.returned(CHANGED)).ifPresent(context.policy::write);
        }
    }

    private boolean fits(LetterEntry entry) {
        boolean hasStep = entry.layout() == LetterPath.layout(stage)
                && entry.step() >= 0
                && entry.step() < stage.nodes().size();
        return entry.partition() == partition
                && entry.tasks() == environment.hashedPartitions().applyAsInt(entry.source())
                && (hasStep || (entry.entersAtSource() && entry.layout() == LetterEntry.ANY_LAYOUT));
    }

    private boolean enter(LetterEntry entry) {
        if (!entry.entersAtSource()) {
            return enterAtStep(entry);
        }
        List<Runnable> reconnect =
                entry.layout() == LetterEntry.ANY_LAYOUT ? List.of() : disconnectOtherBranches(entry);
        try {
            input(entry.source()).processAgain(entry);
        } finally {
            reconnect.forEach(Runnable::run);
        }
        return true;
    }

    private List<Runnable> disconnectOtherBranches(LetterEntry entry) {
        LetterPath path = LetterPath.of(
                stage, entry.source(), stage.nodes().get(entry.step()).name());
        List<String> kept = path.nodes().stream().map(TopologyNode::name).toList();
        return path.forks().stream()
                .map(node -> context.output(node.name()).keepOnly(kept))
                .toList();
    }

    private boolean enterAtStep(LetterEntry entry) {
        TopologyNode step = stage.nodes().get(entry.step());
        Codec<?> keys = keyCodecs(entry.step()).codecOf(entry.key());
        Codec<?> values = valueCodecs(entry.step()).codecOf(entry.value());
        if (keys == null || values == null || step.parents().isEmpty()) {
            return false;
        }
        Origin origin = Origin.unknown().readPosition(ByteBuffer.wrap(entry.origin()));
        var row = new Row(
                Field.of(entry.key().bytes(), keys),
                Field.of(entry.value().bytes(), values),
                entry.timestampMs(),
                entry.headers(),
                origin);
        Output parent = context.output(step.parents().getFirst());
        parent.deliver(row, parent.indexOf(step.name()));
        return true;
    }

    private TaskInput input(String topic) {
        return inputs.computeIfAbsent(topic, newInput);
    }

    /** Returns the format in which the task has read a record from a topic. */
    RecordFormat formatOf(String topic, Origin origin) {
        return input(topic).formatOf(origin);
    }

    StepCodecs keyCodecs(int step) {
        return StepCodecs.ofKeys(topology, environment.serdes(), topicOf(step));
    }

    StepCodecs valueCodecs(int step) {
        return StepCodecs.ofValues(topology, environment.serdes(), topicOf(step));
    }

    /** The records of different steps have different schemas. */
    private String topicOf(int step) {
        return environment.applicationId() + LetterHeaders.TOPIC_SUFFIX + "-" + stage.id() + "-" + step;
    }
}

package io.splashdam.streams.engine.exchange;

import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.task.Outputs;
import java.util.HashMap;
import java.util.Map;

/** Packs the records for some topics, and passes those for all others on. */
public final class PackedOutputs implements Outputs {
    private final Outputs outputs;
    private final Map<String, Boolean> hasValues;
    private final boolean isIntercepted;
    private final Map<String, PackedTopic> topics = new HashMap<>();
    private final Map<Writer, PackedTopic> ofWriters = new HashMap<>();

    private record Writer(String topic, long number) {}

    /**
     * @param hasValues for each packed topic, by its name in the log: false if no operator reads its values
     * @param isIntercepted true if each row has to be a record, because the application's code sees the records
     */
    public PackedOutputs(Outputs outputs, Map<String, Boolean> hasValues, boolean isIntercepted) {
        this.outputs = outputs;
        this.hasValues = hasValues;
        this.isIntercepted = isIntercepted;
    }

    @Override
    public Outputs.TopicOutput topic(String topic) {
        return hasValues.containsKey(topic) ? packed(topic) : outputs.topic(topic);
    }

    private Outputs.TopicOutput packed(String topic) {
        if (isIntercepted) {
            return new UnpackedTopic(outputs.topic(topic), PositionHeader.NO_WRITER, null);
        }
        return topics.computeIfAbsent(
                topic,
                any -> new PackedTopic(
                        outputs.topic(topic), () -> new BlockBuilder(hasValues.getOrDefault(topic, true))));
    }

    @Override
    public Outputs.TopicOutput topic(String topic, long writer, TimedPosition timedPosition) {
        if (isIntercepted) {
            return new UnpackedTopic(outputs.topic(topic), writer, timedPosition);
        }
        boolean withValues = hasValues.getOrDefault(topic, true);
        PackedTopic packed =
                new PackedTopic(outputs.topic(topic), () -> new BlockBuilder(withValues, writer, timedPosition));
        ofWriters.put(new Writer(topic, writer), packed);
        return packed;
    }

    @Override
    public boolean writesWithoutCommit() {
        return outputs.writesWithoutCommit();
    }

    /** Sends the blocks that are not full. Must be called before each commit. */
    public void flush() {
        topics.values().forEach(PackedTopic::flush);
        // A block for each task and partition would keep much memory.
        ofWriters.values().forEach(PackedTopic::flushAndRelease);
    }
}

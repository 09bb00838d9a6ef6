package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes one attempt to replace the target of a sink. The sink writes the records that its topics have at the beginning of the
 * attempt, and commits no offset until it has published them. Owned by the thread of the {@link SinkTask}.
 */
final class SinkReplacement implements SinkJob {
    private final SinkTask task;
    private final SinkInput input;
    private final PendingReplacement due;
    private final SinkProgress progress;
    private final ReplacingSink sink;
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> endOffsets = new HashMap<>();

    /** Opens the sink. */
    SinkReplacement(
            SinkTask task, SinkConnector connector, SinkInput input, PendingReplacement due, SinkProgress progress)
            throws IOException {
        if (!(connector instanceof ReplacingSinkConnector replacing)) {
            throw new IOException(connector.system() + " can no longer replace its results; use " + Remedy.RECALCULATE);
        }
        this.task = task;
        this.input = input;
        this.due = due;
        this.progress = progress;
        this.sink = replacing.openReplacement(
                input.context(task.group, Map.of()), due.request(), input.skipWithdrawn(false));
    }

    @Override
    public Sink sink() {
        return sink;
    }

    @Override
    public void begin() {
        for (TopicPartition partition : input.partitions) {
            nextOffsets.put(partition, input.logClient.beginningOffset(partition));
            endOffsets.put(partition, input.logClient.endOffset(partition));
        }
        Map<TopicPartition, Long> firstOffsets = due.firstOffsets(input.partitions, input.topicIds);
        nextOffsets.forEach((partition, start) -> {
            input.missedUnlessSkipped(partition, firstOffsets.getOrDefault(partition, start), start);
            input.assign(partition, start);
        });
    }

    @Override
    public boolean isIdempotent() {
        return false;
    }

    @Override
    public OmittedOffsets omitted(TopicPartition partition) {
        return OmittedOffsets.NONE;
    }

    /** The original of an earlier copy is read again, and is either written or gets a new dead letter. */
    @Override
    public boolean takesCopy(TopicPartition partition, long offset) {
        return offset >= endOffsets.getOrDefault(partition, 0L);
    }

    @Override
    public void beforeWrite(Map<TopicPartition, Long> offsets) {}

    @Override
    public void onWritten(Map<TopicPartition, Long> offsets) {
        nextOffsets.putAll(offsets);
        task.rejections.onReplaced(offsets);
    }

    @Override
    public boolean onPartlyWritten(Map<TopicPartition, Long> offsets) {
        return false;
    }

    @Override
    public boolean afterPoll(boolean hasPendingRecords) throws IOException {
        boolean isComplete = endOffsets.entrySet().stream()
                .allMatch(end -> nextOffsets.getOrDefault(end.getKey(), 0L) >= end.getValue());
        if (isComplete) {
            // A crash before the last step repeats the whole replacement.
            sink.publish(Map.copyOf(nextOffsets));
            progress.commit(Map.copyOf(nextOffsets));
            due.finish();
        }
        return isComplete;
    }
}

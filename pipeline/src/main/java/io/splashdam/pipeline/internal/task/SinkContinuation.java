package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RewindableSinkConnector.RewindableSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Continues a target at its positions, and commits the progress after each write. Owned by the thread of the {@link SinkTask}. */
final class SinkContinuation implements SinkJob {
    private final SinkTask task;
    private final SinkConnector connector;
    private final SinkInput input;
    private final GroupOffsets offsets;
    private final SinkProgress progress;
    private final Sink sink;
    private boolean isIdempotent;

    /** Opens the sink. */
    SinkContinuation(
            SinkTask task, SinkConnector connector, SinkInput input, GroupOffsets offsets, SinkProgress progress)
            throws IOException {
        this.task = task;
        this.connector = connector;
        this.input = input;
        this.offsets = offsets;
        this.progress = progress;
        this.sink = connector.open(input.context(task.group, progress.committed()));
    }

    @Override
    public Sink sink() {
        return sink;
    }

    @Override
    public void begin() throws IOException {
        isIdempotent = connector instanceof KeyedSinkConnector keyed
                && keyed.keyFields().isPresent();
        Map<TopicPartition, OffsetRanges> skipped = input.skipWithdrawn(isIdempotent);
        if (sink instanceof RewindableSink rewindable) {
            new SinkRewind(task.name, rewindable, progress, input.logClient).run(skipped);
        }
        progress.readPositions(sink);
        // Such a target records no owner, so only its positions show that another log has written it.
        boolean needsOwnPositions = !isIdempotent && !(connector instanceof ReplacingSinkConnector);
        for (TopicPartition partition : input.partitions) {
            if (needsOwnPositions) {
                progress.expectOwnPosition(partition);
            }
            assign(partition);
        }
        input.forgetWithdrawal();
        // The source notices only those topics that are created again after their assignment.
        if (!input.topics.ids().equals(input.topicIds)) {
            throw new RetriableFailure(
                    "one of the topics " + task.ends().topics() + " was deleted while " + task.name + " started", null);
        }
        // This also commits what the target has stored shortly before a crash.
        progress.renew(task.clock.millis());
        if (!progress.isInTarget() || needsOwnPositions) {
            offsets.requireOffsets(Set.copyOf(input.partitions), task.clock.millis());
        }
    }

    private void assign(TopicPartition partition) throws IOException {
        long reached = progress.reached(partition);
        long start = progress.start(partition, sink, isIdempotent);
        if (reached >= 0) {
            input.missedUnlessSkipped(partition, reached, start);
        } else if (!progress.isInTarget()) {
            offsets.expectNew(partition, "To write all records again, use another connector name");
        }
        input.assign(partition, start);
    }

    @Override
    public boolean isIdempotent() {
        return isIdempotent;
    }

    @Override
    public OmittedOffsets omitted(TopicPartition partition) {
        return progress.omitted(partition);
    }

    @Override
    public void beforeWrite(Map<TopicPartition, Long> nextOffsets) {
        if (progress.isInTarget()) {
            progress.announce(nextOffsets);
        }
    }

    @Override
    public void onWritten(Map<TopicPartition, Long> nextOffsets) {
        commitSaved(nextOffsets);
    }

    @Override
    public boolean onPartlyWritten(Map<TopicPartition, Long> nextOffsets) {
        progress.commit(nextOffsets);
        return true;
    }

    @Override
    public boolean afterPoll(boolean hasPendingRecords) throws IOException {
        task.completion.attempt(sink, task.clock);
        commitSaved(Map.of());
        task.completion.countIfComplete();
        progress.renewIfDue(task.clock.millis());
        // A sink gets its partitions when it is opened.
        return !hasPendingRecords
                && input.topics.isCheckDue()
                && input.topics.haveMorePartitionsThan(input.partitions.size());
    }

    private void commitSaved(Map<TopicPartition, Long> next) {
        Map<TopicPartition, Long> unsaved =
                sink instanceof BufferingSink buffering ? buffering.unsavedOffsets() : Map.of();
        if (next.isEmpty() && task.completion.buffered().isEmpty()) {
            return;
        }
        progress.commitSaved(next, unsaved);
        task.completion.setBuffered(unsaved.isEmpty() ? Map.of() : progress.received());
        task.rejections.onCommitted(progress);
    }
}

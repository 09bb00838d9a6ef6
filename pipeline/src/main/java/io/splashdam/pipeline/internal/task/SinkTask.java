package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RewindableSinkConnector.RewindableSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.metadata.Arrival;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Copies topics to a sink, starting at the offsets that the sink returns. The progress is also committed to the
 * consumer group {@code application.id-name}. For targets that do not store offsets, these committed offsets are the
 * start position. For the others they only show the progress.
 *
 * <p>Dead letters are committed before the remaining records are written. If the process ends between these steps,
 * they are written again, with the same headers.
 */
public final class SinkTask extends ConnectorTask {
    private final String applicationId;
    private final String group;
    private final List<String> topics;
    private final SinkConnector connector;
    private final String system;
    private final LogClient logClient;
    private final SinkTopics sinkTopics;
    private final PipelineRecords pipelineRecords;
    private final SinkDecoder decoder;
    private final RowOrderCheck rowOrder;
    private final InputLags lags = new InputLags();
    private final PendingRecords pending;
    private final WriteSchedule schedule;
    private final SinkRejections rejections;
    private final SinkCompletion completion;
    private final SinkPreconditions preconditions = new SinkPreconditions();
    private final CorrectionOrder corrections = new CorrectionOrder();

    private @Nullable OutputTransaction transaction;
    private @Nullable Sink sink;
    private volatile @Nullable RecordSource recordSource;
    private List<TopicPartition> partitions = List.of();
    private @Nullable SinkProgress progress;
    private Map<String, String> topicIds = Map.of();

    /** The ids by which the target knows the topics. They differ from those in the log after a move (ADR 240). */
    private Map<String, String> topicIdsInTarget = Map.of();

    /** The offsets that were withdrawn when the sink was opened. */
    private Map<TopicPartition, OffsetRanges> skipped = Map.of();

    /** Is read when it is first needed. */
    private @Nullable Withdrawal withdrawal;

    /** Null unless the open sink is replacing its target. */
    private @Nullable SinkReplacement replacement;

    /** True if the open sink upserts. */
    private boolean isIdempotent;

    public SinkTask(
            String applicationId,
            String name,
            List<String> topics,
            SinkConnector connector,
            LogClient logClient,
            ConnectSettings settings,
            SinkDecoder decoder,
            InstantSource clock,
            RandomGenerator random) {
        super(name, settings, clock, random);
        this.applicationId = applicationId;
        this.group = applicationId + "-" + name;
        this.topics = List.copyOf(topics);
        this.connector = connector;
        this.system = connector.system();
        this.logClient = logClient;
        this.sinkTopics = new SinkTopics(name, this.topics, logClient, clock);
        this.pipelineRecords = new PipelineRecords(logClient, applicationId);
        this.rowOrder = new RowOrderCheck(name, system, () -> new Withdrawal(pipelineRecords));
        this.decoder = decoder;
        this.pending = new PendingRecords(settings.commitBytes(false));
        this.schedule = new WriteSchedule(settings, pending, clock);
        this.rejections = new SinkRejections(name, new DeadLetters("sink", this), pending, this::withdrawal);
        this.completion = new SinkCompletion(this::wakeUp);
    }

    @Override
    boolean isSource() {
        return false;
    }

    @Override
    @Nullable
    String rowConflict() {
        return rowOrder.finding();
    }

    @Override
    Ends ends() {
        return new Ends(system, topics, group, "");
    }

    /** Returns a new {@link WrittenCheck}. May be called by any thread. */
    BooleanSupplier writtenCheck() {
        return new WrittenCheck(
                completion, preconditions::dueReplacement, () -> new EndOffsetCheck(group, topics, logClient));
    }

    /** Returns the conditions for opening the sink. They must be set before the task starts. */
    SinkPreconditions preconditions() {
        return preconditions;
    }

    /** Returns {@link InputLags#measure}, which is empty until the sink has been opened. Called by any thread. */
    Map<TopicPartition, InputLags.Lag> lags(long timeoutMs) {
        return logClient.measure(lags, timeoutMs);
    }

    @Override
    @Nullable
    Election joinElection() {
        return logClient.election(group + "-sink");
    }

    @Override
    Runnable showPresence() {
        return logClient.showPresence(group + "-sink");
    }

    @Override
    void open() throws IOException {
        pending.clear();
        withdrawal = null;
        corrections.clear();
        replacement = null;
        PendingReplacement due = preconditions.dueReplacement();
        if (!preconditions.areMet(due)) {
            return;
        }
        TargetOwner ofTarget = preconditions.owner();
        if (ofTarget != null) {
            ofTarget.claim(name, connector);
        }
        String deadLetterTopic = settings.deadLetterTopic();
        if (deadLetterTopic != null) {
            logClient.createTopicIfAbsent(
                    deadLetterTopic, 1, LogClient.forEventTimes(settings.deadLetterTopicConfig()));
        }
        OutputTransaction opened = logClient.transaction(group, "sink");
        transaction = opened;
        opened.open();
        partitions = sinkTopics.partitions();
        sinkTopics.scheduleCheck();
        topicIds = sinkTopics.ids();
        rowOrder.onOpen(partitions.size(), topicIds);
        pipelineRecords.create();
        topicIdsInTarget = Arrival.firstTopicIds(pipelineRecords.read(), topicIds);
        var offsets = new GroupOffsets(group, topics, logClient, opened, pipelineRecords.topic());
        SinkProgress checked = new SinkProgress(group, offsets, logClient);
        progress = checked;
        RecordSource source = RecordSource.ofCommitted(logClient, this::missedUnlessSkipped);
        recordSource = source;
        if (due != null) {
            beginReplacement(due, source);
        } else {
            continueTarget(checked, source, offsets);
        }
    }

    private void beginReplacement(PendingReplacement due, RecordSource source) throws IOException {
        if (!(connector instanceof ReplacingSinkConnector replacing)) {
            throw new IOException(system + " can no longer replace its results; use " + Remedy.RECALCULATE);
        }
        isIdempotent = false;
        skipped = withdrawal().skipped(partitions, topicIds, isIdempotent);
        ReplacingSink openedSink = replacing.openReplacement(
                new SinkConnector.Context(group, partitions, Map.of(), topicIdsInTarget), due.request(), skipped);
        sink = openedSink;
        SinkReplacement begun = new SinkReplacement(due, openedSink, partitions, logClient);
        replacement = begun;
        Map<TopicPartition, Long> firstOffsets = due.firstOffsets(partitions, topicIds);
        begun.nextOffsets().forEach((partition, start) -> {
            missedUnlessSkipped(partition, firstOffsets.getOrDefault(partition, start), start);
            assign(partition, start, source);
        });
    }

    private void continueTarget(SinkProgress checked, RecordSource source, GroupOffsets offsets) throws IOException {
        Sink openedSink =
                connector.open(new SinkConnector.Context(group, partitions, checked.committed(), topicIdsInTarget));
        sink = openedSink;
        isIdempotent = connector instanceof KeyedSinkConnector keyed
                && keyed.keyFields().isPresent();
        skipped = withdrawal().skipped(partitions, topicIds, isIdempotent);
        if (openedSink instanceof RewindableSink rewindable) {
            new SinkRewind(name, rewindable, checked, logClient).run(skipped);
        }
        checked.readPositions(openedSink);
        // Such a target records no owner, so only its positions show that another log has written it.
        boolean needsOwnPositions = !isIdempotent && !(connector instanceof ReplacingSinkConnector);
        for (TopicPartition partition : partitions) {
            if (needsOwnPositions) {
                checked.expectOwnPosition(partition);
            }
            long reached = checked.reached(partition);
            long start = checked.start(partition, openedSink, isIdempotent);
            if (reached >= 0) {
                missedUnlessSkipped(partition, reached, start);
            } else if (!checked.isInTarget()) {
                offsets.expectNew(partition, "To write all records again, use another connector name");
            }
            assign(partition, start, source);
        }
        // A rollback can also happen while the sink runs.
        withdrawal = null;
        // The source notices only those topics that are created again after their assignment.
        if (!sinkTopics.ids().equals(topicIds)) {
            throw new RetriableFailure("one of the topics " + topics + " was deleted while " + name + " started", null);
        }
        // This also commits what the target has stored shortly before a crash.
        checked.renew(clock.millis());
        if (!checked.isInTarget() || needsOwnPositions) {
            offsets.requireOffsets(Set.copyOf(partitions), clock.millis());
        }
    }

    private void assign(TopicPartition partition, long start, RecordSource source) {
        if (isIdempotent && partitions.size() > 1) {
            long end = withdrawal().end(topicIds.getOrDefault(partition.topic(), ""), partition.partition());
            if (start < end && end <= logClient.endOffset(partition)) {
                corrections.add(partition, end);
            }
        }
        corrections.onAssigned(partition, start);
        source.assign(partition, start);
        lags.advance(partition, start, InputLags.UNKNOWN_TIME);
    }

    private void missedUnlessSkipped(TopicPartition partition, long from, long end) {
        skipped.getOrDefault(partition, OffsetRanges.NONE)
                .gaps(from, end)
                .forEach(gap -> missed(partition.toString(), gap.from(), gap.end()));
    }

    @Override
    boolean work() throws IOException {
        try {
            return copy();
        } catch (RetriableFailure e) {
            throw e;
        } catch (IOException e) {
            // A target that another log has taken over refuses the writes of this sink.
            TargetOwner ofTarget = preconditions.owner();
            if (ofTarget != null) {
                ofTarget.expectOwn(Map.of(name, connector));
            }
            throw e;
        }
    }

    private boolean copy() throws IOException {
        if (sink == null) {
            return openIfReleased();
        }
        boolean isEmpty = pending.isEmpty();
        long waitMs = isEmpty ? settings.pollIntervalMs() : schedule.dueInMs(true);
        RecordSource source = open(recordSource);
        SourceBatch batch = source.poll(waitMs);
        if (batch != null && corrections.admits(batch.partition())) {
            if (isEmpty) {
                schedule.onFirstPending();
            }
            long end = corrections.end(batch.partition());
            addPending(batch, Math.min(end, batch.nextOffset()));
            corrections.onRead(batch, end, source);
        }
        if (!pending.isEmpty() && shouldRun() && schedule.dueInMs(batch == null) == 0) {
            flush();
        }
        if (replacement != null) {
            publishIfComplete(replacement);
            return true;
        }
        completion.attempt(sink, clock);
        commitSaved(Map.of());
        completion.countIfComplete();
        open(progress).renewIfDue(clock.millis());
        if (pending.isEmpty() && sinkTopics.isCheckDue()) {
            openAgainIfGrown();
        }
        // The poll has already waited, so the caller need not.
        return true;
    }

    private boolean openIfReleased() throws IOException {
        if (!preconditions.areMet()) {
            return false;
        }
        open();
        return true;
    }

    private void publishIfComplete(SinkReplacement attempt) throws IOException {
        if (attempt.isComplete()) {
            attempt.publish(open(progress));
            release();
            open();
        }
    }

    /** A sink gets its partitions when it is opened. Must be called while no records are pending. */
    private void openAgainIfGrown() throws IOException {
        if (sinkTopics.haveMorePartitionsThan(partitions.size())) {
            release();
            open();
        }
    }

    private void addPending(SourceBatch batch, long end) throws IOException {
        if (batch.count() > 0 && !pending.hasAdvanced(batch.partition())) {
            lags.advance(batch.partition(), batch.offset(0), batch.timestampMs(0));
        }
        String topicId = topicIdsInTarget.getOrDefault(batch.partition().topic(), "");
        OffsetRanges withdrawn = skipped.getOrDefault(batch.partition(), OffsetRanges.NONE);
        OmittedOffsets omitted = replacement == null ? open(progress).omitted(batch.partition()) : OmittedOffsets.NONE;
        for (int row = 0; row < batch.count() && batch.offset(row) < end; row++) {
            if (withdrawn.contains(batch.offset(row)) || omitted.contains(batch.offset(row))) {
                continue;
            }
            pending.add(batch, row, topicId);
            if (pending.isFull()) {
                // Flushes within the batch, because a fetched batch may be much larger than the limit.
                pending.advance(batch.partition(), batch.offset(row) + 1);
                flush();
            }
        }
        pending.advance(batch.partition(), end);
    }

    private void flush() throws IOException {
        Sink to = open(sink);
        OutputTransaction commit = open(transaction);
        List<SinkRecord> left = pending.records();
        Map<TopicPartition, Long> next = pending.nextOffsets();
        if (replacement == null && open(progress).isInTarget()) {
            open(progress).announce(next);
        }
        completion.onWrite();
        boolean isWritten = false;
        while (!isWritten) {
            try {
                rejections.expectNoneSkipped(left);
                rowOrder.onWritten(to, left, decoder.write(to, left, next), pending::allHeaders);
                isWritten = true;
            } catch (RejectedRecords e) {
                rejected.add(rejections.reject(e, commit, left, topicIds, isIdempotent));
            } catch (RetriableFailure e) {
                commitWritten(e.writtenOffsets());
                throw e;
            }
        }
        if (replacement != null) {
            replacement.onWritten(next);
            rejections.onReplaced(next);
        } else {
            commitSaved(next);
        }
        next.forEach((partition, offset) -> lags.advance(partition, offset, InputLags.UNKNOWN_TIME));

        records.add(left.size());
        if (!left.isEmpty()) {
            schedule.onWritten();
        }
        pending.clear();
        onCommitted();
    }

    private void commitSaved(Map<TopicPartition, Long> next) {
        Map<TopicPartition, Long> unsaved =
                sink instanceof BufferingSink buffering ? buffering.unsavedOffsets() : Map.of();
        if (next.isEmpty() && completion.buffered().isEmpty()) {
            return;
        }
        SinkProgress saving = open(progress);
        saving.commitSaved(next, unsaved);
        completion.setBuffered(unsaved.isEmpty() ? Map.of() : saving.received());
        rejections.onCommitted(saving);
    }

    private void commitWritten(Map<TopicPartition, Long> written) {
        if (!written.isEmpty() && replacement == null) {
            open(progress).commit(written);
            records.add(pending.records().stream()
                    .filter(record -> record.offset() < written.getOrDefault(record.partition(), 0L))
                    .count());
            onCommitted();
        }
    }

    private Withdrawal withdrawal() {
        if (withdrawal == null) {
            withdrawal = new Withdrawal(pipelineRecords);
        }
        return withdrawal;
    }

    @Override
    boolean isExhausted() {
        return false;
    }

    @Override
    void wakeUp() {
        RecordSource source = recordSource;
        if (source != null) {
            source.wakeup();
        }
    }

    private <T> T open(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("Expected " + name + " to be open, but it is not");
        }
        return part;
    }

    @Override
    void release() throws IOException {
        OutputTransaction openTransaction = transaction;
        Sink openSink = sink;
        RecordSource openSource = recordSource;
        transaction = null;
        sink = null;
        recordSource = null;
        completion.setBuffered(Map.of());
        try (OutputTransaction closing = openTransaction;
                RecordSource alsoClosing = openSource;
                Sink thirdClosing = openSink) {
            if (closing != null) {
                closing.abort();
            }
        }
        completion.onClosed();
    }
}

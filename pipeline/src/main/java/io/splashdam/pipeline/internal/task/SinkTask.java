package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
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
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Copies topics to a sink, starting at the offsets that the sink returns. The progress is also committed to the
 * consumer group {@code application.id-name}. For targets that do not store offsets, these committed offsets are the
 * start position. For the others they only show the progress.
 *
 * <p>This class reads and writes the records. Its {@link SinkJob} continues the target or replaces it.
 *
 * <p>Dead letters are committed before the remaining records are written. If the process ends between these steps,
 * they are written again, with the same headers.
 */
public final class SinkTask extends ConnectorTask {
    final String group;
    final SinkRejections rejections;
    final SinkCompletion completion;
    private final List<String> topics;
    private final SinkConnector connector;
    private final String system;
    private final LogClient logClient;
    private final SinkTopics sinkTopics;
    private final PipelineRecords pipelineRecords;
    private final SinkDecoder decoder;
    private final RowTies ties;
    private final InputLags lags = new InputLags();
    private final PendingRecords pending;
    private final WriteSchedule schedule;
    private final SinkPreconditions preconditions = new SinkPreconditions();

    private @Nullable OutputTransaction transaction;
    private volatile @Nullable SinkInput input;
    private @Nullable SinkJob job;
    private @Nullable NewestRows rows;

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
        this.group = applicationId + "-" + name;
        this.topics = List.copyOf(topics);
        this.connector = connector;
        this.system = connector.system();
        this.logClient = logClient;
        this.sinkTopics = new SinkTopics(name, this.topics, logClient, clock);
        this.pipelineRecords = new PipelineRecords(logClient, applicationId);
        this.ties = new RowTies(system);
        this.decoder = decoder;
        this.pending = new PendingRecords(settings.commitBytes(false));
        this.schedule = new WriteSchedule(settings, pending, clock);
        this.rejections = new SinkRejections(
                name,
                group,
                new DeadLetters("sink", this),
                pending,
                () -> open(input).withdrawal());
        this.completion = new SinkCompletion(this::wakeUp);
    }

    @Override
    boolean isSource() {
        return false;
    }

    @Override
    @Nullable
    String rowConflict() {
        return ties.finding();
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
        PendingReplacement due = preconditions.dueReplacement();
        if (!preconditions.areMet(due)) {
            return;
        }
        TargetOwner ofTarget = preconditions.owner();
        if (ofTarget != null) {
            ofTarget.claim(name, connector);
        }
        createDeadLetterTopic(logClient);
        OutputTransaction opened = logClient.transaction(group, "sink");
        transaction = opened;
        opened.open();
        SinkInput from = new SinkInput(this, sinkTopics, logClient, pipelineRecords, lags);
        input = from;
        var offsets = new GroupOffsets(group, topics, logClient, opened, pipelineRecords.topic());
        var progress = new SinkProgress(group, offsets, logClient);
        SinkJob begun = due != null
                ? new SinkReplacement(this, connector, from, due, progress)
                : new SinkContinuation(this, connector, from, offsets, progress);
        job = begun;
        begun.begin();
        rows = new NewestRows(connector, from, begun, decoder, ties);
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
        if (job == null) {
            return openIfReleased();
        }
        boolean isEmpty = pending.isEmpty();
        long waitMs = isEmpty ? settings.pollIntervalMs() : schedule.dueInMs(true);
        RecordSource source = open(input).source;
        CorrectionOrder corrections = open(input).corrections;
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
        if (open(job).afterPoll(!pending.isEmpty())) {
            release();
            open();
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

    private void addPending(SourceBatch batch, long end) throws IOException {
        if (batch.count() > 0 && !pending.hasAdvanced(batch.partition())) {
            lags.advance(batch.partition(), batch.offset(0), batch.timestampMs(0));
        }
        String topicId =
                open(input).topicIdsInTarget.getOrDefault(batch.partition().topic(), "");
        OffsetRanges withdrawn = open(input).skipped(batch.partition());
        OmittedOffsets omitted = open(job).omitted(batch.partition());
        for (int row = 0; row < batch.count() && batch.offset(row) < end; row++) {
            if (withdrawn.contains(batch.offset(row))
                    || isOmitted(omitted, batch.partition(), batch.offset(row))
                    || isNeedlessCopy(batch, row)) {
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

    private boolean isNeedlessCopy(SourceBatch batch, int row) {
        String recipient = batch.recipient(row);
        return recipient != null
                && !(recipient.equals(group) && open(job).takesCopy(batch.partition(), batch.offset(row)));
    }

    private boolean isOmitted(OmittedOffsets omitted, TopicPartition partition, long offset) {
        return omitted.contains(offset)
                && !open(input).newResults(group, partition).contains(offset);
    }

    private void flush() throws IOException {
        SinkJob current = open(job);
        OutputTransaction commit = open(transaction);
        List<SinkRecord> left = pending.records();
        Map<TopicPartition, Long> next = pending.nextOffsets();
        current.beforeWrite(next);
        completion.onWrite();
        boolean isWritten = false;
        while (!isWritten) {
            try {
                rejections.expectNoneSkipped(left);
                open(rows).write(left, next, pending::allHeaders);
                isWritten = true;
            } catch (RejectedRecords e) {
                rejected.add(rejections.reject(e, commit, left, open(input).topicIds, current.isIdempotent()));
            } catch (RetriableFailure e) {
                commitWritten(e.writtenOffsets());
                throw e;
            }
        }
        current.onWritten(next);
        next.forEach((partition, offset) -> lags.advance(partition, offset, InputLags.UNKNOWN_TIME));

        records.add(left.size());
        if (!left.isEmpty()) {
            schedule.onWritten();
        }
        pending.clear();
        onCommitted();
    }

    private void commitWritten(Map<TopicPartition, Long> written) {
        if (!written.isEmpty() && open(job).onPartlyWritten(written)) {
            records.add(pending.records().stream()
                    .filter(record -> record.offset() < written.getOrDefault(record.partition(), 0L))
                    .count());
            onCommitted();
        }
    }

    @Override
    boolean isExhausted() {
        return false;
    }

    @Override
    void wakeUp() {
        SinkInput from = input;
        if (from != null) {
            from.source.wakeup();
        }
    }

    @Override
    void release() throws IOException {
        OutputTransaction openTransaction = transaction;
        Sink openSink = job == null ? null : job.sink();
        SinkInput from = input;
        RecordSource openSource = from == null ? null : from.source;
        NewestRows openRows = rows;
        rows = null;
        transaction = null;
        job = null;
        input = null;
        completion.setBuffered(Map.of());
        try (NewestRows lastClosing = openRows;
                OutputTransaction closing = openTransaction;
                RecordSource alsoClosing = openSource;
                Sink thirdClosing = openSink) {
            if (closing != null) {
                closing.abort();
            }
        }
        completion.onClosed();
    }
}

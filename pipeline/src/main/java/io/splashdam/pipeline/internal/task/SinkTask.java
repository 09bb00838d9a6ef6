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
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies topics to a sink, starting at the offsets that the sink returns. The progress is also committed to the
 * consumer group {@code application.id-name}. For targets that do not store offsets, these committed offsets are the
 * start position. For the others they only show the progress.
 *
 * <p>Dead letters are committed before the remaining records are written. If the process ends between these steps,
 * they are written again, with the same headers.
 */
public final class SinkTask extends ConnectorTask {
    private static final Logger log = LoggerFactory.getLogger(SinkTask.class);

    /** The time between two checks for new partitions. */
    private static final long CHECK_INTERVAL_MS = 2_000;

    /** A sink that has read all records writes at most this often within {@code commit.interval.ms}. */
    private static final int EARLY_WRITES_PER_INTERVAL = 10;

    private final String applicationId;
    private final String group;
    private final List<String> topics;
    private final SinkConnector connector;
    private final String system;
    private final LogClient logClient;
    private final PipelineRecords pipelineRecords;
    private final DeadLetters deadLetters;
    private final SinkDecoder decoder;
    private final RowOrderCheck rowOrder;
    private final InputLags lags = new InputLags();
    private final PendingRecords pending;
    /** The records whose dead letters are committed, but whose offsets are not. They are read again after a failure. */
    private final Set<Place> lettered = new HashSet<>();

    private @Nullable OutputTransaction transaction;
    private @Nullable Sink sink;
    private volatile @Nullable RecordSource recordSource;
    private List<TopicPartition> partitions = List.of();
    private @Nullable SinkProgress progress;
    private Map<String, String> topicIds = Map.of();

    /** The ids by which the target knows the topics. They differ from those in the log after a move (ADR 240). */
    private Map<String, String> topicIdsInTarget = Map.of();

    /** The ends of the unread corrections of a return. They precede new results, which can be in other partitions. */
    private final Map<TopicPartition, Long> correctionEnds = new HashMap<>();

    private final Map<TopicPartition, Long> afterCorrections = new HashMap<>();

    /** The offsets that were withdrawn when the sink was opened. */
    private Map<TopicPartition, OffsetRanges> skipped = Map.of();

    /** Is read when it is first needed. */
    private @Nullable Withdrawal withdrawal;

    /** Null if the target need not be replaced. */
    private volatile @Nullable PendingReplacement pendingReplacement;

    /** Null if the sink is not a part of a pipeline. */
    private volatile @Nullable TargetOwner owner;

    /** Returns false while the offsets of the sink may still be changed. */
    private volatile BooleanSupplier mayOpen = () -> true;

    /** Null unless the open sink is replacing its target. */
    private @Nullable SinkReplacement replacement;

    /** True if the open sink replaces rows by their keys. */
    private boolean isIdempotent;

    private long nextCheckMs;
    private long firstPendingMs;

    /** The first write is never early, because a sink may choose its columns by the records of that write. */
    private long nextEarlyWriteMs = Long.MAX_VALUE;

    private volatile boolean isComplete = true;
    private volatile boolean isCompletionRequested;

    /** The offsets before which the sink has received all records. It is empty unless some of these records are unsaved. */
    private volatile Map<TopicPartition, Long> buffered = Map.of();

    private final AtomicLong completions = new AtomicLong();

    private record Place(String topicId, TopicPartition partition, long offset) {
        static Place of(SinkRecord record) {
            return new Place(record.topicId(), record.partition(), record.offset());
        }
    }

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
        this.pipelineRecords = new PipelineRecords(logClient, applicationId);
        this.rowOrder = new RowOrderCheck(name, system, () -> new Withdrawal(pipelineRecords));
        this.deadLetters = new DeadLetters("sink", this);
        this.decoder = decoder;
        this.pending = new PendingRecords(settings.commitBytes(false));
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

    /**
     * Tests whether the records that the topics have at its first call have been written, so that live input does not prolong a wait.
     * If only {@link BufferingSink#complete} is missing, it is requested. Owned by the thread that waits.
     */
    final class WrittenCheck implements BooleanSupplier {
        private @Nullable EndOffsetCheck ends;

        /** The number of completions when the records had been committed. */
        private long earlierCompletions = Long.MAX_VALUE;

        @Override
        public boolean getAsBoolean() {
            PendingReplacement due = dueReplacement();
            if (due != null) {
                // The pipeline releases the replacement when it has nothing else to wait for.
                return !due.isReleased();
            }
            ends = ends != null ? ends : new EndOffsetCheck(group, topics, logClient);
            if (!ends.isCommitted()) {
                if (isBuffered(ends)) {
                    requestCompletion();
                }
                return false;
            }
            earlierCompletions = Math.min(earlierCompletions, completions.get());
            if (isComplete || completions.get() > earlierCompletions) {
                return true;
            }
            requestCompletion();
            return false;
        }

        private boolean isBuffered(EndOffsetCheck check) {
            Map<TopicPartition, Long> offsets = buffered;
            return !offsets.isEmpty() && check.partitions().stream().allMatch(each -> check.isReached(each, offsets));
        }

        private void requestCompletion() {
            isCompletionRequested = true;
            wakeUp();
        }
    }

    /** Must be called before the task starts. */
    void setReplacement(PendingReplacement due) {
        pendingReplacement = due;
    }

    /** Must be called before the task starts. */
    void setOwner(TargetOwner ofTarget) {
        owner = ofTarget;
    }

    /** Must be called before the task starts. */
    void delayUntil(BooleanSupplier isReady) {
        mayOpen = isReady;
    }

    /** Returns null if the target need not be replaced, or has been replaced. */
    private @Nullable PendingReplacement dueReplacement() {
        PendingReplacement due = pendingReplacement;
        return due == null || due.isDone() ? null : due;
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
        correctionEnds.clear();
        afterCorrections.clear();
        replacement = null;
        PendingReplacement due = dueReplacement();
        if ((due != null && !due.isReleased()) || !mayOpen.getAsBoolean()) {
            return;
        }
        TargetOwner ofTarget = owner;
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
        partitions = partitions();
        nextCheckMs = clock.millis() + CHECK_INTERVAL_MS;
        topicIds = topicIds();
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
        // A return can also happen while the sink runs.
        withdrawal = null;
        // The source notices only those topics that are created again after their assignment.
        if (!topicIds().equals(topicIds)) {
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
                correctionEnds.put(partition, end);
            }
        }
        afterCorrections.put(partition, correctionEnds.getOrDefault(partition, start));
        source.assign(partition, start);
        lags.advance(partition, start, InputLags.UNKNOWN_TIME);
    }

    private void missedUnlessSkipped(TopicPartition partition, long from, long end) {
        skipped.getOrDefault(partition, OffsetRanges.NONE)
                .gaps(from, end)
                .forEach(gap -> missed(partition.toString(), gap.from(), gap.end()));
    }

    private Map<String, String> topicIds() {
        Map<String, String> ids = new HashMap<>();
        topics.forEach(topic -> ids.put(topic, logClient.topicId(topic)));
        ids.values().removeIf(String::isEmpty);
        return Map.copyOf(ids);
    }

    private List<TopicPartition> partitions() {
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : topics) {
            int count = logClient.partitionCount(topic);
            if (count < 0) {
                throw new StartFailure("Topic " + topic + ", which " + name
                        + " reads, does not exist; create it before the connector starts");
            }
            for (int i = 0; i < count; i++) {
                all.add(new TopicPartition(topic, i));
            }
        }
        return all;
    }

    @Override
    boolean work() throws IOException {
        try {
            return copy();
        } catch (RetriableFailure e) {
            throw e;
        } catch (IOException e) {
            // A target that another log has taken over refuses the writes of this sink.
            TargetOwner ofTarget = owner;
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
        long waitMs = isEmpty ? settings.pollIntervalMs() : dueInMs(true);
        RecordSource source = open(recordSource);
        SourceBatch batch = source.poll(waitMs);
        if (batch != null && (correctionEnds.isEmpty() || correctionEnds.containsKey(batch.partition()))) {
            if (isEmpty) {
                firstPendingMs = clock.millis();
            }
            long end = correctionEnds.getOrDefault(batch.partition(), Long.MAX_VALUE);
            addPending(batch, Math.min(end, batch.nextOffset()));
            if (batch.nextOffset() >= end
                    && correctionEnds.remove(batch.partition(), end)
                    && correctionEnds.isEmpty()) {
                afterCorrections.forEach(source::seek);
            }
        }
        if (!pending.isEmpty() && shouldRun() && dueInMs(batch == null) == 0) {
            flush();
        }
        if (replacement != null) {
            publishIfComplete(replacement);
            return true;
        }
        isComplete =
                !(sink instanceof BufferingSink buffering) || buffering.complete(clock.millis(), isCompletionRequested);
        commitSaved(Map.of());
        if (isComplete) {
            isCompletionRequested = false;
            completions.incrementAndGet();
        }
        open(progress).renewIfDue(clock.millis());
        if (pending.isEmpty() && clock.millis() >= nextCheckMs) {
            openAgainIfGrown();
        }
        // The poll has already waited, so the caller need not.
        return true;
    }

    private boolean openIfReleased() throws IOException {
        PendingReplacement due = pendingReplacement;
        if ((due != null && !due.isReleased()) || !mayOpen.getAsBoolean()) {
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
        nextCheckMs = clock.millis() + CHECK_INTERVAL_MS;
        if (topics.stream().mapToInt(logClient::partitionCount).sum() > partitions.size()) {
            release();
            open();
        }
    }

    /** Returns how long the pending records may still wait for others. */
    private long dueInMs(boolean hasReadAll) {
        long nowMs = clock.millis();
        long restMs = settings.commitIntervalMs() - Math.max(0, nowMs - firstPendingMs);
        return pending.isFull() ? 0 : Math.max(0, hasReadAll ? Math.min(restMs, nextEarlyWriteMs - nowMs) : restMs);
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
        isComplete = false;
        boolean isWritten = false;
        while (!isWritten) {
            try {
                rowOrder.onWritten(to, left, decoder.write(to, left, next), pending::allHeaders);
                isWritten = true;
            } catch (RejectedRecords e) {
                reject(e, commit, left);
            } catch (RetriableFailure e) {
                commitWritten(e.writtenOffsets());
                throw e;
            }
        }
        if (replacement != null) {
            replacement.onWritten(next);
            lettered.removeIf(place -> place.offset < next.getOrDefault(place.partition, 0L));
        } else {
            commitSaved(next);
        }
        next.forEach((partition, offset) -> lags.advance(partition, offset, InputLags.UNKNOWN_TIME));

        records.add(left.size());
        if (!left.isEmpty()) {
            nextEarlyWriteMs = clock.millis() + settings.commitIntervalMs() / EARLY_WRITES_PER_INTERVAL;
        }
        pending.clear();
        onCommitted();
    }

    private void commitSaved(Map<TopicPartition, Long> next) {
        Map<TopicPartition, Long> unsaved =
                sink instanceof BufferingSink buffering ? buffering.unsavedOffsets() : Map.of();
        if (next.isEmpty() && buffered.isEmpty()) {
            return;
        }
        SinkProgress saving = open(progress);
        saving.commitSaved(next, unsaved);
        buffered = unsaved.isEmpty() ? Map.of() : saving.received();
        lettered.removeIf(place -> saving.isCommitted(place.partition, place.offset));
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

    private void reject(RejectedRecords failure, OutputTransaction commit, List<SinkRecord> left) {
        List<Place> written = new ArrayList<>();
        for (SinkRecord record : left) {
            String reason = lettered.contains(Place.of(record))
                    ? null
                    : failure.reasons().get(record);
            String topicId = topicIds.getOrDefault(record.partition().topic(), "");
            if (reason != null && !withdrawal().includes(record, topicId)) {
                Header line = LineHeader.find(pending.allHeaders(record));
                deadLetters.reject(commit, record, line, reason, isIdempotent);
                written.add(Place.of(record));
            } else if (reason != null && Withdrawal.undoneValue(record.headers()) != null) {
                log.warn(
                        "{} keeps a row that an undone version has written, unless a new result replaces it: {}",
                        name,
                        reason);
            }
        }
        if (!left.removeIf(failure.reasons()::containsKey)) {
            throw new IllegalStateException("Expected " + name + " to reject records that it was given, but got "
                    + failure.reasons().size() + " others");
        }
        commit.commit();
        lettered.addAll(written);
        rejected.add(written.size());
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
        buffered = Map.of();
        try (OutputTransaction closing = openTransaction;
                RecordSource alsoClosing = openSource;
                Sink thirdClosing = openSink) {
            if (closing != null) {
                closing.abort();
            }
        }
        isComplete = true;
    }
}

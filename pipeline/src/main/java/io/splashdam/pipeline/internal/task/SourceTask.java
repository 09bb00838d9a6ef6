package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.Outputs.TopicOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Copies records from a source to a topic. Records, source offsets and dead letters are written in one transaction, so
 * that each record is copied exactly once. A second instance with the same name fences the first one, whose next commit
 * fails. Only the instances of a {@link Receiver} write at the same time.
 */
public final class SourceTask extends ConnectorTask implements RunOutput {
    private static final Logger log = EscapingLogger.of(SourceTask.class);
    private static final int RECORD_OVERHEAD_BYTES = 32;
    private static final int MAX_SHOWN_OFFSETS = 3;
    private static final int RUN_RECORDS = 256;

    /** The headers of a line are smaller: the name of its file and that of a snapshot. */
    private static final int MAX_HEADER_BYTES = 4 << 10;

    private final String applicationId;
    private final String topic;
    private final SourceConnector connector;
    private final SourceTopic use;
    private final String system;
    private final LogClient logClient;
    private final PipelineRecords pipelineRecords;
    private final SourceOffsets offsets;
    private final SourceSnapshots snapshots;
    private final DeadLetters deadLetters;

    private final EarlierLetters earlierLetters;
    private final Row row = Row.reusable();

    /** Null unless clients send the records. */
    final @Nullable Reception reception;

    private @Nullable OutputTransaction transaction;
    private @Nullable Source source;
    private volatile String position = "";
    private String topicId = "";
    /** Null unless the source copies the rows of a joined table. */
    private volatile @Nullable Supplier<List<Header>> marks;

    private List<Header> pendingMarks = List.of();
    private boolean hasReadMarks;
    private volatile boolean hasCopiedExistingInput;

    private volatile boolean isCurrent;

    private volatile long copiedMs = -1;

    /** What the last poll has returned. */
    private boolean hasBacklog;

    /** True after the last poll of a source that is read once. */
    private boolean hasEnded;

    /** True if the source has been opened at its beginning, or within a snapshot. A later snapshot has recorded its later rows already. */
    private boolean mayBeInFirstSnapshot;

    private long pendingBytes;
    private long pendingRecords;
    private long pendingRejected;
    private long firstPendingMs;
    private @Nullable Run run;

    /** Holds what is looked up once for {@link #RUN_RECORDS} records of a snapshot within one poll, and for each other record. */
    private static final class Run {
        final TopicOutput output;
        final int partitions;
        final long timeMs;
        int records;

        Run(TopicOutput output, int partitions, long timeMs) {
            this.output = output;
            this.partitions = partitions;
            this.timeMs = timeMs;
        }
    }

    public SourceTask(
            String applicationId,
            String name,
            String topic,
            SourceConnector connector,
            SourceTopic use,
            LogClient logClient,
            ConnectSettings settings,
            InstantSource clock,
            RandomGenerator random) {
        super(name, settings, clock, random);
        this.applicationId = applicationId;
        this.topic = topic;
        this.connector = connector;
        this.use = use;
        this.system = connector.system();
        this.logClient = logClient;
        this.pipelineRecords = new PipelineRecords(logClient, applicationId);
        this.offsets = new SourceOffsets(pipelineRecords, name);
        this.snapshots = new SourceSnapshots(applicationId, name, clock);
        this.deadLetters = new DeadLetters("source", this);
        this.earlierLetters = new EarlierLetters(logClient, name);
        this.reception =
                connector instanceof Receiver.Factory factory ? new Reception(factory, this, topic, logClient) : null;
        if (reception != null) {
            // A receiver has no existing data for which a start could wait.
            hasCopiedExistingInput = true;
        }
    }

    @Override
    boolean isSource() {
        return true;
    }

    @Override
    Ends ends() {
        return new Ends(system, List.of(topic), "", position);
    }

    @Override
    @Nullable
    Election joinElection() {
        return reception != null ? reception.joinElection() : logClient.election(applicationId + "-source-" + name);
    }

    @Override
    Runnable showPresence() {
        return logClient.showPresence(applicationId + "-source-" + name);
    }

    @Override
    void open() throws IOException {
        earlierLetters.forget();
        clearPending();
        pipelineRecords.create();
        Map<String, String> topicConfig = new HashMap<>(settings.topicConfig());
        if (connector.traits().contains(SourceConnector.Trait.COMPACTED)) {
            topicConfig.putIfAbsent("cleanup.policy", "compact");
        }
        var _ = logClient.createTopicIfAbsent(
                topic, settings.topicPartitions(), LogClient.forEventTimes(topicConfig), topicConfig);
        String deadLetterTopic = settings.deadLetterTopic();
        if (deadLetterTopic != null) {
            var _ = logClient.createTopicIfAbsent(
                    deadLetterTopic,
                    1,
                    LogClient.forEventTimes(settings.deadLetterTopicConfig()),
                    settings.deadLetterTopicConfig());
        }
        OutputTransaction opened = reception != null
                ? reception.transaction(applicationId, "source-" + name)
                : logClient.transaction(applicationId, "source-" + name);
        transaction = opened;
        if (reception == null) {
            opened.preferCompression(topic);
        }
        opened.open();
        // Read the offsets after the transaction is open: from then on, no other instance can change them.
        Map<String, String> committed = offsets.read(this::shouldRun, clock.millis());
        if (reception == null && !offsets.hasPosition() && logClient.hasRecords(topic)) {
            log.warn(
                    "Source {} has no position and starts from its beginning, but topic {} is not empty. If the source"
                            + " or its pipeline was renamed, the topic gets its records twice; only the former name and"
                            + " settings let it continue",
                    name,
                    topic);
        }
        topicId = logClient.topicId(topic);
        Map<String, String> valid = offsets.validFor(topic, topicId, committed);
        snapshots.resume(offsets.snapshot());
        mayBeInFirstSnapshot = valid.isEmpty() || offsets.snapshot().isOpen();
        SourceConnector.Context context = use.context(name, valid, settings.isOnce(), history(), this::unpark);
        source = reception != null ? reception.receiver().open() : connector.open(context);
        hasBacklog = reception == null;
        isCurrent = !hasBacklog;
        hasEnded = false;
        show(valid);
    }

    TopicHistory history() {
        return new TopicHistory(logClient, applicationId, topic);
    }

    private void show(Map<String, String> committed) {
        String text = committed.entrySet().stream()
                .map(offset -> connector.position(offset.getKey(), offset.getValue()))
                .filter(each -> !each.isEmpty())
                .limit(MAX_SHOWN_OFFSETS)
                .collect(Collectors.joining("; "));
        if (!text.isEmpty()) {
            position = text;
        }
    }

    @Override
    boolean work() throws IOException {
        Source open = source();
        long before = pendingBytes;
        boolean hadChanged = offsets.hasChanged();
        if (hasBacklog) {
            beginSnapshot();
        }
        run = null;
        long polledMs = clock.millis();
        hasBacklog = open.poll(this, Math.min(settings.commitBytes(false), maxCommitBytes() - pendingBytes));
        isCurrent = isCurrent && !hasBacklog;
        hasEnded = settings.isOnce() && !hasBacklog;
        boolean endsSnapshot = snapshots.onPolled(hasBacklog);
        if (pendingBytes == 0 && offsets.discardIfRepeated()) {
            // A source may set its offset in each poll, and must be able to be idle nevertheless.
            open.onCommitted();
        }
        boolean isAll = pendingBytes == before && hadChanged == offsets.hasChanged();
        if (pendingBytes == 0 && !offsets.hasChanged() && !endsSnapshot) {
            clearPending();
            onAllCommitted(polledMs);
            return false;
        }
        if (isAll || endsSnapshot || isDue() || hasEnded) {
            commit(open);
            onAllCommitted(polledMs);
        }
        return true;
    }

    /** Called when all records that the source has passed on are committed, with the time at which its last poll began. */
    private void onAllCommitted(long polledMs) {
        if (!hasBacklog) {
            copiedMs = polledMs;
            hasCopiedExistingInput = true;
            isCurrent = true;
        }
    }

    @Override
    boolean hasCopiedExistingInput() {
        return hasCopiedExistingInput;
    }

    @Override
    boolean isCurrent() {
        return isCurrent;
    }

    /** Returns the time at which the origin had no record that is not committed by now, or -1. Called by any thread. */
    long copiedMs() {
        return copiedMs;
    }

    private boolean isDue() {
        if (reception != null) {
            // Clients are waiting. The requests that arrive during this commit share the next one.
            return true;
        }
        if (pendingBytes >= maxCommitBytes()) {
            return true;
        }
        long ageMs = clock.millis() - firstPendingMs;
        return ageMs >= settings.commitIntervalMs()
                && (!hasMinimumCommit() || logClient.isMinimumCommitReached(pendingRecords, ageMs));
    }

    /** Applications commit when they have no more input, so a small run has to give them its records in one transaction. */
    private boolean hasMinimumCommit() {
        boolean isBounded = settings.isOnce() && !supervisor().isService();
        boolean hasDefaultInterval =
                settings.commitIntervalMs() == ConnectSettings.defaults().commitIntervalMs();
        return isBounded && hasDefaultInterval;
    }

    private long maxCommitBytes() {
        return Math.min(settings.commitBytes(snapshots.isOpen()), logClient.maxTransactionBytes() / 2);
    }

    private void commit(Source open) throws IOException {
        // Records are written by the name of the topic. A new topic would get them now, and again after a restart.
        String idNow = logClient.topicId(topic);
        if (!idNow.isEmpty() && !idNow.equals(topicId)) {
            throw new RetriableFailure("topic " + topic + " was deleted and created again", null);
        }
        // An embedded broker cannot tell these records from the results of applications, which continue.
        HostBroker host = pendingBytes == 0 ? null : logClient.host();
        String refusal = host == null ? null : host.admitInput(pendingBytes);
        if (refusal != null) {
            throw new RetriableFailure(refusal, null);
        }
        OutputTransaction current = transaction();
        Map<String, String> advanced = offsets.advanced();
        offsets.write(current, snapshots.commit());
        current.commit();
        show(advanced);
        records.add(pendingRecords);
        rejected.add(pendingRejected);
        clearPending();
        onCommitted();
        open.onCommitted();
    }

    private void clearPending() {
        pendingBytes = 0;
        pendingRecords = 0;
        pendingRejected = 0;
        hasReadMarks = false;
    }

    @Override
    boolean isExhausted() {
        // The last poll has been committed, because a failure would have closed the source.
        return source != null && hasEnded;
    }

    // ---------------------------------------------------------------- called by the source

    @Override
    public void beginSnapshot() {
        snapshots.begin();
    }

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        if (run == null || !snapshots.isOpen() || run.records++ == RUN_RECORDS) {
            TopicOutput latest = transaction().topic(topic);
            run = new Run(latest, latest.partitionCount(), clock.millis());
        }
        TopicOutput output = run.output;
        int partition = record.partition() >= 0
                ? record.partition() % run.partitions
                : partition(sourcePartition, record.key(), run.partitions);
        long timestampMs = record.timestampMs() < 0 ? run.timeMs : record.timestampMs();
        Header snapshotName = snapshots.header(partition, !supervisor().isService() && !hasCopiedExistingInput);
        RuntimeException refusal =
                output.refusal(row.wrap(record.key(), record.value(), timestampMs, headersOf(record, snapshotName)));
        addPending(bytesOf(record));
        if (refusal != null) {
            deadLetters.reject(
                    transaction(), place.get(), record, Outputs.reasonForConnectors(refusal), earlierLetters);
            pendingRejected++;
            return false;
        }
        output.append(partition, row);
        if (marks != null) {
            boolean isMarked = record.timestampMs() < 0 && !pendingMarks.isEmpty();
            offsets.onRow(
                    isMarked ? SnapshotHeader.timeMs(pendingMarks, true) : timestampMs,
                    mayBeInFirstSnapshot && !hasCopiedExistingInput);
        }
        if (snapshotName != null) {
            snapshots.onNamed(partition);
        }
        pendingRecords++;
        return true;
    }

    @Override
    public boolean takesRuns() {
        return marks == null && snapshots.isOpen();
    }

    @Override
    public boolean offerAll(String sourcePartition, LineRun lines) {
        TopicOutput output = transaction().topic(topic);
        // A topic that accepts this row accepts each line.
        int largestBytes = lines.largestBytes() + MAX_HEADER_BYTES;
        byte[] bytes = lines.reserve(largestBytes);
        long nowMs = clock.millis();
        if (output.refusal(row.wrap(bytes, 0, lines.lacksKey() ? -1 : 0, 0, largestBytes, nowMs)) != null) {
            return false;
        }
        // Otherwise a later single record would get an earlier time than these.
        run = null;
        int partitions = output.partitionCount();
        boolean isBounded = !supervisor().isService() && !hasCopiedExistingInput;
        long headerBytes = 0;
        for (int i = 0; i < lines.count(); i++) {
            int partition = partitions == 1 ? 0 : partition(sourcePartition, lines.copyOfKey(i), partitions);
            row.wrap(bytes, lines.keyAt(i), lines.keyBytes(i), lines.valueAt(i), lines.valueBytes(i), nowMs);
            LineHeader.MarkedLines line = lines.line(i);
            headerBytes += LineHeader.KEY.length() + line.length();
            if (snapshots.header(partition, isBounded) instanceof Header snapshotName) {
                row.setHeaders(List.of(snapshotName, line.header()));
                output.append(partition, row);
                snapshots.onNamed(partition);
            } else {
                output.append(partition, row, line);
            }
        }
        addPending(lines.recordBytes() + headerBytes + (lines.count() - 1L) * RECORD_OVERHEAD_BYTES);
        pendingRecords += lines.count();
        return true;
    }

    /** Returns the exception with which the topic would refuse a record that belongs to no snapshot, or null. */
    @Nullable
    RuntimeException refusal(SourceRecord record) {
        return transaction()
                .topic(topic)
                .refusal(row.wrap(record.key(), record.value(), clock.millis(), headersOf(record, null)));
    }

    private static long bytesOf(SourceRecord record) {
        long bytes = (long) length(record.key()) + length(record.value());
        for (int i = 0; i < record.headers().size(); i++) {
            Header header = record.headers().get(i);
            bytes += header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** See {@link ConnectorHold#markWith}. */
    void markWith(Supplier<List<Header>> next) {
        marks = next;
    }

    private List<Header> headersOf(SourceRecord record, @Nullable Header snapshotName) {
        Supplier<List<Header>> ofRows = marks;
        if (!hasReadMarks && ofRows != null) {
            pendingMarks = ofRows.get();
            hasReadMarks = true;
        }
        List<Header> ownMarks = record.timestampMs() < 0 ? pendingMarks : List.of();
        if (snapshotName == null && ownMarks.isEmpty()) {
            return record.headers();
        }
        List<Header> all = new ArrayList<>();
        if (snapshotName != null) {
            all.add(snapshotName);
        }
        all.addAll(record.headers());
        all.addAll(ownMarks);
        return all;
    }

    private static int partition(String sourcePartition, byte @Nullable [] key, int partitions) {
        if (partitions == 1) {
            return 0;
        }
        byte[] by = key == null ? sourcePartition.getBytes(StandardCharsets.UTF_8) : key;
        return LogClient.partitionOf(by, partitions);
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
        deadLetters.reject(transaction(), place, SourceRecord.of(null, bytes), reason, earlierLetters);
        addPending(bytes.length);
        pendingRejected++;
    }

    private void addPending(long bytes) {
        if (pendingBytes == 0) {
            firstPendingMs = clock.millis();
        }
        pendingBytes += bytes + RECORD_OVERHEAD_BYTES;
    }

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {
        offsets.put(sourcePartition, offset);
    }

    // ---------------------------------------------------------------- the open source and transaction

    private Source source() {
        Source open = source;
        if (open == null) {
            throw new IllegalStateException("Expected the source of " + name + " to be open, but it is not");
        }
        return open;
    }

    private OutputTransaction transaction() {
        OutputTransaction open = transaction;
        if (open == null) {
            throw new IllegalStateException("Expected the transaction of " + name + " to be open, but it is not");
        }
        return open;
    }

    @Override
    void release() throws IOException {
        OutputTransaction openTransaction = transaction;
        Source openSource = source;
        transaction = null;
        run = null;
        source = null;
        try (OutputTransaction closing = openTransaction;
                Source alsoClosing = openSource) {
            if (closing != null) {
                closing.abort();
            }
        }
    }
}

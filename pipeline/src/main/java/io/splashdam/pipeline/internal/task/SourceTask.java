package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.io.IOException;
import java.time.InstantSource;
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
public final class SourceTask extends ConnectorTask {
    private static final Logger log = EscapingLogger.of(SourceTask.class);
    private static final int MAX_SHOWN_OFFSETS = 3;

    final String topic;
    final PipelineRecords pipelineRecords;
    final SourceOffsets offsets;
    final SourceSnapshots snapshots;
    final DeadLetters deadLetters;
    final EarlierLetters earlierLetters;

    private final String applicationId;
    private final SourceConnector connector;
    private final SourceTopic use;
    private final String system;
    private final LogClient logClient;

    /** Null unless clients send the records. */
    final @Nullable Reception reception;

    private @Nullable OutputTransaction transaction;
    private @Nullable SourceTransaction output;
    private @Nullable Source source;
    private volatile String position = "";
    private String topicId = "";
    /** Null unless the source copies the rows of a joined table. */
    private volatile @Nullable Supplier<List<Header>> marks;

    private volatile boolean hasCopiedExistingInput;

    private volatile boolean isCurrent;

    private volatile long copiedMs = -1;

    /** What the last poll has returned. */
    private boolean hasBacklog;

    /** True after the last poll of a source that is read once. */
    private boolean hasEnded;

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
        pipelineRecords.create();
        Map<String, String> topicConfig = new HashMap<>(settings.topicConfig());
        if (connector.traits().contains(SourceConnector.Trait.COMPACTED)) {
            topicConfig.putIfAbsent("cleanup.policy", "compact");
        }
        var _ = logClient.createTopicIfAbsent(
                topic, settings.topicPartitions(), LogClient.forEventTimes(topicConfig), topicConfig);
        createDeadLetterTopic(logClient);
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
        output = new SourceTransaction(
                this, opened, valid.isEmpty() || offsets.snapshot().isOpen());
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
        Source open = open(source);
        SourceTransaction pending = output();
        long before = pending.pendingBytes();
        boolean hadChanged = offsets.hasChanged();
        if (hasBacklog) {
            snapshots.begin();
        }
        pending.beforePoll();
        long polledMs = clock.millis();
        hasBacklog = open.poll(pending, Math.min(settings.commitBytes(false), maxCommitBytes() - before));
        isCurrent = isCurrent && !hasBacklog;
        hasEnded = settings.isOnce() && !hasBacklog;
        boolean endsSnapshot = snapshots.onPolled(hasBacklog);
        long pendingBytes = pending.pendingBytes();
        if (pendingBytes == 0 && offsets.discardIfRepeated()) {
            // A source may set its offset in each poll, and must be able to be idle nevertheless.
            open.onCommitted();
        }
        boolean isAll = pendingBytes == before && hadChanged == offsets.hasChanged();
        if (pendingBytes == 0 && !offsets.hasChanged() && !endsSnapshot) {
            pending.clear();
            onAllCommitted(polledMs);
            return false;
        }
        if (isAll || endsSnapshot || isDue(pending) || hasEnded) {
            commit(open, pending);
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

    private boolean isDue(SourceTransaction pending) {
        if (reception != null) {
            // Clients are waiting. The requests that arrive during this commit share the next one.
            return true;
        }
        if (pending.pendingBytes() >= maxCommitBytes()) {
            return true;
        }
        long ageMs = clock.millis() - pending.firstPendingMs();
        return ageMs >= settings.commitIntervalMs()
                && (!hasMinimumCommit() || logClient.isMinimumCommitReached(pending.pendingRecords(), ageMs));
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

    private void commit(Source open, SourceTransaction pending) throws IOException {
        // Records are written by the name of the topic. A new topic would get them now, and again after a restart.
        String idNow = logClient.topicId(topic);
        if (!idNow.isEmpty() && !idNow.equals(topicId)) {
            throw new RetriableFailure("topic " + topic + " was deleted and created again", null);
        }
        // An embedded broker cannot tell these records from the results of applications, which continue.
        HostBroker host = pending.pendingBytes() == 0 ? null : logClient.host();
        String refusal = host == null ? null : host.admitInput(pending.pendingBytes());
        if (refusal != null) {
            throw new RetriableFailure(refusal, null);
        }
        Map<String, String> advanced = offsets.advanced();
        pending.commit();
        show(advanced);
        onCommitted();
        open.onCommitted();
    }

    @Override
    boolean isExhausted() {
        // The last poll has been committed, because a failure would have closed the source.
        return source != null && hasEnded;
    }

    /** See {@link ConnectorHold#markWith}. */
    void markWith(Supplier<List<Header>> next) {
        marks = next;
    }

    @Nullable
    Supplier<List<Header>> marks() {
        return marks;
    }

    /** Requires an open source. */
    SourceTransaction output() {
        return open(output);
    }

    @Override
    void release() throws IOException {
        OutputTransaction openTransaction = transaction;
        Source openSource = source;
        transaction = null;
        output = null;
        source = null;
        try (OutputTransaction closing = openTransaction;
                Source alsoClosing = openSource) {
            if (closing != null) {
                closing.abort();
            }
        }
    }
}

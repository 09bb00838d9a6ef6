package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds one partition of the runtime for one leader epoch: the shard while it is loaded, the records collected for the
 * next batch, and the responses that wait for a commit.
 *
 * <pre>
 *            load                 append failed
 *  LOADING ───────► ACTIVE ──────────────────────► LOADING (after the backoff, when no append is in progress)
 *     ▲  └─ fails ─► BROKEN ─┐
 *     └──── after the backoff┘            any ─► CLOSED
 * </pre>
 *
 * <p>Owned by the thread that calls {@link CoordinatorRuntime#doWork}. Other threads may only call {@link
 * #unavailableError} and {@link #markResigned}.
 */
final class ShardContext<S extends CoordinatorShard> {
    private static final Logger LOG = LoggerFactory.getLogger(ShardContext.class);
    private static final RepeatLog errors = RepeatLog.of(ShardContext.class);

    /** How often a shard that waits for its followers checks whether it can be loaded. */
    private static final long LOAD_CHECK_INTERVAL_MS = 10;

    private final int partition;
    private final int leaderEpoch;
    private final CoordinatorRuntimeConfig config;
    private final Supplier<S> newShard;
    private final ShardLog log;
    private final Consumer<CoordinatorRuntime.Event> events;
    private final AtomicLong pendingBytes;
    private final AtomicLong unexpectedErrors;
    private final BiConsumer<Effect, ShardTerm> effects;

    /** All requests that have no response yet, including those that the shard keeps waiting. */
    private final Set<PendingRequest<?>> openRequests = new LinkedHashSet<>();

    private final ArrayDeque<PendingCompletion> pendingCompletions = new ArrayDeque<>();
    private final List<CoordinatorRecord> collected = new ArrayList<>();
    private int collectedBytes;

    private @Nullable S coordinatorShard;
    private long loadAtMs = Long.MIN_VALUE;
    /**
     * The number of the last appended batch. Batches are numbered from 1. A response waits for the last batch before
     * it.
     */
    private long appended;

    /** The number of the last batch that is known to be committed. */
    private long committed;

    /**
     * The numbers of rejected atomic writes above {@link #committed}. They will never be committed, so responses that
     * wait for one of them wait only for the batches before it.
     */
    private final TreeSet<Long> rejectedBatches = new TreeSet<>();

    /** The number of appends whose outcome is not known yet. */
    private int appendsInProgress;
    /** Replaced each time the shard is unloaded, so that outcomes for an earlier instance are ignored. */
    private ShardTerm term;

    private volatile boolean isResigned;
    private volatile ErrorCode unavailableError = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

    /** A response or an effect, and the number of the batch that must be committed before it. */
    private record PendingCompletion(
            long batch,
            @Nullable Completion<?> completion,
            @Nullable Runnable effect) {}

    /** What all shards of a runtime have in common. */
    record Shared<S>(
            CoordinatorRuntimeConfig config,
            Supplier<S> newShard,
            Consumer<CoordinatorRuntime.Event> events,
            BiConsumer<Effect, ShardTerm> effects,
            AtomicLong pendingBytes,
            AtomicLong unexpectedErrors) {}

    ShardContext(int partition, int leaderEpoch, ShardLog log, Shared<S> shared) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.log = log;
        this.term = new ShardTerm(leaderEpoch);
        this.config = shared.config();
        this.newShard = shared.newShard();
        this.events = shared.events();
        this.effects = shared.effects();
        this.pendingBytes = shared.pendingBytes();
        this.unexpectedErrors = shared.unexpectedErrors();
    }

    /** Returns the error for new requests, or NONE while requests are accepted. Can be called by any thread. */
    ErrorCode unavailableError() {
        return isResigned ? ErrorCode.NOT_COORDINATOR : unavailableError;
    }

    /** Rejects the requests that are still queued. Can be called by any thread; {@link #close} must follow. */
    void markResigned() {
        isResigned = true;
    }

    <R> void decide(Operation<S, R> operation, PendingRequest<R> pendingRequest, ClockReading now) {
        S active = coordinatorShard;
        if (active == null || isResigned) {
            pendingBytes.addAndGet(-pendingRequest.sizeBytes());
            pendingRequest.fail(unavailableError());
            return;
        }
        openRequests.add(pendingRequest);
        try {
            apply(active, operation.prepare(active, now), now);
            apply(active, operation.decide(active, pendingRequest, now), now);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            reloadAfterError(e, now);
        }
    }

    /** Reloads the shard from its log after it threw an exception, because its state in memory may be inconsistent. */
    private void reloadAfterError(Throwable cause, ClockReading now) {
        errors.error(
                "Unexpected error in the coordinator for partition {}. Its state is reloaded from the log.",
                partition,
                cause);
        unexpectedErrors.incrementAndGet();
        unload(ErrorCode.UNKNOWN_SERVER_ERROR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        loadAtMs = now.nowMs() + config.reloadBackoffMs();
    }

    /**
     * Loads the shard if necessary, handles expired timers, appends the collected records, and sends responses that are
     * no longer waiting for a commit.
     */
    int doWork(ClockReading now) {
        int work = 0;
        if (coordinatorShard == null) {
            work += loadWhenDue(now);
        }
        S active = coordinatorShard;
        if (active != null && active.nextDeadlineMs() <= now.nowMs()) {
            onTime(active, now);
            work++;
        }
        if (!collected.isEmpty()) {
            appendCollected();
            work++;
        }
        return work + completeCommitted();
    }

    private void onTime(S active, ClockReading now) {
        try {
            apply(active, active.onTime(now), now);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            reloadAfterError(e, now);
        }
    }

    long nextDeadlineMs() {
        S active = coordinatorShard;
        if (active != null) {
            return active.nextDeadlineMs();
        }
        return appendsInProgress > 0 ? Long.MAX_VALUE : loadAtMs;
    }

    /**
     * Applies a decision to the shard immediately, so that the next request sees it. Its records are appended later,
     * together with other decisions of this step.
     */
    private void apply(S active, Decision decision, ClockReading now) {
        List<Runnable> actions = prepareEffects(decision);
        TransactionWrite transaction = decision.transaction();
        if (transaction != null) {
            applyTransaction(active, decision, transaction, now);
        } else {
            applyRecords(active, decision, now);
        }
        long batch = collected.isEmpty() ? appended : appended + 1;
        for (Runnable action : actions) {
            pendingCompletions.add(new PendingCompletion(batch, null, action));
        }
        for (Completion<?> completion : decision.completions()) {
            pendingCompletions.add(new PendingCompletion(batch, completion, null));
        }
    }

    /** Must be called before the records of the decision are appended, so that a deletion does not include them. */
    private List<Runnable> prepareEffects(Decision decision) {
        List<Runnable> actions = new ArrayList<>();
        for (Effect effect : decision.effects()) {
            actions.add(
                    effect instanceof DeleteEarlierRecords
                            ? log.prepareDeletion(partition)
                            : () -> effects.accept(effect, term));
        }
        return actions;
    }

    /** Appends the records of a transaction as a batch of its own, after the records collected so far. */
    private void applyTransaction(S active, Decision decision, TransactionWrite transaction, ClockReading now) {
        appendCollected();
        if (transaction instanceof TransactionWrite.EndMarker endMarker) {
            active.replayEndMarker(endMarker.producerId(), endMarker.epoch(), endMarker.isCommit(), now);
        }
        if (transaction instanceof TransactionWrite.Atomic atomic) {
            applyAtomic(active, decision, atomic, now);
            return;
        }
        for (CoordinatorRecord record : decision.records()) {
            active.replayPending(record, transaction.producerId(), transaction.epoch(), now);
        }
        append(owned(active, decision), transaction, (number, outcome) -> {});
    }

    /**
     * Applies the records of an atomic write as pending until its outcome is known. They are stored under the batch
     * number instead of the producer id, because a fenced producer and its successor have the same producer id.
     */
    private void applyAtomic(S active, Decision decision, TransactionWrite.Atomic atomic, ClockReading now) {
        long pendingId = pendingIdOf(appended + 1);
        for (CoordinatorRecord record : decision.records()) {
            active.replayPending(record, pendingId, atomic.epoch(), now);
        }
        atomic.write().onAccepted();
        PendingRequest<?> request = decision.completions().get(0).pendingRequest();
        append(
                owned(active, decision),
                atomic,
                (number, outcome) -> onAtomicOutcome(active, atomic, number, request, outcome));
    }

    /** Returns a number that cannot be a producer id: these are never negative. */
    private static long pendingIdOf(long number) {
        return BatchView.NO_PRODUCER_ID - number;
    }

    private void onAtomicOutcome(
            S active, TransactionWrite.Atomic atomic, long number, PendingRequest<?> request, Outcome outcome) {
        boolean isCommit = outcome.of() instanceof AppendOutcome.Committed;
        if (isCommit || outcome.of() instanceof AppendOutcome.Rejected) {
            active.replayEndMarker(pendingIdOf(number), atomic.epoch(), isCommit, outcome.at());
        }
        if (outcome.of() instanceof AppendOutcome.Rejected refusal) {
            pendingCompletions.removeIf(
                    each -> each.completion() != null && each.completion().pendingRequest() == request);
            openRequests.remove(request);
            pendingBytes.addAndGet(-request.sizeBytes());
            request.fail(refusal.error());
            rejectedBatches.add(number);
        }
    }

    private void applyRecords(S active, Decision decision, ClockReading now) {
        int bytes = 0;
        for (CoordinatorRecord record : decision.records()) {
            bytes += record.sizeBytes();
        }
        if (collectedBytes + bytes > config.maxDecisionBytes()) {
            appendCollected();
        }
        for (CoordinatorRecord record : decision.records()) {
            if (collectedBytes + record.sizeBytes() > config.maxDecisionBytes()) {
                // Only a decision that is larger than a batch is split. It consists of tombstones or snapshots, which
                // need not be in the same batch.
                appendCollected();
            }
            active.replay(record, now);
            collected.add(owned(active, record));
            collectedBytes += record.sizeBytes();
        }
    }

    private List<CoordinatorRecord> owned(S active, Decision decision) {
        return decision.records().stream().map(record -> owned(active, record)).toList();
    }

    private CoordinatorRecord owned(S active, CoordinatorRecord record) {
        return record.isTombstone()
                ? record
                : new CoordinatorRecord(record.key(), record.value(), active.ownerOf(record));
    }

    private void appendCollected() {
        if (collected.isEmpty()) {
            return;
        }
        List<CoordinatorRecord> batch = List.copyOf(collected);
        collected.clear();
        collectedBytes = 0;
        append(batch, null, (number, outcome) -> {});
    }

    /** The outcome of a batch, and the time at which the shard handles it. */
    private record Outcome(AppendOutcome of, ClockReading at) {}

    /**
     * Receives the outcome of one batch. Not called if the shard that decided the batch was unloaded in the meantime.
     */
    private interface OutcomeListener {
        void onOutcome(long number, Outcome outcome);
    }

    private void append(
            List<CoordinatorRecord> batch, @Nullable TransactionWrite transaction, OutcomeListener listener) {
        long number = ++appended;
        ShardTerm since = term;
        appendsInProgress++;
        Consumer<AppendOutcome> whenKnown = outcome -> events.accept(now -> {
            if (since.isActive()) {
                listener.onOutcome(number, new Outcome(outcome, now));
            }
            onOutcome(since, number, outcome, now);
        });
        try {
            log.append(partition, batch, transaction, whenKnown);
        } catch (RuntimeException e) {
            errors.error("Could not write to partition {} of the coordinator's topic.", partition, e);
            whenKnown.accept(new AppendOutcome.Failed(ErrorCode.UNKNOWN_SERVER_ERROR));
        }
    }

    private void onOutcome(ShardTerm since, long number, AppendOutcome outcome, ClockReading now) {
        appendsInProgress--;
        if (!since.isActive()) {
            return;
        }
        if (outcome instanceof AppendOutcome.Failed failed) {
            // A change of the leader is no fault. The shard resigns next.
            if (failed.error() != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
                errors.warn(
                        "Could not write to partition {} of the coordinator's topic ({}). Reloading its state from the"
                                + " log.",
                        partition,
                        failed.error());
            }
            unload(retriable(failed.error()), ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
            loadAtMs = now.nowMs() + config.reloadBackoffMs();
            return;
        }
        if (outcome instanceof AppendOutcome.Committed) {
            committed = Math.max(committed, number);
        }
        rejectedBatches.headSet(committed, true).clear();
        while (rejectedBatches.remove(committed + 1)) {
            committed++;
        }
    }

    /** Sends all responses and runs all effects whose batches are committed. */
    private int completeCommitted() {
        int released = 0;
        while (!pendingCompletions.isEmpty() && pendingCompletions.peek().batch() <= committed) {
            PendingCompletion next = pendingCompletions.poll();
            Completion<?> completion = next.completion();
            Runnable effect = next.effect();
            if (completion != null) {
                deliver(completion);
            }
            if (effect != null) {
                effect.run();
            }
            released++;
        }
        return released;
    }

    private <R> void deliver(Completion<R> completion) {
        PendingRequest<R> pendingRequest = completion.pendingRequest();
        if (!openRequests.remove(pendingRequest)) {
            throw new IllegalStateException("Expected one response per request, but partition " + partition
                    + " sent another one: " + completion.response());
        }
        pendingBytes.addAndGet(-pendingRequest.sizeBytes());
        pendingRequest.complete(completion.response());
    }

    private int loadWhenDue(ClockReading now) {
        if (appendsInProgress > 0 || loadAtMs > now.nowMs()) {
            return 0;
        }
        if (!log.isLoadable()) {
            loadAtMs = now.nowMs() + LOAD_CHECK_INTERVAL_MS;
            return 0;
        }
        S loading = newShard.get();
        Decision first;
        try {
            log.load(partition, new Loading(loading, now));
            // Requests are queued from here on, so the shard misses no change of the metadata that it reads next.
            unavailableError = ErrorCode.NONE;
            first = loading.onLoaded(now);
        } catch (IOException | RuntimeException e) {
            if (log.isLoadable()) {
                errors.error(
                        "Could not read partition {} of the coordinator's topic. Trying again in {} ms.",
                        partition,
                        config.reloadBackoffMs(),
                        e);
            }
            loading.onUnloaded();
            unavailableError = ErrorCode.COORDINATOR_NOT_AVAILABLE;
            loadAtMs = now.nowMs() + config.reloadBackoffMs();
            return 1;
        }
        coordinatorShard = loading;
        committed = appended;
        apply(loading, first, now);
        return 1;
    }

    private record Loading(CoordinatorShard into, ClockReading now) implements LogReplay {
        @Override
        public void onRecord(CoordinatorRecord record) {
            Progress.advance();
            into.replay(record, now);
        }

        @Override
        public void onPendingRecord(CoordinatorRecord record, long producerId, short epoch) {
            Progress.advance();
            into.replayPending(record, producerId, epoch, now);
        }

        @Override
        public void onEndMarker(long producerId, short epoch, boolean isCommit) {
            into.replayEndMarker(producerId, epoch, isCommit, now);
        }
    }

    private void unload(ErrorCode error, ErrorCode laterError) {
        unavailableError = laterError;
        term.end();
        term = new ShardTerm(leaderEpoch);
        S dropped = coordinatorShard;
        coordinatorShard = null;
        if (dropped != null) {
            dropped.onUnloaded();
        }
        collected.clear();
        collectedBytes = 0;
        rejectedBatches.clear();
        pendingCompletions.clear();
        for (Iterator<PendingRequest<?>> each = openRequests.iterator(); each.hasNext(); ) {
            PendingRequest<?> pendingRequest = each.next();
            each.remove();
            pendingBytes.addAndGet(-pendingRequest.sizeBytes());
            pendingRequest.fail(error);
        }
    }

    void close() {
        unload(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        loadAtMs = Long.MAX_VALUE;
    }

    /** Returns the error that makes a client look up the coordinator again and retry. */
    private static ErrorCode retriable(ErrorCode appendError) {
        return switch (appendError) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> ErrorCode.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> ErrorCode.UNKNOWN_SERVER_ERROR;
            default -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
        };
    }
}

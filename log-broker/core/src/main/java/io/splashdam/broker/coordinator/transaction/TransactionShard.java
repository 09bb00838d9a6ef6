package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.TransactionConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Completion;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.CoordinatorShard;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.Effect;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.WakeUps;
import io.splashdam.broker.limit.AbandonedNames;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactional ids of one partition of {@code __transaction_state}.
 *
 * <p>Pure: it has no clock, file or thread. Owned by the thread that drives the runtime.
 */
final class TransactionShard implements CoordinatorShard {
    /** The time before markers are written again after the first failure. It doubles with each further one. */
    private static final long MARKER_RETRY_MIN_MS = 10;

    private static final long MARKER_RETRY_MAX_MS = 200;

    /** The maximum number of entries that one timer call handles, so that requests are not delayed. */
    private static final int MAX_ENTRIES_PER_STEP = 256;

    /** The last ids of a series never expire early, because a job that restarts repeats its last commits. */
    private static final int SUCCESSORS = 16;

    private final TransactionConfig config;
    private final TransactionListener listener;
    private final BooleanSupplier isVersion2;
    private final Map<String, EmbeddedProducer> embedded;
    private boolean isLoaded;
    private final Map<String, TransactionEntry> entries = new HashMap<>();
    private final WakeUps wakeUps = new WakeUps();
    private final TransactionMemory memory;
    private final AbandonedNames abandoned;
    private final AddPartitions addPartitions;
    private final ArrayDeque<String> toExpire = new ArrayDeque<>();
    private long nextExpiryMs = Long.MAX_VALUE;

    /**
     * Creates an empty shard.
     *
     * @param isVersion2 returns whether the broker uses transaction version 2 ({@code transaction.version})
     * @param embedded the embedded producers of all shards by transactional id; must be thread-safe
     */
    TransactionShard(
            TransactionConfig config,
            int maxDecisionBytes,
            BooleanSupplier isVersion2,
            TransactionListener listener,
            Map<String, EmbeddedProducer> embedded,
            Budget budget) {
        this.memory = new TransactionMemory(budget);
        this.abandoned = memory.abandoned(SUCCESSORS, this::lastUseMs);
        this.config = config;
        this.embedded = embedded;
        this.isVersion2 = isVersion2;
        this.addPartitions = new AddPartitions(memory, maxDecisionBytes, this::schedule);
        this.listener = listener;
    }

    // ---- the log

    @Override
    public void replay(CoordinatorRecord record, ClockReading now) {
        String transactionalId = TransactionRecords.transactionalId(record);
        byte[] value = record.value();
        if (transactionalId == null) {
            return;
        }
        if (!isLoaded) {
            memory.claim(transactionalId, record.owner());
        }
        Transaction stored = value == null ? null : TransactionRecords.read(value);
        memory.update(transactionalId, stored);
        if (stored == null) {
            entries.remove(transactionalId);
            wakeUps.remove(transactionalId);
            updateEmbedded(transactionalId, null);
            return;
        }
        TransactionEntry known = entries.get(transactionalId);
        boolean isContinued = isLoaded && known != null && known.stored.state() == TransactionState.ONGOING;
        TransactionEntry entry = entries.computeIfAbsent(transactionalId, id -> new TransactionEntry(id, stored));
        // For a transaction that continues, the start time stays, because the wall clock may have changed since then.
        if (!isContinued) {
            entry.startedAtMs = now.toMonotonicMs(stored.startMs());
        }
        entry.stored = stored;
        entry.updatedAtMs = now.toLatestMonotonicMs(stored.updateMs());
        entry.retryAtMs = TransactionEntry.NEVER;
        entry.retryBackoffMs = 0;
        entry.unmarked = Set.of();
        updateEmbedded(transactionalId, stored);
        schedule(entry);
    }

    private void updateEmbedded(String transactionalId, @Nullable Transaction stored) {
        EmbeddedProducer producer = isLoaded ? embedded.get(transactionalId) : null;
        if (producer != null) {
            producer.updateFrom(stored);
        }
    }

    @Override
    public Owner ownerOf(CoordinatorRecord record) {
        return memory.ownerOf(record);
    }

    @Override
    public void onUnloaded() {
        memory.close();
    }

    /** Writes the markers of all transactions whose outcome is decided, because some of them may be missing. */
    @Override
    public Decision onLoaded(ClockReading now) {
        List<Effect> markers = new ArrayList<>();
        for (TransactionEntry entry : entries.values()) {
            if (entry.stored.state().isPrepared()) {
                markers.add(WriteMarkers.of(entry.transactionalId, entry.stored));
            }
        }
        isLoaded = true;
        entries.forEach((id, entry) -> updateEmbedded(id, entry.stored));
        nextExpiryMs = now.nowMs() + config.expirationCheckIntervalMs();
        return new Decision(List.of(), List.of(), markers, null);
    }

    // ---- producers

    /**
     * Handles InitProducerId.
     *
     * @param newProducerId a new producer id; -1 if none was requested yet
     */
    Decision init(
            InitProducerRequest request,
            long newProducerId,
            PendingRequest<ProducerIdResponse> pendingRequest,
            ClockReading now) {
        TransactionEntry entry = entries.get(request.transactionalId());
        memory.claim(request.transactionalId(), request.owner(), now.wallMs());
        if (entry == null && !memory.admitId(request.transactionalId())) {
            return Decision.respond(pendingRequest, ProducerIdResponse.failed(ErrorCode.POLICY_VIOLATION));
        }
        Transaction known = entry == null ? null : entry.stored;
        short lastEpoch = entry == null ? Transaction.NO_EPOCH : entry.lastEpoch;
        InitProducer.Result result =
                InitProducer.decide(known, lastEpoch, request, isVersion2.getAsBoolean(), newProducerId, now.wallMs());
        Transaction next = result.next();
        if (result.needsProducerId()) {
            return Decision.respond(pendingRequest, ProducerIdResponse.NEEDS_PRODUCER_ID);
        }
        if (next == null) {
            return Decision.respond(pendingRequest, ProducerIdResponse.failed(result.error()));
        }
        if (entry != null) {
            entry.lastEpoch = result.lastEpoch();
        }
        ProducerIdResponse response =
                result.error().isNone() ? ProducerIdResponse.of(next) : ProducerIdResponse.failed(result.error());
        return step(request.transactionalId(), next, pendingRequest, response);
    }

    /**
     * Returns a decision that appends the new state, writes the markers if the outcome is decided, and sends a
     * response.
     */
    private static <R> Decision step(
            String transactionalId, Transaction next, PendingRequest<R> pendingRequest, R response) {
        return new Decision(
                List.of(TransactionRecords.of(transactionalId, next)),
                List.of(new Completion<>(pendingRequest, response)),
                next.state().isPrepared() ? List.of(WriteMarkers.of(transactionalId, next)) : List.of(),
                null);
    }

    Decision end(
            EndTransactionRequest request,
            long newProducerId,
            PendingRequest<ProducerIdResponse> pendingRequest,
            ClockReading now) {
        TransactionEntry entry = entries.get(request.transactionalId());
        if (entry == null) {
            ErrorCode error = isSuperseded(request) ? ErrorCode.PRODUCER_FENCED : ErrorCode.INVALID_PRODUCER_ID_MAPPING;
            return Decision.respond(pendingRequest, ProducerIdResponse.failed(error));
        }
        EndTransaction.Result result = EndTransaction.decide(entry.stored, request, newProducerId, now.wallMs());
        Transaction prepared = result.prepared();
        if (result.needsProducerId()) {
            return Decision.respond(pendingRequest, ProducerIdResponse.NEEDS_PRODUCER_ID);
        }
        if (!result.error().isNone()) {
            notifyRejected(request, result.error(), entry.stored);
            return Decision.respond(pendingRequest, ProducerIdResponse.failed(result.error()));
        }
        if (prepared == null) {
            return Decision.respond(pendingRequest, ProducerIdResponse.of(entry.stored));
        }
        if (request.isVersion2()) {
            entry.lastEpoch = entry.stored.epoch();
        }
        // Returns the epoch after completion: if the epochs are exhausted, the producer continues with the next
        // producer id.
        Transaction after = prepared.completed(now.wallMs());
        return step(request.transactionalId(), prepared, pendingRequest, ProducerIdResponse.of(after));
    }

    /**
     * Returns whether an unknown id may have expired early, because it has successors. Flink repeats the commits of an
     * old savepoint. It continues if they are fenced, but cannot start after INVALID_PRODUCER_ID_MAPPING.
     */
    private boolean isSuperseded(EndTransactionRequest request) {
        return request.isCommit() && abandoned.mayHaveExpired(request.transactionalId());
    }

    private void notifyRejected(EndTransactionRequest request, ErrorCode error, Transaction known) {
        if (error == ErrorCode.INVALID_TXN_STATE) {
            listener.onEndRejected(request, known.state(), known.producerId(), known.epoch());
        }
    }

    // ---- embedded producers

    /** Registers an embedded producer, which is notified from now on when the owner of its transactional id changes. */
    Decision registerEmbedded(EmbeddedProducer producer, PendingRequest<ErrorCode> pendingRequest) {
        TransactionEntry entry = entries.get(producer.transactionalId());
        producer.updateFrom(entry == null ? null : entry.stored);
        if (producer.error().isNone()) {
            embedded.put(producer.transactionalId(), producer);
        }
        return Decision.respond(pendingRequest, producer.error());
    }

    /**
     * Applies a record that the embedded producer has already written to the log, unless a later decision has replaced
     * it.
     */
    Decision onCommittedAtomically(
            EmbeddedProducer producer,
            CoordinatorRecord record,
            PendingRequest<ErrorCode> pendingRequest,
            ClockReading now) {
        TransactionEntry entry = entries.get(producer.transactionalId());
        if (entry != null && producer.owns(entry.stored)) {
            replay(record, now);
        }
        return Decision.respond(pendingRequest, ErrorCode.NONE);
    }

    // ---- partitions

    Decision add(AddPartitionsRequest request, PendingRequest<AddPartitionsResponse> pendingRequest, ClockReading now) {
        return addPartitions.add(entries.get(request.transactionalId()), request, pendingRequest, now);
    }

    Decision verify(AddPartitionsRequest request, PendingRequest<AddPartitionsResponse> pendingRequest) {
        return AddPartitions.verify(entries.get(request.transactionalId()), request, pendingRequest);
    }

    // ---- markers

    /**
     * Called when the markers of a transaction were written.
     *
     * @param unmarked the partitions whose markers could not be written; they are written again later
     */
    Decision onMarkersWritten(
            WriteMarkers markers,
            Set<TopicPartition> unmarked,
            PendingRequest<ErrorCode> pendingRequest,
            ClockReading now) {
        TransactionEntry entry = entries.get(markers.transactionalId());
        List<CoordinatorRecord> records = new ArrayList<>(1);
        List<Completion<?>> completions = new ArrayList<>(1);
        completions.add(new Completion<>(pendingRequest, ErrorCode.NONE));
        if (entry != null && isOf(markers, entry.stored)) {
            if (unmarked.isEmpty()) {
                Transaction completed = entry.stored.completed(now.wallMs());
                records.add(TransactionRecords.of(entry.transactionalId, completed));
                addPartitions.addWaiting(entry, completed, now, records, completions);
            } else {
                entry.unmarked = unmarked;
                entry.retryBackoffMs =
                        Math.min(MARKER_RETRY_MAX_MS, Math.max(MARKER_RETRY_MIN_MS, 2 * entry.retryBackoffMs));
                entry.retryAtMs = now.nowMs() + entry.retryBackoffMs;
                schedule(entry);
            }
        }
        return new Decision(records, completions);
    }

    private static boolean isOf(WriteMarkers markers, Transaction stored) {
        return stored.state().isPrepared()
                && stored.producerId() == markers.producerId()
                && stored.epoch() == markers.epoch();
    }

    // ---- administration

    Decision describe(String transactionalId, PendingRequest<DescribedTransaction> pendingRequest) {
        TransactionEntry entry = entries.get(transactionalId);
        return Decision.respond(
                pendingRequest,
                entry == null
                        ? new DescribedTransaction(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, transactionalId, null)
                        : new DescribedTransaction(ErrorCode.NONE, transactionalId, entry.stored));
    }

    Decision list(PendingRequest<ListedTransactions> pendingRequest) {
        List<DescribedTransaction> all = new ArrayList<>(entries.size());
        entries.forEach(
                (id, entry) -> all.add(new DescribedTransaction(ErrorCode.NONE, id, entry.stored, memory.ownerOf(id))));
        return Decision.respond(pendingRequest, new ListedTransactions(ErrorCode.NONE, all));
    }

    Decision abort(AbortRequest request, PendingRequest<ErrorCode> pendingRequest, ClockReading now) {
        TransactionEntry entry = entries.get(request.transactionalId());
        if (entry == null || !request.matches(entry.stored)) {
            return Decision.respond(pendingRequest, ErrorCode.INVALID_TXN_STATE);
        }
        List<CoordinatorRecord> records = new ArrayList<>(1);
        List<Effect> effects = new ArrayList<>(1);
        fence(entry, now, records, effects);
        return new Decision(records, List.of(new Completion<>(pendingRequest, ErrorCode.NONE)), effects, null);
    }

    // ---- timers

    private void schedule(TransactionEntry entry) {
        wakeUps.scheduleBy(entry.transactionalId, entry.nextDeadlineMs());
    }

    @Override
    public long nextDeadlineMs() {
        return abandoned.isDue() ? Long.MIN_VALUE : Math.min(wakeUps.nextMs(), nextExpiryMs);
    }

    @Override
    public Decision onTime(ClockReading now) {
        List<CoordinatorRecord> records = new ArrayList<>();
        List<Completion<?>> completions = new ArrayList<>();
        List<Effect> effects = new ArrayList<>();
        for (int i = 0; i < MAX_ENTRIES_PER_STEP; i++) {
            String transactionalId = wakeUps.takeDue(now.nowMs());
            if (transactionalId == null) {
                break;
            }
            TransactionEntry entry = Objects.requireNonNull(entries.get(transactionalId));
            entry.failExpiredWaiters(now, completions);
            if (!entry.hasTimedOut(now)) {
                retryMarkers(entry, now, effects);
                schedule(entry);
            } else {
                listener.onTimedOut(transactionalId, entry.stored.producerId(), entry.stored.timeoutMs());
                // The record is replayed after this step, which sets the next timer.
                fence(entry, now, records, effects);
            }
        }
        if (nextExpiryMs <= now.nowMs()) {
            expire(now, records);
        } else if (abandoned.isDue()) {
            abandoned.expire(() -> records.size() < MAX_ENTRIES_PER_STEP, id -> remove(id, records));
        }
        return new Decision(records, completions, effects, null);
    }

    private void fence(
            TransactionEntry entry, ClockReading now, List<CoordinatorRecord> records, List<Effect> effects) {
        Transaction stored = entry.stored;
        boolean isVersion2Now = isVersion2.getAsBoolean();
        Transaction fenced = stored.fenced(isVersion2Now, Transaction.NO_PRODUCER_ID, now.wallMs());
        entry.lastEpoch = isVersion2Now ? stored.epoch() : Transaction.NO_EPOCH;
        records.add(TransactionRecords.of(entry.transactionalId, fenced));
        effects.add(WriteMarkers.of(entry.transactionalId, fenced));
    }

    private static void retryMarkers(TransactionEntry entry, ClockReading now, List<Effect> effects) {
        if (entry.stored.state().isPrepared() && entry.retryAtMs <= now.nowMs()) {
            entry.retryAtMs = TransactionEntry.NEVER;
            effects.add(WriteMarkers.of(entry.transactionalId, entry.stored).withPartitions(entry.unmarked));
        }
    }

    /** Removes transactional ids that were not used for a long time. Checks only a part of the ids in each call. */
    private void expire(ClockReading now, List<CoordinatorRecord> records) {
        if (toExpire.isEmpty()) {
            toExpire.addAll(entries.keySet());
        }
        for (int left = MAX_ENTRIES_PER_STEP; left > 0 && !toExpire.isEmpty(); left--) {
            TransactionEntry entry = entries.get(toExpire.remove());
            if (entry != null
                    && entry.stored.state().isIdle()
                    && !isEmbedded(entry)
                    && now.nowMs() - entry.updatedAtMs >= config.idExpirationMs()) {
                remove(entry.transactionalId, records);
            }
        }
        if (toExpire.isEmpty()) {
            nextExpiryMs = now.nowMs() + config.expirationCheckIntervalMs();
        }
    }

    private void remove(String transactionalId, List<CoordinatorRecord> records) {
        listener.onExpired(transactionalId);
        records.add(TransactionRecords.tombstone(transactionalId));
    }

    private long lastUseMs(String transactionalId) {
        TransactionEntry entry = entries.get(transactionalId);
        return entry != null && entry.stored.state().isIdle() && !isEmbedded(entry)
                ? entry.stored.updateMs()
                : AbandonedNames.IN_USE;
    }

    /** Returns whether an embedded producer owns the id and may start a transaction at any time. */
    private boolean isEmbedded(TransactionEntry entry) {
        EmbeddedProducer producer = embedded.get(entry.transactionalId);
        return producer != null && producer.owns(entry.stored);
    }

    // ---- for tests

    /** Returns the persistent state of each transactional id, for tests. */
    Map<String, Transaction> contents() {
        Map<String, Transaction> contents = new HashMap<>();
        entries.forEach((id, entry) -> contents.put(id, entry.stored));
        return contents;
    }
}

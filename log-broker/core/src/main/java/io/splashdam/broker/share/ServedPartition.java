package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ReadFailures;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.DeliveryRules;
import io.splashdam.broker.share.delivery.Demand;
import io.splashdam.broker.share.delivery.LogBatch;
import io.splashdam.broker.share.delivery.OffsetRange;
import io.splashdam.broker.share.delivery.Selection;
import io.splashdam.broker.share.delivery.SharePartition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link SharePartition} for one leader epoch: connects it to the log, the clock and its {@link StateStorage}.
 * Owned by the share thread.
 */
final class ServedPartition {
    private final ShareContext context;
    private final SharePartitionKey key;
    private final Partition leader;
    private final Owner owner;
    private final Runnable onChange;
    private final ShareEvents events;
    private final StateStorage storage;

    private long reservedBytes;
    private ErrorCode readError = ErrorCode.NONE;

    /** When the timer for the locks fires, or {@link Long#MAX_VALUE} if it is not set. */
    private long timerMs = Long.MAX_VALUE;

    private Runnable cancelTimer = () -> {};

    /**
     * Creates a partition whose state is not loaded yet.
     *
     * @param onChange is called when records may have become available, or the partition may have become idle
     */
    ServedPartition(ShareContext context, SharePartitionKey key, Partition leader, Owner owner, Runnable onChange) {
        this.context = context;
        this.key = key;
        this.leader = leader;
        this.owner = owner;
        this.onChange = onChange;
        events = new ShareEvents(key.groupId(), leader, context.metrics());
        storage = new StateStorage(context, key, leader, events, this::changed);
    }

    Partition leader() {
        return leader;
    }

    void load() {
        storage.load();
    }

    void checkForReset() {
        storage.checkForReset();
    }

    /** Returns why the last attempt to load the state or to read the log has failed, or NONE. */
    ErrorCode error() {
        return storage.state() == null ? storage.loadError() : readError;
    }

    /** Returns whether a read of the log would find records that are available. It only compares offsets. */
    boolean hasRecords() {
        SharePartition state = storage.state();
        if (state == null || storage.isCheckingForReset() || leader.isClosed()) {
            return false;
        }
        followLogStart(state);
        return state.nextOffset(rules()) < leader.readableEnd(context.isolationOf(key.groupId()));
    }

    private void followLogStart(SharePartition state) {
        long logStartOffset = leader.startOffset();
        if (state.startOffset() < logStartOffset) {
            events.onDeleted(new OffsetRange(state.startOffset(), logStartOffset - 1));
            state.advanceTo(logStartOffset);
            changed();
        }
    }

    /** Returns the records that a member would acquire now, or null if there are none. */
    @Nullable
    Offer offer(Demand demand, int maxBytes, boolean mayExceed) {
        readError = ErrorCode.NONE;
        SharePartition state = storage.state();
        if (state == null || !hasRecords()) {
            return null;
        }
        try {
            return read(state, demand, maxBytes, mayExceed);
        } catch (OffsetOutOfRangeException e) {
            // The log start offset has just moved.
            onChange.run();
        } catch (IOException e) {
            readError = ReadFailures.report(leader, state.nextOffset(rules()), e);
        }
        return null;
    }

    private @Nullable Offer read(SharePartition state, Demand demand, int maxBytes, boolean mayExceed)
            throws IOException {
        DeliveryRules rules = rules();
        IsolationLevel isolation = context.isolationOf(key.groupId());
        var scan = new LogScan(leader, isolation, state.nextOffset(rules));
        long endOffset = state.endOffset() + Math.min(demand.maxRecords(), rules.maxRecordLocks());
        List<LogBatch> batches = scan.readHeaders(endOffset, maxBytes, mayExceed);
        if (batches.isEmpty()) {
            return null;
        }

        Selection selection = select(state, batches, demand, rules);
        if (selection == null) {
            return null;
        }
        LogSlice records = scan.readVerified(selection.lastOffset());
        if (records == null) {
            return null;
        }
        boolean isAll = selection.lastOffset() + 1 >= leader.readableEnd(isolation);
        return new Offer(key, selection, records, isAll, memberId -> {
            state.acquire(selection, memberId, context.nowMs() + rules.lockDurationMs());
            if (!selection.acquired().isEmpty()) {
                leader.reportRead(records.bytes());
            }
            changed();
        });
    }

    /**
     * Returns the records for a member, or null if there is no memory for the first one. If there is not enough for all,
     * it selects only the first one. Released records need no further memory, and must not wait for the new records
     * behind them, because only their completion frees memory.
     */
    private @Nullable Selection select(
            SharePartition state, List<LogBatch> batches, Demand demand, DeliveryRules rules) {
        if (batches.stream().noneMatch(LogBatch::isDeliverable)) {
            return state.selectToSkip(batches, rules);
        }
        Selection wanted = state.select(batches, demand, rules);
        if (hasMemoryFor(wanted)) {
            return wanted;
        }
        Selection first = state.select(batches, Demand.ONE_RECORD, rules);
        return hasMemoryFor(first) ? first : null;
    }

    private boolean hasMemoryFor(Selection selection) {
        return context.memory().budget().admitGrowth(owner, selection.newBytes(), key.groupId());
    }

    /** Applies acknowledgements. The result is completed when they are durable or have failed. */
    CompletableFuture<ErrorCode> acknowledge(String memberId, List<Acknowledgement> acknowledgements) {
        SharePartition state = storage.state();
        ErrorCode error = state == null
                ? ErrorCode.INVALID_RECORD_STATE
                : state.acknowledge(memberId, acknowledgements, rules(), context.nowMs());
        if (!error.isNone()) {
            return CompletableFuture.completedFuture(error);
        }
        changed();
        return storage.whenDurable();
    }

    void releaseAll(String memberId) {
        SharePartition state = storage.state();
        if (state != null) {
            state.releaseAll(memberId, rules());
            changed();
        }
    }

    private void expireLocks() {
        timerMs = Long.MAX_VALUE;
        SharePartition state = storage.state();
        if (state != null) {
            state.expireLocks(rules(), context.nowMs());
        }
        changed();
    }

    /** Brings the storage, the timer and the budget up to date after any change of the state. */
    private void changed() {
        storage.store();
        SharePartition state = storage.state();
        reserve(state == null ? 0 : state.reservedBytes());
        long deadlineMs = state == null ? Long.MAX_VALUE : state.nextDeadlineMs();
        if (deadlineMs < timerMs) {
            cancelTimer.run();
            timerMs = deadlineMs;
            cancelTimer = context.thread().schedule(this::expireLocks, deadlineMs - context.nowMs());
        }
        onChange.run();
    }

    private void reserve(long bytes) {
        context.memory().add(owner, bytes - reservedBytes);
        reservedBytes = bytes;
    }

    private DeliveryRules rules() {
        return context.rulesOf(key.groupId());
    }

    /** Returns whether nothing would be lost by {@link #close}. */
    boolean isIdle() {
        SharePartition state = storage.state();
        return !storage.isBusy() && (state == null || state.nextDeadlineMs() == Long.MAX_VALUE);
    }

    /** Forgets the state and its locks. Acknowledgements that are not durable yet fail. */
    void close() {
        cancelTimer.run();
        reserve(0);
        storage.close();
    }
}

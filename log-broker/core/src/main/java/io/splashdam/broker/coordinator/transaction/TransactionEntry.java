package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Completion;
import io.splashdam.broker.coordinator.PendingRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * A transactional id in a shard: its persistent state, and state that exists only in memory.
 *
 * <p>Owned by its {@link TransactionShard}. Only replay changes {@link #stored}.
 */
final class TransactionEntry {
    static final long NEVER = Long.MAX_VALUE;

    final String transactionalId;
    Transaction stored;

    /** The monotonic time at which the open transaction began. */
    long startedAtMs;

    /** The monotonic time of the last transition. */
    long updatedAtMs;

    /**
     * The epoch before the last InitProducerId or EndTxn that raised it, to recognize retries of the same producer
     * (KIP-360); {@link Transaction#NO_EPOCH} if another producer has started since.
     */
    short lastEpoch = Transaction.NO_EPOCH;

    /** When to write markers again after a failure. */
    long retryAtMs = NEVER;

    /** The delay before the last retry of markers; 0 if there was none for this transaction. */
    long retryBackoffMs;

    /** The partitions whose markers are written again at {@link #retryAtMs}. */
    Set<TopicPartition> unmarked = Set.of();

    /** Requests that wait until the previous transaction is complete, the oldest first. */
    final Deque<Waiter> waiters = new ArrayDeque<>(0);

    record Waiter(AddPartitionsRequest request, PendingRequest<AddPartitionsResponse> pendingRequest, long untilMs) {}

    TransactionEntry(String transactionalId, Transaction stored) {
        this.transactionalId = transactionalId;
        this.stored = stored;
    }

    long nextDeadlineMs() {
        long next = waiters.isEmpty() ? NEVER : waiters.element().untilMs();
        if (stored.state() == TransactionState.ONGOING) {
            next = Math.min(next, timesOutAtMs());
        }
        return stored.state().isPrepared() ? Math.min(next, retryAtMs) : next;
    }

    void failExpiredWaiters(ClockReading now, List<Completion<?>> completions) {
        while (!waiters.isEmpty() && waiters.element().untilMs() <= now.nowMs()) {
            completions.add(new Completion<>(
                    waiters.remove().pendingRequest(),
                    AddPartitionsResponse.failed(ErrorCode.CONCURRENT_TRANSACTIONS)));
        }
    }

    boolean hasTimedOut(ClockReading now) {
        return stored.state() == TransactionState.ONGOING && timesOutAtMs() <= now.nowMs();
    }

    private long timesOutAtMs() {
        return startedAtMs + stored.timeoutMs();
    }
}

package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds the persistent state of one transactional id. Immutable: each method returns the state after a transition. No
 * method checks whether the transition is allowed.
 *
 * @param previousProducerId the producer id before the last transition; -1 if none
 * @param nextProducerId the producer id after this transaction, if the epochs of the current one are exhausted;
 *     otherwise -1
 * @param startMs wall-clock time at which the first partition was added; -1 if there was no transaction since the
 *     producer was initialized
 * @param updateMs wall-clock time of the last transition
 * @param clientVersion the client's transaction version; with version 2 each transaction raises the epoch (KIP-890)
 */
public record Transaction(
        long producerId,
        long previousProducerId,
        long nextProducerId,
        short epoch,
        int timeoutMs,
        TransactionState state,
        SortedSet<TopicPartition> partitions,
        long startMs,
        long updateMs,
        short clientVersion) {
    static final long NO_PRODUCER_ID = -1;
    static final short NO_EPOCH = -1;
    static final long NO_TIME = -1;
    static final short VERSION_2 = 2;

    private static final SortedSet<TopicPartition> NONE = Collections.unmodifiableSortedSet(new TreeSet<>());

    /** Returns the state of a new transactional id. */
    static Transaction first(long producerId, int timeoutMs, long nowMs) {
        return new Transaction(
                producerId,
                NO_PRODUCER_ID,
                NO_PRODUCER_ID,
                (short) 0,
                timeoutMs,
                TransactionState.EMPTY,
                NONE,
                NO_TIME,
                nowMs,
                (short) 0);
    }

    /** Returns the state after a transaction of an embedded producer, which is written in one atomic step. */
    static Transaction committedAtomically(long producerId, short epoch, int timeoutMs, long startMs, long nowMs) {
        return new Transaction(
                producerId,
                producerId,
                NO_PRODUCER_ID,
                epoch,
                timeoutMs,
                TransactionState.COMPLETE_COMMIT,
                NONE,
                startMs,
                nowMs,
                (short) 0);
    }

    /**
     * Returns whether the producer needs a new producer id. The last epoch is never given to clients; it is reserved
     * for fencing them.
     */
    static boolean isExhausted(short epoch) {
        return epoch >= Short.MAX_VALUE - 1;
    }

    boolean isExhausted() {
        return isExhausted(epoch);
    }

    /** Returns whether a transaction is open or some of its markers are not written yet. */
    public boolean isPending() {
        return state == TransactionState.ONGOING || state.isPrepared();
    }

    boolean isVersion2() {
        return clientVersion >= VERSION_2;
    }

    private static short next(short epoch) {
        return (short) Math.min(epoch + 1, Short.MAX_VALUE);
    }

    /** Returns the state after InitProducerId, with the same producer id. */
    Transaction initialized(short newEpoch, int newTimeoutMs, long nowMs) {
        return initialized(producerId, newEpoch, newTimeoutMs, nowMs);
    }

    /** Returns the state after InitProducerId if the epochs are exhausted, with a new producer id. */
    Transaction rotated(long newProducerId, int newTimeoutMs, long nowMs) {
        return initialized(newProducerId, (short) 0, newTimeoutMs, nowMs);
    }

    private Transaction initialized(long newProducerId, short newEpoch, int newTimeoutMs, long nowMs) {
        return new Transaction(
                newProducerId,
                producerId,
                NO_PRODUCER_ID,
                newEpoch,
                newTimeoutMs,
                TransactionState.EMPTY,
                NONE,
                NO_TIME,
                nowMs,
                clientVersion);
    }

    short nextEpoch() {
        return next(epoch);
    }

    /** Returns the state after partitions were added to the transaction. */
    Transaction withPartitions(Collection<TopicPartition> added, short version, long nowMs) {
        TreeSet<TopicPartition> all = new TreeSet<>(partitions);
        all.addAll(added);
        return new Transaction(
                producerId,
                producerId,
                nextProducerId,
                epoch,
                timeoutMs,
                TransactionState.ONGOING,
                Collections.unmodifiableSortedSet(all),
                state == TransactionState.ONGOING ? startMs : nowMs,
                nowMs,
                version);
    }

    /** Returns the state after EndTxn with transaction version 1. The epoch stays the same. */
    Transaction prepared(boolean isCommit, long nowMs) {
        return prepared(isCommit, epoch, NO_PRODUCER_ID, (short) 0, nowMs);
    }

    /**
     * Returns the state after EndTxn with transaction version 2. The markers have the next epoch, and the producer
     * continues with it.
     */
    Transaction preparedWithNextEpoch(boolean isCommit, long newNextProducerId, long nowMs) {
        return prepared(isCommit, next(epoch), newNextProducerId, VERSION_2, nowMs);
    }

    /**
     * Returns the state after an abort that the producer did not request. The next epoch fences the producer.
     *
     * @param isVersion2 whether the broker uses transaction version 2; then the state is the same as after a requested
     *     abort, and the producer can learn the outcome by sending an abort
     */
    Transaction fenced(boolean isVersion2, long newNextProducerId, long nowMs) {
        return isVersion2
                ? preparedWithNextEpoch(false, newNextProducerId, nowMs)
                : prepared(false, next(epoch), NO_PRODUCER_ID, (short) 0, nowMs);
    }

    private Transaction prepared(boolean isCommit, short newEpoch, long newNextProducerId, short version, long nowMs) {
        return new Transaction(
                producerId,
                producerId,
                newNextProducerId,
                newEpoch,
                timeoutMs,
                isCommit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT,
                partitions,
                state == TransactionState.ONGOING ? startMs : nowMs,
                nowMs,
                version);
    }

    /** Returns the state after all markers were written. */
    Transaction completed(long nowMs) {
        boolean isRotated = nextProducerId != NO_PRODUCER_ID;
        return new Transaction(
                isRotated ? nextProducerId : producerId,
                producerId,
                NO_PRODUCER_ID,
                isRotated ? 0 : epoch,
                timeoutMs,
                state == TransactionState.PREPARE_COMMIT
                        ? TransactionState.COMPLETE_COMMIT
                        : TransactionState.COMPLETE_ABORT,
                NONE,
                startMs,
                nowMs,
                clientVersion);
    }
}

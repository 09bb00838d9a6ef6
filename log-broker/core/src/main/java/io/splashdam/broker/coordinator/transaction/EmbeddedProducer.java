package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import org.jspecify.annotations.Nullable;

/**
 * Represents a transactional producer that runs in the broker's process. It writes each transaction in one atomic step,
 * when the transaction commits. The coordinator therefore only stores the state after its last transaction.
 *
 * <p>Can be used by any thread. The coordinator updates {@link #error} before it publishes a record that changes the
 * owner of the transactional id. A check on the append thread therefore takes into account all earlier records in the
 * log.
 */
public final class EmbeddedProducer {
    private final String transactionalId;
    private final long producerId;
    private final short epoch;
    private final int timeoutMs;
    private volatile ErrorCode error = ErrorCode.NONE;

    EmbeddedProducer(String transactionalId, long producerId, short epoch, int timeoutMs) {
        this.transactionalId = transactionalId;
        this.producerId = producerId;
        this.epoch = epoch;
        this.timeoutMs = timeoutMs;
    }

    /** Returns the transactional id. */
    public String transactionalId() {
        return transactionalId;
    }

    /** Returns the producer id. */
    public long producerId() {
        return producerId;
    }

    /** Returns the producer epoch. */
    public short epoch() {
        return epoch;
    }

    /** Returns NONE while this producer owns the transactional id, otherwise the error for its next commit. */
    public ErrorCode error() {
        return error;
    }

    /** Returns whether this producer owns the transactional id whose state is {@code stored}. */
    boolean owns(Transaction stored) {
        return stored.producerId() == producerId
                && stored.epoch() == epoch
                && stored.state().isIdle();
    }

    /** Updates {@link #error} from the coordinator's state. Called by the coordinator's thread. */
    void updateFrom(@Nullable Transaction stored) {
        if (stored == null || stored.producerId() != producerId) {
            error = ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        } else {
            error = owns(stored) ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
        }
    }

    /**
     * Returns the record for {@code __transaction_state} that completes a transaction of this producer.
     *
     * @param startMs wall-clock time at which the transaction began
     * @param nowMs wall-clock time of the commit
     */
    public CoordinatorRecord committedRecord(long startMs, long nowMs) {
        return TransactionRecords.of(
                transactionalId, Transaction.committedAtomically(producerId, epoch, timeoutMs, startMs, nowMs));
    }

    @Override
    public String toString() {
        return "transactional id '" + transactionalId + "' (producer id " + producerId + ", epoch " + epoch + ")";
    }
}

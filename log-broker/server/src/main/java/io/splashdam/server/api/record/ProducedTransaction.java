package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.broker.coordinator.routing.Verification;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.ring.PartitionBatches;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a Produce request. Before the first batch of a transaction is appended to a partition, the
 * partition must have been added to the transaction (KIP-890). Older clients add it by AddPartitionsToTxn,
 * newer ones by the Produce request itself.
 */
final class ProducedTransaction {
    private static final int FIRST_THAT_ADDS = 12;
    private static final int FIRST_WITH_ABORTABLE = 11;

    private final TransactionVerifier verifier;
    private final String transactionalId;
    private final short version;
    private final long producerId;
    private final short epoch;

    private ProducedTransaction(
            TransactionVerifier verifier, String transactionalId, short version, long producerId, short epoch) {
        this.verifier = verifier;
        this.transactionalId = transactionalId;
        this.version = version;
        this.producerId = producerId;
        this.epoch = epoch;
    }

    /** Returns the transaction, or null if no row has a transactional batch. */
    static @Nullable ProducedTransaction of(
            TransactionVerifier verifier, String transactionalId, short version, @Nullable PartitionBatches[] rows) {
        for (PartitionBatches row : rows) {
            if (row != null && headerOf(row).isTransactional()) {
                BatchView first = headerOf(row);
                return new ProducedTransaction(
                        verifier, transactionalId, version, first.producerId(), first.producerEpoch());
            }
        }
        return null;
    }

    private static BatchView headerOf(PartitionBatches row) {
        return new BatchView().wrap(row.batches(), row.batches().position());
    }

    /**
     * Returns whether the row's batch belongs to another producer than that of the first row. This is an error, because
     * the coordinator verifies one producer for each request.
     */
    boolean isOfOtherProducer(PartitionBatches row) {
        BatchView header = headerOf(row);
        return header.isTransactional() && (header.producerId() != producerId || header.producerEpoch() != epoch);
    }

    /**
     * Returns whether the transaction is already open in the partitions of all rows. The coordinator then need not be
     * asked.
     */
    boolean isOpenEverywhere(@Nullable PartitionBatches[] rows) {
        for (PartitionBatches row : rows) {
            if (needsVerification(row)) {
                return false;
            }
        }
        return true;
    }

    private boolean needsVerification(@Nullable PartitionBatches row) {
        return row != null
                && headerOf(row).isTransactional()
                && !row.partition().writer().isInTransaction(producerId, epoch);
    }

    /**
     * Asks the coordinator to verify or to add the partitions of the transaction.
     *
     * @param then receives the result, see {@link TransactionVerifier#verify}
     */
    void verify(@Nullable PartitionBatches[] rows, Consumer<Verification> then) {
        Map<Partition, Integer> firstSequences = new HashMap<>();
        for (PartitionBatches row : rows) {
            if (row != null && headerOf(row).isTransactional()) {
                firstSequences.merge(row.partition(), headerOf(row).baseSequence(), Math::min);
            }
        }
        verifier.verify(
                new TransactionalWriter(transactionalId, producerId, epoch, version >= FIRST_THAT_ADDS),
                firstSequences,
                then);
    }

    /**
     * Returns the rule for appending a row after the coordinator has verified it.
     *
     * @param otherwise the rule for rows without a transaction
     */
    AppendRule verified(PartitionBatches row, AppendRule otherwise) {
        if (!headerOf(row).isTransactional()) {
            return otherwise;
        }
        return version >= FIRST_THAT_ADDS ? AppendRule.VERIFIED_V2 : AppendRule.VERIFIED;
    }

    /** Returns the coordinator's error for a row. */
    ErrorCode errorOf(Verification verification, PartitionBatches row) {
        return headerOf(row).isTransactional()
                ? errorForVersion(verification.errorOf(row.partition()))
                : ErrorCode.NONE;
    }

    /** Returns NONE if the verification still holds for a row. Called on the append thread. */
    ErrorCode checkAppend(Verification verification, PartitionBatches row) {
        BatchView header = headerOf(row);
        return header.isTransactional()
                ? errorForVersion(verification.checkAppend(row.partition(), header.baseSequence()))
                : ErrorCode.NONE;
    }

    /** Replaces error codes that clients of this version do not expect in a Produce response. */
    private ErrorCode errorForVersion(ErrorCode error) {
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case CONCURRENT_TRANSACTIONS -> version >= FIRST_THAT_ADDS ? error : ErrorCode.NOT_ENOUGH_REPLICAS;
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                ErrorCode.NOT_ENOUGH_REPLICAS;
            case TRANSACTION_ABORTABLE -> version >= FIRST_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
            default -> error;
        };
    }
}

package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.producer.SequenceCheck;
import java.util.function.LongSupplier;

/**
 * Decides whether a partition may remember one more producer. Thread-safe.
 *
 * @param idsEnd returns the lowest producer id that the controller has not given to any broker
 */
public record NewProducers(Budget budget, LongSupplier idsEnd) {
    /** The owner of the producers that a partition only knows from a transaction marker. */
    public static final Owner MARKERS = Owner.named("transaction markers");

    /** The metadata of a broker in a cluster may lack the last few blocks of ids. */
    private static final long MAX_IDS_AHEAD = 10_000;

    /** Returns a rule that admits every producer. */
    public static NewProducers unlimited() {
        return new NewProducers(Budget.unlimited(), () -> Long.MAX_VALUE);
    }

    /** Checks the first batch of a producer in a partition. The broker's own process is not limited. */
    SequenceCheck check(Partition partition, long producerId, Owner owner) {
        if (owner.isNone()) {
            return SequenceCheck.IN_SEQUENCE;
        }
        if (owner.equals(MARKERS)) {
            // Coordinators send a marker again after this error.
            return admit(partition, owner, ErrorCode.NOT_ENOUGH_REPLICAS);
        }
        // The id would be issued later, and the batches of its real producer would be taken for duplicates.
        if (producerId - (partition.isReplicated() ? MAX_IDS_AHEAD : 0) >= idsEnd.getAsLong()) {
            return new SequenceCheck.Rejected(
                    partition.isReplicated() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                    "Producer id " + producerId + " has not been issued by this cluster. Restart the producer.");
        }
        return admit(partition, owner, ErrorCode.POLICY_VIOLATION);
    }

    private SequenceCheck admit(Partition partition, Owner owner, ErrorCode error) {
        return budget.admit(owner, 1, partition)
                ? SequenceCheck.IN_SEQUENCE
                : new SequenceCheck.Rejected(
                        error,
                        budget.message()
                                + " Producers are removed after producer.id.expiration.ms, which can be lowered.");
    }
}

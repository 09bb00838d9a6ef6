package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.producer.ProducerStates;
import java.util.Map;
import java.util.function.Function;

/** Holds a coordinator's answer to the question whether partitions belong to a transaction. Thread-safe. */
public final class Verification {
    /** The coordinator epoch on a single node, whose coordinator is never outdated. */
    static final int LATEST_EPOCH = Integer.MAX_VALUE;

    private final long producerId;
    private final int coordinatorEpoch;
    private final Map<Partition, VerificationGuards.Guard> guards;
    private final Function<TopicPartition, ErrorCode> errors;

    Verification(
            long producerId,
            int coordinatorEpoch,
            Map<Partition, VerificationGuards.Guard> guards,
            Function<TopicPartition, ErrorCode> errors) {
        this.producerId = producerId;
        this.coordinatorEpoch = coordinatorEpoch;
        this.guards = guards;
        this.errors = errors;
    }

    /** Returns the coordinator's error for a partition, or NONE if it belonged to the transaction. */
    public ErrorCode errorOf(Partition partition) {
        return errors.apply(new TopicPartition(partition.topic(), partition.number()));
    }

    /**
     * Returns NONE if the answer still allows a batch to be appended, and otherwise an error after which the producer
     * retries. Must be called on the append thread, directly before the append.
     */
    public ErrorCode checkAppend(Partition partition, int firstSequence) {
        if (!isStillOpen(partition)) {
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        ProducerStates producers = partition.log().appender().producers();
        if (producers.coordinatorEpoch(producerId) > coordinatorEpoch) {
            // The answer came from a coordinator that has been replaced. Its successor may have ended the transaction.
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        // The log accepts any sequence number from an unknown producer, so it would not notice a missing first batch.
        boolean isOvertaking = !producers.contains(producerId)
                && firstSequence > guardOf(partition).lowestSequence();
        return isOvertaking ? ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER : ErrorCode.NONE;
    }

    /** Returns false if a marker has arrived since the coordinator was asked, or may have gone to another leader. */
    boolean isStillOpen(Partition partition) {
        // A single node publishes the write on the coordinator's thread, so it is ahead of the marker in any case.
        return !partition.isReplicated() || (guardOf(partition).isOpen() && !partition.isClosed());
    }

    private VerificationGuards.Guard guardOf(Partition partition) {
        VerificationGuards.Guard guard = guards.get(partition);
        if (guard == null) {
            throw new IllegalArgumentException("Expected one of " + guards.keySet() + ", but got " + partition);
        }
        return guard;
    }
}

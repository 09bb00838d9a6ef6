package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.Effect;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Represents an effect that writes a transaction's markers to its partitions, after the outcome of the transaction was
 * committed.
 *
 * @param epoch the epoch in the markers
 * @param isVersion2 whether this epoch is one higher than the epoch of the transaction's batches (KIP-890)
 */
public record WriteMarkers(
        String transactionalId,
        long producerId,
        short epoch,
        boolean isCommit,
        boolean isVersion2,
        SortedSet<TopicPartition> partitions)
        implements Effect {
    static WriteMarkers of(String transactionalId, Transaction prepared) {
        return new WriteMarkers(
                transactionalId,
                prepared.producerId(),
                prepared.epoch(),
                prepared.state() == TransactionState.PREPARE_COMMIT,
                prepared.isVersion2(),
                prepared.partitions());
    }

    WriteMarkers withPartitions(Set<TopicPartition> remaining) {
        return new WriteMarkers(transactionalId, producerId, epoch, isCommit, isVersion2, new TreeSet<>(remaining));
    }
}

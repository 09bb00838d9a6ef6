package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.Set;

/**
 * Represents a request to add partitions to a producer's transaction, or to verify that they were added.
 *
 * @param isVersion2 whether the client adds partitions by producing to them (KIP-890)
 */
public record AddPartitionsRequest(
        String transactionalId, long producerId, short epoch, Set<TopicPartition> partitions, boolean isVersion2) {
    int sizeBytes() {
        return 128 + 64 * partitions.size();
    }
}

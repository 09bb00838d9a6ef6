package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.ShardTerm;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Sends the markers of a transaction to the leaders of its partitions. Thread-safe. */
@FunctionalInterface
public interface MarkerSender {
    /**
     * Makes one attempt to write the markers. Does not block.
     *
     * @param term the term of the shard that has decided the transaction
     * @return completes with the partitions that need another attempt
     */
    CompletionStage<Set<TopicPartition>> send(WriteMarkers markers, ShardTerm term);
}

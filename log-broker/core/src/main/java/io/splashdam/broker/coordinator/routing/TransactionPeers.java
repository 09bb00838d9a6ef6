package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the requests of the transaction protocol to other brokers. Thread-safe; no method blocks.
 *
 * <p>A result has one element for each element of the request, in the same order, with the error of each partition. A
 * partition that the broker has not answered is missing. The future fails if the broker does not respond in time.
 */
public interface TransactionPeers {
    /** Holds the marker of a transaction, and the partitions of one broker that need it. */
    record Markers(TransactionWrite.EndMarker marker, Set<TopicPartition> partitions) {}

    /** Sends WriteTxnMarkers. The markers must have different producer ids. */
    CompletableFuture<List<Map<TopicPartition, ErrorCode>>> writeTxnMarkers(int brokerId, List<Markers> markers);

    /**
     * Sends AddPartitionsToTxn. Partitions are added for transaction version 2, and otherwise only verified. The
     * transactions must have different transactional ids.
     */
    CompletableFuture<List<Map<TopicPartition, ErrorCode>>> addPartitionsToTxn(
            int brokerId, List<AddPartitionsRequest> transactions);
}

package io.splashdam.broker.local;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.IsolationLevel;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a client's requests to a broker of the cluster, which may be this one. No request is repeated. A future fails with
 * a {@link LocalException} if the broker returns an error, and with an {@code IOException} if it does not respond.
 * Thread-safe.
 */
public interface BrokerRequests {
    /** The timestamp that selects the end of a partition. */
    long LATEST = -1;

    /** The timestamp that selects the log start offset. */
    long EARLIEST = -2;

    /** Returns the addresses of all registered brokers, separated by commas. */
    String bootstrapServers();

    /** Returns the security settings with which a Kafka client connects to those addresses as this node. */
    Map<String, String> clientSettings();

    /** Appends one batch with {@code acks=all}. Completes with its base offset. */
    CompletableFuture<Long> produce(int brokerId, TopicPartition partition, ByteBuffer batch);

    /** Reads batches without waiting for new ones. */
    CompletableFuture<FetchedBatches> fetch(
            int brokerId, TopicPartition partition, long offset, int maxBytes, IsolationLevel isolation);

    /** Completes with the offset for a timestamp, or with -1 if there is no such record. */
    CompletableFuture<Long> listOffset(
            int brokerId, TopicPartition partition, long timestampMs, IsolationLevel isolation);

    /** Deletes the records before an offset. Completes with the new log start offset. */
    CompletableFuture<Long> deleteRecords(int brokerId, TopicPartition partition, long offset);

    /** Completes with the id of the broker that coordinates a group. */
    CompletableFuture<Integer> findCoordinator(int brokerId, String group);

    /** Completes with the committed offsets of a group. */
    CompletableFuture<Map<TopicPartition, GroupOffsets.Committed>> fetchOffsets(int brokerId, String group);

    /** Commits offsets for a group without members. */
    CompletableFuture<Void> commitOffsets(
            int brokerId, String group, Map<TopicPartition, GroupOffsets.Committed> offsets);
}

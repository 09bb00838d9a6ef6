package io.splashdam.broker.peer;

import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.routing.SharePeers;
import io.splashdam.broker.coordinator.routing.TransactionPeers;
import io.splashdam.broker.follower.LeaderConnection;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replication.ReplicaLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends requests to the other brokers of a cluster. Thread-safe; only {@link #close} blocks. */
public interface Peers extends TransactionPeers, SharePeers, AutoCloseable {
    /** The tagged field of DescribeCluster that asks for a broker's system time. The response has 8 bytes, in ms. */
    int WALL_CLOCK_TAG = 21_316;

    /** The tagged field of OffsetForLeaderEpoch that asks for a {@link ReplicaLog}. */
    int REPLICA_LOG_TAG = 21_317;

    /**
     * The tagged field of DescribeLogDirs with a call between web consoles, and with its response
     * (docs/internals/design/monitoring.md).
     */
    int CONSOLE_TAG = 21_318;

    /**
     * The tagged field of a partition in a Fetch response that has the two offsets of its deletions
     * (docs/internals/design/damage.md).
     */
    int DELETIONS_TAG = 21_319;

    /**
     * The tagged field of ListGroups for {@link #lowestPermanentOffset}, and for its response
     * (docs/internals/design/retention.md).
     */
    int READERS_TAG = 21_322;

    /**
     * Returns a new connection on which this broker fetches as a follower.
     *
     * @param brokerEpoch the epoch of this broker's registration
     */
    LeaderConnection connectToLeader(int leaderId, long brokerEpoch);

    /** Sends an empty fetch, from which a broker learns that it can be reached. Ignores the outcome. */
    default void ping(int brokerId) {}

    /** Returns the system time of a broker. The result is empty if the broker does not tell it, like Apache Kafka. */
    CompletableFuture<OptionalLong> wallClockOf(int brokerId);

    /** Returns the logs of those replicas of a broker that are in the given leader epochs. */
    CompletableFuture<Map<TopicIdPartition, ReplicaLog>> logsOf(
            int brokerId, Map<TopicIdPartition, Integer> leaderEpochs);

    /** Calls the web console of a broker. The result is empty if it has none, like Apache Kafka. */
    default CompletableFuture<Optional<byte[]>> callConsole(int brokerId, byte[] call) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Returns the lowest offset of a partition among the permanent groups in some partitions of the offsets topic. It is
     * {@link Long#MAX_VALUE} if there is none, or if the broker does not support the request, like Apache Kafka.
     */
    default CompletableFuture<Long> lowestPermanentOffset(
            int brokerId, List<Integer> shards, String topic, int partition) {
        return CompletableFuture.completedFuture(Long.MAX_VALUE);
    }

    /** Returns the requests of the in-process client. */
    BrokerRequests clientRequests();

    @Override
    void close();

    /** Creates the implementation. Loaded with {@link java.util.ServiceLoader}, because this module has no network code. */
    interface Factory {
        /**
         * Creates a client without connections.
         *
         * @param listener the name of the listener that brokers use to connect to each other
         * @param image returns the current metadata, which has the addresses
         */
        Peers open(BrokerConfig config, String listener, Supplier<ClusterImage> image, Authentication authentication)
                throws IOException;
    }
}

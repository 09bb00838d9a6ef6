package io.splashdam.server.wire;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Represents a Fetch request (key 1, versions 4 to 18). Fields that a version does not have are set to the protocol's
 * defaults.
 *
 * @param version the version of the API
 * @param clusterId null if the client does not send it
 * @param replicaId -1 for a consumer
 * @param replicaEpoch -1 if unknown
 * @param maxWaitMs how long the response may be delayed until {@code minBytes} are available
 * @param minBytes the response is delayed until this many bytes are available, or {@code maxWaitMs} have passed
 * @param maxBytes maximum size of all records; the first batch may exceed it
 * @param isolationLevel 0 (read_uncommitted): all records up to the high watermark; 1 (read_committed): records up to
 *     the last stable offset, with a list of aborted transactions
 * @param sessionId 0 outside a fetch session (KIP-227, from version 7)
 * @param sessionEpoch -1: no session; 0: a new session
 * @param partitions the partitions to fetch; in an incremental fetch, those to add or to change in the session
 * @param forgotten partitions to remove from the session
 * @param rackId empty if the client does not send it
 */
public record FetchRequest(
        short version,
        @Nullable String clusterId,
        int replicaId,
        long replicaEpoch,
        int maxWaitMs,
        int minBytes,
        int maxBytes,
        byte isolationLevel,
        int sessionId,
        int sessionEpoch,
        List<FetchPartition> partitions,
        List<ForgottenPartition> forgotten,
        String rackId) {
    /** The replica id of consumers, also in ListOffsets. */
    public static final int CONSUMER = -1;

    /** The replica id of tools that compare replicas, also in ListOffsets. Followers serve it too. */
    public static final int DEBUGGING_CONSUMER = -2;

    static final short FIRST_FLEXIBLE = 12;

    /** First version that identifies topics by id instead of name. */
    static final short FIRST_WITH_TOPIC_IDS = 13;

    /** Value of {@link FetchPartition#highWatermark} if the client does not support the feature (KIP-1166). */
    public static final long HIGH_WATERMARK_UNSUPPORTED = Long.MAX_VALUE;

    /**
     * Describes a partition to fetch.
     *
     * @param topic the topic's name or id
     * @param partition the partition's index
     * @param currentLeaderEpoch -1 if unknown
     * @param fetchOffset the offset of the first record to return
     * @param lastFetchedEpoch -1 if the client does not check for diverging logs
     * @param logStartOffset the log start offset of a follower; -1 for consumers
     * @param maxBytes maximum size of this partition's records; the first batch may exceed it
     * @param directoryId the log directory of a follower; zero for consumers
     * @param highWatermark the high watermark that the client knows
     */
    public record FetchPartition(
            RequestedTopic topic,
            int partition,
            int currentLeaderEpoch,
            long fetchOffset,
            int lastFetchedEpoch,
            long logStartOffset,
            int maxBytes,
            UUID directoryId,
            long highWatermark) {}

    /** Identifies a partition to remove from the fetch session. */
    public record ForgottenPartition(RequestedTopic topic, int partition) {}
}

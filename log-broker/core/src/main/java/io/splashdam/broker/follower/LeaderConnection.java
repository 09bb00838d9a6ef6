package io.splashdam.broker.follower;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;

/** Sends the fetch requests of a follower to one leader, one at a time. No method blocks. */
public interface LeaderConnection {
    /**
     * Holds the position of a replica.
     *
     * @param id the partition
     * @param leaderEpoch the leader epoch that the follower knows
     * @param offset all records below it are flushed
     * @param lastFetchedEpoch the leader epoch of the last record, or -1 if there is none
     * @param logStartOffset the follower's log start offset
     * @param maxBytes what the throttle allows, or {@code Integer.MAX_VALUE}; the first batch may exceed it
     * @param highWatermark the leader responds as soon as its own is higher (KIP-1166); {@code Long.MAX_VALUE} if the
     *     follower does not wait for that
     */
    record Position(
            TopicIdPartition id,
            int leaderEpoch,
            long offset,
            int lastFetchedEpoch,
            long logStartOffset,
            int maxBytes,
            long highWatermark) {}

    /** Holds the leader's response for one partition. */
    sealed interface Fetched {}

    /**
     * The follower's log is a prefix of the leader's.
     *
     * @param batches the next batches, if any; the last one may be incomplete
     * @param highWatermark the leader's high watermark
     * @param logStartOffset the leader's log start offset
     * @param deletions tells whether tombstones or markers may be missing between the batches
     */
    record Records(ByteBuffer batches, long highWatermark, long logStartOffset, Deletions deletions)
            implements Fetched {}

    /**
     * The follower has records that the leader does not have.
     *
     * @param end the leader's last epoch that is not above the follower's last one
     */
    record Diverged(EpochEnd end) implements Fetched {}

    /**
     * The position is outside the leader's log.
     *
     * @param logStartOffset the leader's log start offset
     * @param logEndOffset the leader's log end offset
     */
    record OutOfRange(long logStartOffset, long logEndOffset) implements Fetched {}

    /**
     * The leader has refused the partition.
     *
     * @param error the reason
     */
    record Refused(ErrorCode error) implements Fetched {}

    /** Receives the outcome of a fetch, at most once, and not within the call of {@link #fetch}. */
    interface Callback {
        /**
         * Called with a response.
         *
         * @param partitions may omit partitions for which nothing has changed
         * @param release must be run when the batches are no longer needed
         */
        void onResponse(Map<TopicIdPartition, Fetched> partitions, Runnable release);

        /** Called if the leader cannot be reached or does not respond in time. The connection is not used again. */
        void onFailure(String reason);

        /** Called if there is no memory for the records of a partition. The connection is not used again. */
        void onTooLarge(TopicIdPartition id, String reason);
    }

    /**
     * Sends a fetch request that waits at most {@code maxWaitMs} for records. The collections are only valid during the call.
     *
     * @param positions all replicas that fetch, in the order in which they should be served
     * @param changed the replicas that may have been added, changed or removed since the previous request
     */
    void fetch(
            Map<TopicIdPartition, Position> positions, Set<TopicIdPartition> changed, int maxWaitMs, Callback callback);

    /** Closes the connection without waiting for a response. */
    void close();
}

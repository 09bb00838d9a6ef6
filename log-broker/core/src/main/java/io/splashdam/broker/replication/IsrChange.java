package io.splashdam.broker.replication;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Holds a leader's proposal for the in-sync replicas of a partition (AlterPartition, KIP-497).
 *
 * @param topicId the id of the topic
 * @param partition the number of the partition
 * @param leaderEpoch the epoch of the leader
 * @param partitionEpoch the partition epoch that the proposal is based on
 * @param isr the proposed replicas with their broker epochs (KIP-903), or with {@link #ANY_EPOCH}
 */
public record IsrChange(UUID topicId, int partition, int leaderEpoch, int partitionEpoch, Map<Integer, Long> isr) {
    /** The broker epoch that the controller does not check. */
    public static final long ANY_EPOCH = -1;

    /**
     * Holds the controller's response. The other components are only valid without an error.
     *
     * @param error REQUEST_TIMED_OUT if it is not known whether the change was committed
     * @param leaderEpoch the leader epoch after the change
     * @param partitionEpoch the partition epoch after the change
     * @param isr the in-sync replicas after the change
     */
    public record Result(ErrorCode error, int leaderEpoch, int partitionEpoch, List<Integer> isr) {
        /** Returns a response with an error. */
        public static Result failed(ErrorCode error) {
            return new Result(error, -1, -1, List.of());
        }
    }
}

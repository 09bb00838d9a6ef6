package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;
import java.util.UUID;

/**
 * Represents the response to OffsetFetch for one group.
 *
 * @param error the error for the group; then {@code offsets} is empty
 * @param offsets in the order of the request; sorted by topic and partition if all partitions were requested
 */
public record FetchOffsetsResponse(ErrorCode error, List<FetchedOffset> offsets) {
    /** The value of {@code offset} if no offset is committed. */
    public static final long NO_OFFSET = -1L;
    /** The value of {@code leaderEpoch} if it is unknown. */
    public static final int NO_EPOCH = -1;

    /**
     * Holds the committed offset of one partition.
     *
     * @param topicId zero if unknown
     * @param offset -1 if no offset is committed
     * @param leaderEpoch -1 if unknown
     */
    public record FetchedOffset(
            String topic,
            UUID topicId,
            int partition,
            long offset,
            int leaderEpoch,
            String metadata,
            ErrorCode error) {}

    /** Returns the response for an error of the whole group. */
    public static FetchOffsetsResponse failed(ErrorCode error) {
        return new FetchOffsetsResponse(error, List.of());
    }
}

package io.splashdam.broker.coordinator.group.offset;

import java.util.UUID;

/**
 * Holds the committed offset of a group for one partition, as stored in the log.
 *
 * @param leaderEpoch -1 if unknown
 * @param commitTimestampMs wall-clock time of the commit
 * @param expireTimestampMs wall-clock time at which the offset expires; -1 if the broker's retention time applies
 * @param topicId zero if unknown
 */
public record CommittedOffset(
        long offset, int leaderEpoch, String metadata, long commitTimestampMs, long expireTimestampMs, UUID topicId) {
    static final long NO_EXPIRY = -1L;
    static final UUID NO_TOPIC_ID = new UUID(0, 0);

    /** Returns an equal offset without its own copies of empty metadata and of a topic id that is in memory already. */
    CommittedOffset sharing(UUID knownId) {
        return new CommittedOffset(
                offset,
                leaderEpoch,
                metadata.isEmpty() ? "" : metadata,
                commitTimestampMs,
                expireTimestampMs,
                topicId.equals(knownId) ? knownId : topicId);
    }

    boolean belongsTo(UUID otherTopicId) {
        return topicId.equals(NO_TOPIC_ID) || otherTopicId.equals(NO_TOPIC_ID) || topicId.equals(otherTopicId);
    }
}

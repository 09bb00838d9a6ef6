package io.splashdam.console.errors;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Describes a dead letter that has been neither replayed nor dismissed.
 *
 * @param originalTopicId null unless the letter says which of the topics with that name has had its record
 * @param originalPartition that of the original record, or of the task if the letter enters a step again
 * @param recipient see {@link Failure#recipient}
 */
record Letter(
        Position position,
        long timestampMs,
        Cause cause,
        @Nullable UUID originalTopicId,
        int originalPartition,
        long originalOffset,
        String recipient) {
    /** Identifies the record that has failed, and who gets its replay. Several dead letters can have the same one. */
    record Origin(String topic, @Nullable UUID topicId, int partition, long offset, String recipient) {}

    /** A step may have received several records for one original, so each of its letters stands for itself. */
    Origin origin(String ofReplay) {
        return cause.step().isEmpty()
                ? new Origin(cause.topic(), originalTopicId, originalPartition, originalOffset, ofReplay)
                : new Origin("", null, position.partition(), position.offset(), "");
    }
}

package io.splashdam.console.errors;

/**
 * Describes a dead letter that has been neither replayed nor dismissed.
 *
 * @param originalPartition that of the original record, or of the task if the letter enters a step again
 */
record Letter(Position position, long timestampMs, Cause cause, int originalPartition, long originalOffset) {
    /** Identifies the record that has failed. Several dead letters can have the same one. */
    record Origin(String topic, int partition, long offset) {}

    /** A step may have received several records for one original, so each of its letters stands for itself. */
    Origin origin() {
        return cause.step().isEmpty()
                ? new Origin(cause.topic(), originalPartition, originalOffset)
                : new Origin("", position.partition(), position.offset());
    }
}

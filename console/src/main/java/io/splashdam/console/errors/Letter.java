package io.splashdam.console.errors;

/** Describes a dead letter that has been neither replayed nor dismissed. */
record Letter(Position position, long timestampMs, Cause cause, int originalPartition, long originalOffset) {
    /** Identifies the record that has failed. Several dead letters can have the same one. */
    record Origin(String topic, int partition, long offset) {}

    Origin origin() {
        return new Origin(cause.topic(), originalPartition, originalOffset);
    }
}

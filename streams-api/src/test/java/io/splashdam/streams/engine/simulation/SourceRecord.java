package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;

/** @param logicalTimeMs the greatest timestamp of the partition up to and including this record */
record SourceRecord(TopicPartition partition, long logicalTimeMs, Message message) {
    @Override
    public String toString() {
        return "%s at %d: %s=%s@%d"
                .formatted(partition, logicalTimeMs, message.keyText(), message.valueText(), message.timestampMs());
    }
}

package io.splashdam.broker.log;

import java.util.UUID;

/**
 * Identifies the partition that a log belongs to. A topic name can be used again after the topic has been deleted, a
 * topic id cannot.
 */
public record TopicIdPartition(UUID topicId, String topic, int partition) {
    /** Returns the name of the log's directory, for example {@code orders-0}. */
    public String directoryName() {
        return topic + '-' + partition;
    }

    @Override
    public String toString() {
        return directoryName();
    }
}

package io.splashdam.streams.processor.assignment;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Describes a partition that a task reads, or in which it logs a store. */
public interface TaskTopicPartition {
    /** Returns the partition. */
    TopicPartition topicPartition();

    /** Returns true if the task processes the partition's records. */
    boolean isSource();

    /** Returns true if the partition is the changelog of a store. */
    boolean isChangelog();

    /** Returns the racks of the partition's replicas, or nothing if one of them is unknown. */
    Optional<Set<String>> rackIds();
}

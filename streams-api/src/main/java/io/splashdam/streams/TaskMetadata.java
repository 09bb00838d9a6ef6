package io.splashdam.streams;

import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Describes the progress of a task. Immutable. */
public interface TaskMetadata {

    /** Returns the id of the task. */
    TaskId taskId();

    /** Returns its input partitions. */
    Set<TopicPartition> topicPartitions();

    /** Returns the committed offset of each input partition, or -1 for none. */
    Map<TopicPartition, Long> committedOffsets();

    /** Returns the highest offset that the task has read from each input partition, or -1 for none. */
    Map<TopicPartition, Long> endOffsets();

    /**
     * Returns the time in milliseconds since 1970 since which the task has been holding records back because of {@code
     * max.task.idle.ms}. Empty if it does not.
     */
    Optional<Long> timeCurrentIdlingStarted();
}

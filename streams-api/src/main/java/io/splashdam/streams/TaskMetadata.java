package io.splashdam.streams;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import java.util.Set;

/**
 * How far a task is.
 *
 * @param topicPartitions what it reads
 * @param committedOffsets where a restart would go on
 * @param endOffsets how much there is to read
 */
public record TaskMetadata(
        TaskId taskId,
        Set<TopicPartition> topicPartitions,
        Map<TopicPartition, Long> committedOffsets,
        Map<TopicPartition, Long> endOffsets) {}

package io.splashdam.streams.engine.app;

import io.splashdam.streams.TaskMetadata;
import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Implements {@link TaskMetadata}. */
record TaskDescription(
        TaskId taskId,
        Set<TopicPartition> topicPartitions,
        Map<TopicPartition, Long> committedOffsets,
        Map<TopicPartition, Long> endOffsets,
        Optional<Long> timeCurrentIdlingStarted)
        implements TaskMetadata {}

package io.splashdam.streams.engine.group;

import io.splashdam.streams.StreamsMetadata;
import io.splashdam.streams.state.HostInfo;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Implements {@link StreamsMetadata}. */
record InstanceDescription(
        HostInfo hostInfo,
        Set<String> stateStoreNames,
        Set<TopicPartition> topicPartitions,
        Set<TopicPartition> standbyTopicPartitions,
        Set<String> standbyStateStoreNames)
        implements StreamsMetadata {}

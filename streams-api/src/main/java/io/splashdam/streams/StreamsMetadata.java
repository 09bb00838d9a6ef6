package io.splashdam.streams;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.streams.state.HostInfo;
import java.util.Set;

/**
 * What an instance of an application has: see {@link KafkaStreams#streamsMetadataForStore}.
 *
 * @param hostInfo where it can be asked
 * @param stateStoreNames stores of which it runs a part
 * @param topicPartitions what it reads
 * @param standbyTopicPartitions what those read whose stores it follows
 * @param standbyStateStoreNames stores of which it follows a part
 */
public record StreamsMetadata(
        HostInfo hostInfo,
        Set<String> stateStoreNames,
        Set<TopicPartition> topicPartitions,
        Set<TopicPartition> standbyTopicPartitions,
        Set<String> standbyStateStoreNames) {
    public String host() {
        return hostInfo.host();
    }

    public int port() {
        return hostInfo.port();
    }
}

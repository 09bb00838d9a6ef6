package io.splashdam.streams;

import io.splashdam.streams.state.HostInfo;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Describes an instance of an application; see {@link KafkaStreams#streamsMetadataForStore}. Immutable. */
public interface StreamsMetadata {

    /** Returns the address at which it can be queried. */
    HostInfo hostInfo();

    /** Returns the stores of its active tasks. */
    Set<String> stateStoreNames();

    /** Returns the input partitions of its active tasks. */
    Set<TopicPartition> topicPartitions();

    /** Returns the input partitions of its standby tasks. */
    Set<TopicPartition> standbyTopicPartitions();

    /** Returns the stores of its standby tasks. */
    Set<String> standbyStateStoreNames();

    /** Returns the host of its address. */
    default String host() {
        return hostInfo().host();
    }

    /** Returns the port of its address. */
    default int port() {
        return hostInfo().port();
    }
}

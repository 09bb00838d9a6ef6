package io.splashdam.streams.engine.topology;

import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node that writes to a topic.
 *
 * @param topic name of the topic; empty if {@code topicExtractor} chooses one
 * @param keySerde serde of the keys; null for the application's default
 * @param valueSerde serde of the values; null for the application's default
 * @param partitioner chooses the partition of each record; null to partition by the serialized key
 * @param topicExtractor chooses the topic of each record; null to write all records to {@code topic}
 */
public record SinkNode(
        String name,
        List<String> parents,
        String topic,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        @Nullable SinkPartitioner partitioner,
        @Nullable SinkTopicExtractor topicExtractor)
        implements TopologyNode {
    /** Creates a sink that writes all records to one topic and partitions them by key. */
    public SinkNode(
            String name,
            List<String> parents,
            String topic,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {
        this(name, parents, topic, keySerde, valueSerde, null, null);
    }

    /** Copies the list of parents. */
    public SinkNode {
        parents = List.copyOf(parents);
    }

    /** Returns true if a function chooses the topic or the partition, and gets the value for that. */
    public boolean mayRouteByValue() {
        return topicExtractor != null || (partitioner != null && partitioner.getsValues());
    }

    /** Returns true if a {@code StreamPartitioner} chooses the partitions. */
    public boolean hasOwnPartitioner() {
        return partitioner != null && partitioner.isOfApplication();
    }

    public SinkNode withPartitioner(SinkPartitioner other) {
        return new SinkNode(name, parents, topic, keySerde, valueSerde, other, topicExtractor);
    }

    SinkNode withTopic(String other) {
        return new SinkNode(name, parents, other, keySerde, valueSerde, partitioner, topicExtractor);
    }
}

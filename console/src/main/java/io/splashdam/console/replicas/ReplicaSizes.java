package io.splashdam.console.replicas;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The sizes of replicas in bytes, by broker. Brokers that did not report them are missing. */
public record ReplicaSizes(Map<Integer, Map<TopicPartition, Long>> byBroker) {
    /** Returns the size of a replica, or 0 if it is not known. */
    public long of(TopicPartition partition, int broker) {
        return byBroker.getOrDefault(broker, Map.of()).getOrDefault(partition, 0L);
    }

    /** Returns the size of the largest of these replicas. */
    public long largest(TopicPartition partition, List<Integer> brokers) {
        return brokers.stream().mapToLong(broker -> of(partition, broker)).max().orElse(0);
    }

    /** Returns the size of all replicas of a broker, or null if it is not known. */
    public @Nullable Long total(int broker) {
        Map<TopicPartition, Long> sizes = byBroker.get(broker);
        return sizes == null ? null : sizes.values().stream().reduce(0L, Long::sum);
    }
}

package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelinePlan.Size;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Measures topics by their offsets and by the sizes that the brokers report. It reads no record. */
public record TopicSizes(LogClient logClient) {
    /** Returns the sizes of those of the topics that exist. */
    public Map<String, Size> of(Set<String> topics) {
        Set<String> existing = topics.stream()
                .filter(topic -> logClient.partitionCount(topic) > 0)
                .collect(Collectors.toSet());
        Map<String, Long> bytes =
                existing.isEmpty() ? Map.of() : logClient.admin().sizesBytes(existing);
        Map<String, Size> sizes = new TreeMap<>();
        existing.forEach(topic -> sizes.put(topic, new Size(offsets(topic), bytes.getOrDefault(topic, -1L))));
        return sizes;
    }

    private long offsets(String topic) {
        Set<TopicPartition> partitions = Set.copyOf(logClient.partitionsOf(topic));
        return logClient.logEndOffsets(partitions).entrySet().stream()
                .mapToLong(end -> end.getValue() - logClient.beginningOffset(end.getKey()))
                .sum();
    }
}

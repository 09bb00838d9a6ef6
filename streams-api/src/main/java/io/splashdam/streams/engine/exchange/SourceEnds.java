package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Holds the ends of source topics, as far as they have been asked for. Each check of idleness needs a new object. */
final class SourceEnds {
    private final WatermarkRoutes routes;
    private final TopicWatermarks.Inputs inputs;
    private final Map<String, Map<TopicPartition, Long>> byTopic = new HashMap<>();
    private final Map<Integer, long[]> bySubTopology = new HashMap<>();

    SourceEnds(WatermarkRoutes routes, TopicWatermarks.Inputs inputs) {
        this.routes = routes;
        this.inputs = inputs;
    }

    /** Returns the end of a partition, or 0 if the topic does not have it. */
    long of(TopicPartition partition) {
        return byTopic.computeIfAbsent(partition.topic(), inputs::ends).getOrDefault(partition, 0L);
    }

    /** Returns the {@link TaskWatermark#idleAt} that each task of a sub-topology has when it has read everything. */
    long[] ofTasks(SubTopology part) {
        long[] sums = bySubTopology.get(part.id());
        if (sums == null) {
            List<String> own = WatermarkRoutes.sources(part);
            sums = new long[inputs.taskCount(part)];
            Arrays.setAll(
                    sums,
                    partition -> own.stream()
                            .mapToLong(topic -> of(new TopicPartition(topic, partition)))
                            .sum());
            for (String topic : routes.inputs(part)) {
                long upstream = LongStream.of(ofTasks(routes.writer(topic))).sum();
                // Another input of the sub-topology may have more partitions.
                int readers = Math.min(sums.length, inputs.partitionCount(inputs.logTopic(topic)));
                for (int partition = 0; partition < readers; partition++) {
                    sums[partition] += upstream;
                }
            }
            bySubTopology.put(part.id(), sums);
        }
        return sums;
    }
}

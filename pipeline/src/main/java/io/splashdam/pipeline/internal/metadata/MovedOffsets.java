package io.splashdam.pipeline.internal.metadata;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Translates the offsets of a log into those of the cluster to which its pipeline moves
 * (docs/internals/design/backups.md).
 */
public interface MovedOffsets {
    /** Returns the offset that has the same records before it, and the same records from it on. */
    long of(TopicPartition partition, long offset);

    /** Translates an offset for each partition of a topic. */
    default List<Long> of(String topic, List<Long> offsets) {
        return IntStream.range(0, offsets.size())
                .mapToObj(number -> of(new TopicPartition(topic, number), offsets.get(number)))
                .toList();
    }
}

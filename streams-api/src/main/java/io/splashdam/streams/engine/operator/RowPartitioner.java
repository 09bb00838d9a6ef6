package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.SinkPartitioner;
import org.jspecify.annotations.Nullable;

/** Chooses the partitions to which a sink writes a record. All tasks use the same instance. */
@FunctionalInterface
public interface RowPartitioner extends SinkPartitioner {
    /**
     * Returns partitions of {@code topic} below {@code partitions}. An empty array drops the record. If the result is
     * null, the bytes of the key determine the partition.
     */
    int @Nullable [] partitions(String topic, Row row, int partitions);
}

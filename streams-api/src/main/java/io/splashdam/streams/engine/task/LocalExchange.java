package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a repartition topic: passes each record of a sink to the in-memory partition of the task that owns its key.
 */
final class LocalExchange implements SinkTarget {
    private final LocalPartition[] partitions;

    /** Null if the task runs on the thread that owns the partitions. */
    private @Nullable ExchangeResults results;

    LocalExchange(List<LocalPartition> partitions) {
        this.partitions = partitions.toArray(LocalPartition[]::new);
    }

    /** Collects the next records instead of adding them to their partitions. */
    void collectInto(ExchangeResults collected) {
        results = collected;
    }

    @Override
    public int partitionCount() {
        return partitions.length;
    }

    @Override
    public void append(int partition, Row serialized) {
        if (results == null) {
            partitions[partition].add(serialized);
        } else {
            results.add(partitions[partition], serialized);
        }
    }
}

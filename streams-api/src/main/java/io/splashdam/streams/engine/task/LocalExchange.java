package io.splashdam.streams.engine.task;

import io.splashdam.state.ObjectSizes;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a repartition topic: passes each record of a sink to the in-memory partition of the task that owns its key.
 */
final class LocalExchange implements SinkTarget {
    private final LocalPartition[] partitions;
    private final TaskMeter writer;
    private final ObjectSizes sizes = new ObjectSizes();
    private int sampleBytes;

    LocalExchange(List<LocalPartition> partitions, TaskMeter writer) {
        this.writer = writer;
        this.partitions = partitions.toArray(LocalPartition[]::new);
    }

    /** Returns the only partition if its task processes the next record at once. Otherwise null. */
    @Nullable
    LocalPartition calledPartition() {
        return partitions.length == 1 && partitions[0].isCalled() ? partitions[0] : null;
    }

    /** Lets the task of the partition process a record. The time counts for its operators alone. */
    void call(LocalPartition target, Row sent, Field key, Field value, boolean isCleaned) {
        int operator = writer.pause();
        try {
            target.pass(sent, key, value, isCleaned);
        } finally {
            writer.resume(operator);
        }
    }

    @Override
    public int partitionCount() {
        return partitions.length;
    }

    /** The limit of queued records stops the application, so it must not depend on estimated sizes. */
    @Override
    public boolean keepsObjects() {
        return !partitions[0].isQueued();
    }

    @Override
    public void append(int partition, Row serialized) {
        LocalPartition target = partitions[partition];
        if (target.isCalled()) {
            call(target, serialized, serialized.key(), serialized.value(), false);
        } else {
            target.add(serialized, keptBytes(serialized.value()));
        }
    }

    private long keptBytes(Field value) {
        if (value.object() == null) {
            return 0;
        }
        if (sizes.isSample()) {
            sampleBytes = Objects.requireNonNull(value.copyOfBytes()).length;
        }
        return ObjectSizes.heapBytes(sampleBytes);
    }
}

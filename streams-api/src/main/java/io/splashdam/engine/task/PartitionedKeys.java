package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;

/**
 * Serializes all keys of a batch, and then calculates all their partitions. Two short loops are faster than one long
 * one; see "Embedded topologies" in docs/performance-notes.md.
 *
 * <p>Owned by the task's thread.
 */
final class PartitionedKeys {
    private final Codec<?> codec;
    private final int partitionCount;
    private final ByteSink bytes = new ByteSink(64);
    private int[] starts = {};
    private int[] partitions = {};

    /** @param codec must have no side effects, because keys are serialized again if {@link #read} fails */
    PartitionedKeys(Codec<?> codec, int partitionCount) {
        this.codec = codec;
        this.partitionCount = partitionCount;
    }

    /** Replaces the keys. Returns false if one is null or cannot be serialized, which the caller has to handle. */
    boolean read(Column keys, int count) {
        if (keys.hasNull()) {
            return false;
        }
        if (partitions.length < count) {
            partitions = new int[count];
            starts = new int[count + 1];
        }
        bytes.clear();
        try {
            for (int row = 0; row < count; row++) {
                keys.serialize(row, codec, bytes);
                starts[row + 1] = bytes.size();
            }
        } catch (RuntimeException e) {
            return false;
        }
        for (int row = 0; row < count; row++) {
            partitions[row] = PartitionHash.partition(bytes.array(), at(row), length(row), partitionCount);
        }
        return true;
    }

    byte[] bytes() {
        return bytes.array();
    }

    int at(int row) {
        return starts[row];
    }

    int length(int row) {
        return starts[row + 1] - starts[row];
    }

    int partition(int row) {
        return partitions[row];
    }
}

package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.RowPartitioner;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Repartitions records in memory. Each record goes to the in-memory partition of the task that owns its key. */
final class LocalExchange implements Operator {
    private static final byte[] NOTHING = {};

    private final List<LocalPartition> partitions;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final boolean isValueCopied;
    private final SinkSerializer serializer;
    private final String topic;
    private final @Nullable RowPartitioner partitioner;
    private int partitionWithoutKey;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);

    /**
     * @param isValueCopied false if downstream operators only check whether a value is present, so that values are not
     *     copied
     * @param partitioner null if the bytes of the key determine the partition
     */
    LocalExchange(
            String topic,
            List<LocalPartition> partitions,
            boolean isValueCopied,
            @Nullable RowPartitioner partitioner,
            SinkSerializer serializer) {
        this.serializer = serializer;
        this.topic = topic;
        this.partitioner = partitioner;
        this.partitions = partitions;
        this.keySerde = serializer.keyCodec();
        this.valueSerde = serializer.valueCodec();
        this.isValueCopied = isValueCopied;
    }

    @Override
    public void process(RecordBatch in) {
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            route(in, row);
        }
    }

    private void route(RecordBatch in, int row) {
        serializer.begin(in, row);
        Column keys = in.keys();
        byte[] bytes;
        int at;
        int length;
        if (keys.isNull(row) && !keySerde.convertsNull()) {
            bytes = NOTHING;
            at = 0;
            length = -1;
        } else if (keys.hasBytes(row, keySerde)) {
            bytes = keys.bytes();
            at = keys.at(row);
            length = keys.length(row);
        } else {
            if (!serializer.writeKey(in, row, keySerde, key)) {
                return;
            }
            bytes = key.array();
            at = 0;
            length = serializer.lastLength(key);
        }
        boolean isSerialized =
                isValueCopied && (!in.values().isNull(row) || (valueSerde.convertsNull() && in.oldValues() == null));
        if (isSerialized && !serializer.writeValue(in, row, valueSerde, value)) {
            return;
        }
        int[] chosen = partitioner == null ? null : partitioner.partitions(topic, in, row, partitions.size());
        if (chosen == null) {
            add(partitionOf(bytes, at, length), in, row, bytes, at, length, isSerialized);
            return;
        }
        for (int partition : chosen) {
            add(partitions.get(partition), in, row, bytes, at, length, isSerialized);
        }
    }

    private void add(
            LocalPartition localPartition,
            RecordBatch in,
            int row,
            byte[] bytes,
            int at,
            int length,
            boolean isSerialized) {
        if (localPartition.isFull()) {
            localPartition.drain();
        }
        RecordBatch pending = localPartition.pending();
        if (pending.count() == 0) {
            pending.keys().serde(keySerde);
            pending.values().serde(valueSerde);
            if (in.oldValues() != null) {
                pending.beginOldValues().serde(valueSerde);
            }
        }
        if (length < 0) {
            pending.keys().addNull();
        } else {
            pending.keys().addBytes(bytes, at, length);
        }
        if (isSerialized && serializer.lastLength(value) < 0) {
            pending.values().addNull();
        } else if (isSerialized) {
            pending.values().addBytes(value.array(), 0, value.size());
        } else {
            addValue(in.values(), row, pending.values());
        }
        Column old = in.oldValues();
        Column pendingOld = pending.oldValues();
        if (old != null && pendingOld != null) {
            addValue(old, row, pendingOld);
        }
        pending.endRow(in.timestampMs(row), in.origin(row));
        pending.setLastHeaders(serializer.headers(in, row));
    }

    private LocalPartition partitionOf(byte[] keyBytes, int at, int length) {
        if (partitions.size() == 1) {
            return partitions.get(0);
        }
        if (length < 0) {
            partitionWithoutKey = (partitionWithoutKey + 1) % partitions.size();
            return partitions.get(partitionWithoutKey);
        }
        return partitions.get(PartitionHash.partition(keyBytes, at, length, partitions.size()));
    }

    private void addValue(Column values, int row, Column into) {
        if (values.isNull(row)) {
            into.addNull();
        } else if (isValueCopied) {
            serializer.bindHeaders();
            value.clear();
            values.serialize(row, valueSerde, value);
            into.addBytes(value.array(), 0, value.size());
        } else {
            into.addBytes(NOTHING, 0, 0);
        }
    }
}

package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.RowPartitioner;
import io.splashdam.engine.operator.StatelessOperator;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.StandardCodecs;
import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Repartitions records in memory. Each record goes to the in-memory partition of the task that owns its key. */
final class LocalExchange implements StatelessOperator {
    private static final byte[] NOTHING = {};

    private final LocalPartition[] partitions;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final boolean isValueCopied;
    private final SinkSerializer serializer;
    private final ReadingCodecs readingCodecs;
    private final String topic;
    private final @Nullable RowPartitioner partitioner;
    /** Null if the application's code chooses partitions or serializes. */
    private final @Nullable ColumnExchange byColumn;

    private int partitionWithoutKey;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);

    /**
     * The codecs with which downstream tasks read the records. They are not the instances that write them, because a
     * codec holds the headers of its current record, and the reader may run on another thread.
     */
    record ReadingCodecs(Codec<?> key, Codec<?> value) {}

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
            SinkSerializer serializer,
            ReadingCodecs readingCodecs) {
        this.serializer = serializer;
        this.topic = topic;
        this.partitioner = partitioner;
        this.partitions = partitions.toArray(LocalPartition[]::new);
        this.readingCodecs = readingCodecs;
        this.keySerde = serializer.keyCodec();
        this.valueSerde = serializer.valueCodec();
        this.isValueCopied = isValueCopied;
        boolean isStandard = partitioner == null
                && StandardCodecs.isStandard(keySerde)
                && (!isValueCopied || StandardCodecs.isStandard(valueSerde));
        this.byColumn =
                isStandard ? new ColumnExchange(keySerde, isValueCopied ? valueSerde : null, partitions.size()) : null;
    }

    /** Replaces the partitions to which records are written. Must be called before the first record. */
    void redirect(UnaryOperator<LocalPartition> replacement) {
        Arrays.setAll(partitions, index -> replacement.apply(partitions[index]));
    }

    @Override
    public void process(RecordBatch in) {
        if (byColumn != null && byColumn.route(in, partitions)) {
            return;
        }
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
        int[] chosen = partitioner == null ? null : partitioner.partitions(topic, in, row, partitions.length);
        if (chosen == null) {
            add(partitionOf(bytes, at, length), in, row, bytes, at, length, isSerialized);
            return;
        }
        for (int partition : chosen) {
            add(partitions[partition], in, row, bytes, at, length, isSerialized);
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
        RecordBatch pending = localPartition.pending();
        if (pending.count() == 0) {
            pending.keys().serde(readingCodecs.key());
            pending.values().serde(readingCodecs.value());
            if (in.oldValues() != null) {
                pending.beginOldValues().serde(readingCodecs.value());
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
        if (partitions.length == 1) {
            return partitions[0];
        }
        if (length < 0) {
            partitionWithoutKey = (partitionWithoutKey + 1) % partitions.length;
            return partitions[partitionWithoutKey];
        }
        return partitions[PartitionHash.partition(keyBytes, at, length, partitions.length)];
    }

    private void addValue(Column values, int row, Column into) {
        if (values.isNull(row)) {
            into.addNull();
        } else if (isValueCopied) {
            value.clear();
            values.serialize(row, valueSerde, value);
            into.addBytes(value.array(), 0, value.size());
        } else {
            into.addSlice(0, 0);
        }
    }
}

package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.Codec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Repartitions a whole batch for a {@link LocalExchange}, one column after the other. Several short loops are faster
 * than one long one (ColumnExchangeBenchmark).
 *
 * <p>Owned by the task's thread.
 */
final class ColumnExchange {
    /** The limit for the keys of a batch, and for its values. */
    private static final int MAX_BYTES = 1 << 20;

    private final Codec<?> keyCodec;
    private final @Nullable Codec<?> valueCodec;
    private final Column keys = new Column(1);
    private final Column values = new Column(1);
    private int[] partitionOfRow = {};

    /** The rows, sorted by partition. Those of one partition keep their order. */
    private int[] rows = {};

    /** The index in {@link #rows} after the last row of each partition. */
    private final int[] ends;

    /**
     * The codecs must have no side effects, because a batch that is refused is serialized again.
     *
     * @param valueCodec null if values are not copied
     */
    ColumnExchange(Codec<?> keyCodec, @Nullable Codec<?> valueCodec, int partitions) {
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
        this.ends = new int[partitions];
    }

    /**
     * Adds all rows to their partitions. Returns false, without adding any, if they have to be processed one by one:
     * because they are few or large, have no key or an old value, or cannot be serialized.
     */
    boolean route(RecordBatch in, LocalPartition[] partitions) {
        if (in.count() < partitions.length
                || in.oldValues() != null
                || in.keys().hasNull()
                || !serialize(in)) {
            return false;
        }
        sort(in.count());
        int first = 0;
        for (int partition = 0; partition < partitions.length; partition++) {
            int end = ends[partition];
            if (end > first) {
                add(in, first, end, partitions[partition].pending());
            }
            first = end;
        }
        return true;
    }

    private boolean serialize(RecordBatch in) {
        keys.clear();
        values.clear();
        try {
            return keys.addSerialized(in.keys(), keyCodec, MAX_BYTES)
                    && (valueCodec == null || values.addSerialized(in.values(), valueCodec, MAX_BYTES));
        } catch (RuntimeException e) {
            // The caller finds the row, and passes it to the exception handler.
            return false;
        }
    }

    private void sort(int count) {
        if (rows.length < count) {
            rows = new int[count];
            partitionOfRow = new int[count];
        }
        byte[] bytes = keys.bytes();
        for (int row = 0; row < count; row++) {
            partitionOfRow[row] = PartitionHash.partition(bytes, keys.at(row), keys.length(row), ends.length);
        }
        Arrays.fill(ends, 0);
        for (int row = 0; row < count; row++) {
            ends[partitionOfRow[row]]++;
        }
        // Each end is set to the start of its partition, and advances with each row of it.
        for (int partition = 0, start = 0; partition < ends.length; partition++) {
            int size = ends[partition];
            ends[partition] = start;
            start += size;
        }
        for (int row = 0; row < count; row++) {
            rows[ends[partitionOfRow[row]]++] = row;
        }
    }

    private void add(RecordBatch in, int first, int end, RecordBatch pending) {
        pending.keys().serde(keyCodec);
        pending.keys().addCopies(keys, rows, first, end);
        if (valueCodec == null) {
            pending.values().serde(OmittedValueSerde.INSTANCE);
            pending.values().addEmptyOrNull(in.values(), rows, first, end);
        } else {
            pending.values().serde(valueCodec);
            pending.values().addCopies(values, rows, first, end);
        }
        pending.endRows(in, rows, first, end);
    }
}

package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.state.KeyValueStore;

/**
 * Counts the records of each key. The counters are incremented in the store's bytes, without creating an object for
 * each record (StoreCountBenchmark).
 */
public final class Count implements Operator {
    private static final int VALUE_BYTES = TableState.TIMESTAMP_BYTES + Long.BYTES;

    private final TableState state;

    private Count(TableState state) {
        this.state = state;
    }

    /** Returns a factory for an operator that keeps its counters in {@code store}. */
    public static OperatorFactory of(AggregateStore store, TableRequirements requirements) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new Count(new TableState(context, store, requirements));
            }

            @Override
            public boolean ignoresValues() {
                return true;
            }

            @Override
            public boolean runsUserCode() {
                return false;
            }
        };
    }

    @Override
    public void process(RecordBatch in) {
        int[] slots = state.slots(in);
        KeyValueStore store = state.store();
        boolean hasHeaders = store.spec().layout().hasHeaders();
        for (int row = 0; row < in.count(); row++) {
            int slot = slots[row];
            if (slot >= 0) {
                state.expireIfDue(slot, in, row);
                state.copyOldValue(slot, 0L);
                if (hasHeaders) {
                    incrementWithHeaders(slot, in, row);
                    continue;
                }
                boolean isPresent = store.isPresent(slot);
                if (!isPresent) {
                    store.prepareUpdate(slot, in.timestampMs(row));
                }
                int at = store.reserve(slot, VALUE_BYTES);
                byte[] arena = store.arena();
                long timestampMs = in.timestampMs(row);
                long count = 1;
                if (isPresent) {
                    timestampMs = Math.max(timestampMs, TableState.readLong(arena, at));
                    count += TableState.readLong(arena, at + TableState.TIMESTAMP_BYTES);
                }
                TableState.writeLong(arena, at, timestampMs);
                TableState.writeLong(arena, at + TableState.TIMESTAMP_BYTES, count);
                state.changed(slot, in, row, timestampMs);
            }
        }
        state.forward();
    }

    /** The counter cannot be changed in place, because headers of any length precede it. */
    private void incrementWithHeaders(int slot, RecordBatch in, int row) {
        long timestampMs = Math.max(in.timestampMs(row), state.timestampMs(slot, Long.MIN_VALUE));
        state.put(slot, state.value(slot) instanceof Long count ? count + 1 : 1L, timestampMs);
        state.changed(slot, in, row, timestampMs);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return state.onWatermark(watermarkMs);
    }

    @Override
    public void flush() {
        state.flush();
    }
}

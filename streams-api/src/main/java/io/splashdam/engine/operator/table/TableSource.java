package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.DropNullKeys;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.RecordBatch;

/**
 * Reads a stream as a table that has the last value of each key. The table is kept in a store only if a downstream
 * operator requires it. Records without a key are dropped.
 */
public final class TableSource implements Operator {
    private final TableState state;
    private final boolean isOfChanges;

    private TableSource(TableState state, boolean isOfChanges) {
        this.state = state;
        this.isOfChanges = isOfChanges;
    }

    /** Returns a factory for an operator that keeps its table in {@code store} if a downstream operator requires it. */
    public static OperatorFactory of(AggregateStore store, TableRequirements requirements) {
        return OperatorFactory.withoutUserCode(context -> requirements.isStoreRequired()
                ? new TableSource(new TableState(context, store, requirements), false)
                : DropNullKeys.factory().create(context));
    }

    /**
     * Returns a factory for an operator that keeps the result of a join in a store. Without a cache, it forwards the
     * replaced value of each incoming change, not the value in the store.
     */
    public static OperatorFactory ofChanges(AggregateStore store, TableRequirements requirements) {
        return OperatorFactory.withoutUserCode(
                context -> new TableSource(new TableState(context, store, requirements), true));
    }

    @Override
    public void process(RecordBatch in) {
        int[] slots = state.slots(in, false);
        for (int row = 0; row < in.count(); row++) {
            if (slots[row] >= 0) {
                in.currentRow(row);
                state.expireIfDue(slots[row], in, row);
                if (isOfChanges) {
                    state.copyIncomingOldValue(in, row);
                } else {
                    state.copyOldValue(slots[row]);
                }
                state.put(slots[row], in.values(), row, in.timestampMs(row));
                state.changed(slots[row], in, row, in.timestampMs(row));
            }
        }
        state.forward();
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

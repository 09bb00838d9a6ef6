package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the rows of each group of a regrouped table. For each change, the old value is subtracted and the new
 * value is added.
 */
public final class TableAggregate implements Operator {
    private final TableState state;
    private final Steps steps;

    private TableAggregate(TableState state, Steps steps) {
        this.state = state;
        this.steps = steps;
    }

    /** Holds the user's functions. */
    public interface Steps {
        /**
         * Adds a value to an aggregate and returns the new aggregate.
         *
         * @param aggregate the current aggregate, or null if there is none yet
         */
        @Nullable
        Object add(Object key, Object value, @Nullable Object aggregate);

        /** Removes a value from an aggregate and returns the new aggregate. */
        @Nullable
        Object subtract(Object key, Object value, Object aggregate);
    }

    /** Returns a factory for an operator that keeps its aggregates in {@code store}. */
    public static OperatorFactory of(AggregateStore store, TableRequirements requirements, Steps steps) {
        return context -> new TableAggregate(new TableState(context, store, requirements), steps);
    }

    @Override
    public void process(RecordBatch in) {
        int[] slots = state.slots(in, false);
        for (int row = 0; row < in.count(); row++) {
            if (slots[row] >= 0) {
                in.currentRow(row);
                update(in, row, slots[row]);
            }
        }
        state.forward();
    }

    private void update(RecordBatch in, int row, int slot) {
        Object key = in.keys().get(row);
        Column oldValues = in.oldValues();
        Object old = oldValues == null ? null : oldValues.get(row);
        Object now = in.values().get(row);
        if (key == null) {
            throw new IllegalStateException("Expected a key, but found none");
        }
        Object aggregate = state.value(slot);
        long timestampMs = in.timestampMs(row);
        if ((old != null || now != null) && aggregate != null) {
            timestampMs = Math.max(timestampMs, state.timestampMs(slot, timestampMs));
        }
        if (old != null && aggregate != null) {
            aggregate = steps.subtract(key, old, aggregate);
        }
        if (now != null) {
            aggregate = steps.add(key, now, aggregate);
        }
        state.copyOldValue(slot);
        state.put(slot, aggregate, timestampMs);
        state.changed(slot, in, row, timestampMs);
    }

    @Override
    public void flush() {
        state.flush();
    }
}

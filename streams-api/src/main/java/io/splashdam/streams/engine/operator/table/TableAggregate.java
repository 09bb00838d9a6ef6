package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import java.util.Objects;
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
    public void process(Row in) {
        int slot = state.slot(in, false);
        if (slot == TableState.DROPPED) {
            return;
        }
        Object key = Objects.requireNonNull(in.key().get());
        Object old = in.oldObject();
        Object now = in.value().get();
        Object aggregate = state.value(slot);
        long timestampMs = in.timestampMs();
        if ((old != null || now != null) && aggregate != null) {
            timestampMs = Math.max(timestampMs, state.timestampMs(slot, timestampMs));
        }
        if (old != null && aggregate != null) {
            aggregate = steps.subtract(key, old, aggregate);
        }
        if (now != null) {
            aggregate = steps.add(key, now, aggregate);
        }
        state.update(slot, in, Field.of(aggregate), state.oldValue(slot, null), timestampMs);
    }

    @Override
    public void readAhead(NextKeys keys) {
        state.readAhead(keys);
    }

    @Override
    public void flush() {
        state.flush();
    }
}

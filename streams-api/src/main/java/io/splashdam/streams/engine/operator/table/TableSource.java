package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.DropNullKeys;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.topology.OperatorKind;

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
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return requirements.isStoreRequired()
                        ? new TableSource(new TableState(context, store, requirements), false)
                        : DropNullKeys.factory().create(context);
            }

            @Override
            public boolean runsUserCode() {
                return false;
            }

            @Override
            public OperatorKind kind() {
                return OperatorKind.TABLE_SOURCE;
            }
        };
    }

    /**
     * Returns a factory for an operator that keeps the result of a join in a store. Without a cache, Kafka Streams
     * forwards the replaced value of each incoming change, which the table may never have had. So does the order of arrival.
     */
    public static OperatorFactory ofChanges(AggregateStore store, TableRequirements requirements) {
        return OperatorFactory.withoutUserCode(
                context -> new TableSource(new TableState(context, store, requirements), !context.isOrderOfTime()));
    }

    @Override
    public void process(Row in) {
        int slot = state.slot(in, false);
        if (slot != TableState.DROPPED) {
            state.reportIfOutOfOrder(slot, in);
            Field old = isOfChanges ? state.oldValue(in) : state.oldValue(slot, null);
            state.update(slot, in, in.value(), old, in.timestampMs());
        }
    }

    @Override
    public void readAhead(NextKeys keys) {
        state.readAhead(keys);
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

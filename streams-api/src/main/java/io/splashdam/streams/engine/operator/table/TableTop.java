package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;

/** Keeps the best rows of each group of a regrouped table. Owned by the task's thread. */
public final class TableTop implements Operator {
    private final TableState state;
    private final Ranking ranking;

    public TableTop(OperatorContext context, AggregateStore store, TableRequirements requirements, Ranking.Spec spec) {
        this.state = new TableState(context, store, requirements);
        this.ranking = new Ranking(context, spec);
    }

    @Override
    public void process(Row in) {
        int slot = state.slot(in, false);
        if (slot != TableState.DROPPED && ranking.update(ranking.read(in), state.copyOfKey(slot), 0)) {
            long timestampMs = Math.max(in.timestampMs(), state.timestampMs(slot, 0));
            state.update(slot, in, ranking.top(), state.oldValue(slot, null), timestampMs);
        }
    }

    @Override
    public void flush() {
        ranking.flush();
        state.flush();
    }
}

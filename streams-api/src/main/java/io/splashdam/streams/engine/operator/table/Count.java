package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.topology.OperatorKind;

/**
 * Counts the records of each key. Neither keys nor values are deserialized.
 */
public final class Count implements Operator {

    private final TableState state;
    private final ByteSink counter = new ByteSink(2 * Long.BYTES);
    private final Field next = Field.reusable();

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

            @Override
            public OperatorKind kind() {
                return OperatorKind.COUNT;
            }
        };
    }

    @Override
    public void process(Row in) {
        int slot = state.slot(in, true);
        if (slot != TableState.DROPPED) {
            long timestampMs = Math.max(in.timestampMs(), state.timestampMs(slot, Long.MIN_VALUE));
            counter.clear();
            counter.writeLong(count(state.store(), slot) + 1);
            next.wrap(counter.array(), 0, Long.BYTES, StandardCodecs.LONG);
            state.update(slot, in, next, state.oldValue(slot, 0L), timestampMs);
        }
    }

    /** Returns the counter of a loaded slot, or 0 if it has none. It follows the timestamp and any headers. */
    public static long count(RawStore store, int slot) {
        int length = store.valueLength(slot);
        return length < 0 ? 0 : TableState.readLong(store.arena(), store.valueAt(slot) + length - Long.BYTES);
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

package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Maps the values of a table. Deletions are forwarded as deletions. A filter is a mapper that returns null for a
 * dropped value, which downstream operators receive as a deletion.
 */
public final class TableMap implements Operator {
    private final Output output;
    private final BiFunction<@Nullable Object, Object, @Nullable Object> mapper;
    private final boolean isFilter;
    private final boolean isOldValueSent;
    private final RecordBatch out = new RecordBatch();

    private TableMap(
            Output output,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            boolean isOldValueSent) {
        this.output = output;
        this.mapper = mapper;
        this.isFilter = isFilter;
        this.isOldValueSent = isOldValueSent;
    }

    /**
     * Returns a factory for an operator that does not keep its table in a store.
     *
     * @param mapper is never called with a null value
     * @param isFilter true if a change is dropped when both the old and the new result are null, provided that the old
     *     one is known
     */
    public static OperatorFactory of(
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            TableRequirements requirements) {
        return context -> new TableMap(context.output(), mapper, isFilter, requirements.isOldValueRequired());
    }

    /** Returns a factory like {@link #of}, but keeps the mapped table in a store of its own. */
    public static OperatorFactory stored(
            AggregateStore store,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            TableRequirements requirements) {
        return context -> new MaterializedMap(
                new TableState(context, store, requirements), mapper, isFilter && requirements.isOldValueRequired());
    }

    @Override
    public void process(RecordBatch in) {
        Column old = in.oldValues();
        out.clear();
        out.keys().borrow(in.keys());
        Column outOld = isOldValueSent ? out.beginOldValues() : null;
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            Object key = in.keys().get(row);
            Object value = map(mapper, key, in.values().get(row));
            Object replaced = outOld == null || old == null ? null : map(mapper, key, old.get(row));
            if (isFilter && isOldValueSent && value == null && replaced == null) {
                continue;
            }
            out.keys().addRow(in.keys(), row);
            out.values().addObject(value);
            if (outOld != null) {
                outOld.addObject(replaced);
            }
            out.endRowLike(in, row);
        }
        output.forward(out);
    }

    private static @Nullable Object map(
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            @Nullable Object key,
            @Nullable Object value) {
        return value == null ? null : mapper.apply(key, value);
    }

    /** Maps the values of a table and keeps the result in a store. */
    private static final class MaterializedMap implements Operator {
        private final TableState state;
        private final BiFunction<@Nullable Object, Object, @Nullable Object> mapper;
        private final boolean isNothingDropped;

        MaterializedMap(
                TableState state,
                BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
                boolean isNothingDropped) {
            this.state = state;
            this.mapper = mapper;
            this.isNothingDropped = isNothingDropped;
        }

        @Override
        public void process(RecordBatch in) {
            int[] slots = state.slots(in, false);
            for (int row = 0; row < in.count(); row++) {
                if (slots[row] >= 0) {
                    in.currentRow(row);
                    state.expireIfDue(slots[row], in, row);
                    update(in, row, slots[row]);
                }
            }
            state.forward();
        }

        private void update(RecordBatch in, int row, int slot) {
            Object value = map(mapper, in.keys().get(row), in.values().get(row));
            if (isNothingDropped && value == null && !state.store().isPresent(slot)) {
                return;
            }
            state.copyOldValue(slot);
            state.put(slot, value, in.timestampMs(row));
            state.changed(slot, in, row, in.timestampMs(row));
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
}

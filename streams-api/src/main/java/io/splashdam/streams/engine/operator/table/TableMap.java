package io.splashdam.streams.engine.operator.table;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Maps the values of a table. Deletions are forwarded as deletions. A filter is a mapper that returns null for a
 * dropped value, which downstream operators receive as a deletion.
 */
public final class TableMap implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final BiFunction<@Nullable Object, Object, @Nullable Object> mapper;
    private final boolean isFilter;
    private final boolean isOldValueSent;

    private TableMap(
            OperatorContext context,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            boolean isOldValueSent) {
        this.output = context.output();
        this.meter = context.meter();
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
        return context -> new TableMap(context, mapper, isFilter, requirements.isOldValueRequired());
    }

    /** Returns a factory like {@link #of}, but keeps the mapped table in a store of its own. */
    public static OperatorFactory stored(
            AggregateStore store,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            boolean isFilter,
            TableRequirements requirements) {
        return context -> new MaterializedMap(
                new TableState(context, store, requirements),
                context.meter(),
                mapper,
                isFilter,
                isFilter && requirements.isOldValueRequired());
    }

    @Override
    public void process(Row in) {
        Object key = in.key().get();
        Object value = map(mapper, key, in.value().get());
        Object replaced = isOldValueSent ? map(mapper, key, in.oldObject()) : null;
        if (isFilter && isOldValueSent && value == null && replaced == null) {
            meter.count(StepReason.FILTERED);
            return;
        }
        if (isFilter && value == null && !in.value().isNull()) {
            meter.count(StepReason.FILTERED_AS_DELETION);
        }
        output.forward(in.withChange(Field.of(value), isOldValueSent ? Field.of(replaced) : null));
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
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
        private final OperatorMeter meter;
        private final boolean isFilter;
        private final boolean isNothingDropped;

        MaterializedMap(
                TableState state,
                OperatorMeter meter,
                BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
                boolean isFilter,
                boolean isNothingDropped) {
            this.meter = meter;
            this.isFilter = isFilter;
            this.state = state;
            this.mapper = mapper;
            this.isNothingDropped = isNothingDropped;
        }

        @Override
        public void process(Row in) {
            int slot = state.slot(in, false);
            if (slot == TableState.DROPPED) {
                return;
            }
            Object value = map(mapper, in.key().get(), in.value().get());
            if (isFilter && value == null && !in.value().isNull()) {
                countFiltered(slot);
            }
            if (!isNothingDropped || value != null || state.store().isPresent(slot)) {
                state.update(slot, in, Field.of(value), state.oldValue(slot, null), in.timestampMs());
            }
        }

        /** A cache does not forward the deletion of a row that the table has never had. */
        private void countFiltered(int slot) {
            boolean isForwarded = state.store().isPresent(slot) || !(isNothingDropped || state.isCaching());
            meter.count(isForwarded ? StepReason.FILTERED_AS_DELETION : StepReason.FILTERED);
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
}

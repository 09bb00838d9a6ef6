package io.splashdam.streams.engine.operator.table;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the rows of a table to groups, for an aggregation by group. Each change is forwarded to the old group with
 * the old value, and to the new group with the new value.
 *
 * <pre>
 *   change (old, new) of a row ─► same group:   [ group | old, new ]
 *                                 other group:  [ old group | old, - ]  [ new group | -, new ]
 * </pre>
 */
public final class TableRegroup implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector;
    private final boolean isKeyed;

    private TableRegroup(
            OperatorContext context, BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector, boolean isKeyed) {
        this.isKeyed = isKeyed;
        this.output = context.output();
        this.meter = context.meter();
        this.selector = selector;
    }

    /**
     * Returns a factory for an operator that groups by the result of {@code selector}.
     *
     * @param selector returns the group and the value of a row; a row belongs to no group if either of them is null
     * @param isKeyed true if the groups keep their rows by key, so that a change within a group needs no old value
     */
    public static OperatorFactory of(BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector, boolean isKeyed) {
        return context -> new TableRegroup(context, selector, isKeyed);
    }

    @Override
    public void process(Row in) {
        if (in.oldValue() == null) {
            throw new IllegalStateException(
                    "Expected the replaced value of each change, but the upstream table does not provide it");
        }
        Object key = in.key().get();
        if (key != null && !in.isSuperseded()) {
            Map.Entry<?, ?> now = select(key, in.value().get());
            regroup(in, select(key, in.oldObject()), now);
        }
    }

    private Map.@Nullable Entry<?, ?> select(Object key, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        Map.Entry<?, ?> selected = selector.apply(key, value);
        return selected == null || selected.getKey() == null || selected.getValue() == null ? null : selected;
    }

    private void regroup(Row in, Map.@Nullable Entry<?, ?> old, Map.@Nullable Entry<?, ?> now) {
        if (old != null && now != null && old.getKey().equals(now.getKey())) {
            forward(in, now.getKey(), isKeyed ? null : old.getValue(), now.getValue());
            return;
        }
        if (old == null && now == null && !in.value().isNull()) {
            meter.count(StepReason.NULL_KEY);
        }
        if (old != null) {
            forward(in, old.getKey(), old.getValue(), null);
        }
        if (now != null) {
            forward(in, now.getKey(), null, now.getValue());
        }
    }

    private void forward(Row in, Object group, @Nullable Object old, @Nullable Object now) {
        output.forward(new Row(
                Field.of(group), Field.of(now), Field.of(old), in.timestampMs(), in.headers(), in.origin(), false));
    }
}

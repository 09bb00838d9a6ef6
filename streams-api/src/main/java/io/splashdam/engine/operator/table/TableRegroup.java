package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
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
    private final BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector;
    private final RecordBatch out = new RecordBatch();

    private TableRegroup(Output output, BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector) {
        this.output = output;
        this.selector = selector;
    }

    /**
     * Returns a factory for an operator that groups by the result of {@code selector}.
     *
     * @param selector returns the group and the value of a row; a row belongs to no group if either of them is null
     */
    public static OperatorFactory of(BiFunction<Object, Object, ? extends Map.Entry<?, ?>> selector) {
        return context -> new TableRegroup(context.output(), selector);
    }

    @Override
    public void process(RecordBatch in) {
        Column old = in.oldValues();
        if (old == null) {
            throw new IllegalStateException(
                    "Expected the replaced value of each change, but the upstream table does not provide it");
        }
        clear();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            Object key = in.keys().get(row);
            if (key != null && !in.isSuperseded(row)) {
                regroup(
                        in,
                        row,
                        select(key, old.get(row)),
                        select(key, in.values().get(row)));
            }
            if (out.isFull()) {
                output.forward(out);
                clear();
            }
        }
        output.forward(out);
    }

    private void clear() {
        out.clear();
        out.beginOldValues();
    }

    private Map.@Nullable Entry<?, ?> select(Object key, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        Map.Entry<?, ?> selected = selector.apply(key, value);
        return selected == null || selected.getKey() == null || selected.getValue() == null ? null : selected;
    }

    private void regroup(RecordBatch in, int row, Map.@Nullable Entry<?, ?> old, Map.@Nullable Entry<?, ?> now) {
        if (old != null && now != null && old.getKey().equals(now.getKey())) {
            add(in, row, now.getKey(), old.getValue(), now.getValue());
            return;
        }
        if (old != null) {
            add(in, row, old.getKey(), old.getValue(), null);
        }
        if (now != null) {
            add(in, row, now.getKey(), null, now.getValue());
        }
    }

    private void add(RecordBatch in, int row, Object group, @Nullable Object old, @Nullable Object now) {
        Column oldValues = out.oldValues();
        if (oldValues != null) {
            oldValues.addObject(old);
        }
        out.keys().addObject(group);
        out.values().addObject(now);
        out.endRowLike(in, row);
    }
}

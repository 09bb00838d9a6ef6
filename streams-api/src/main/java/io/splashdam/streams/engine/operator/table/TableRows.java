package io.splashdam.streams.engine.operator.table;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns each value of a table into any number of rows. A change first deletes the rows that only the old value has, and
 * then forwards all rows of the new value. Owned by the task's thread.
 *
 * <pre>
 *   old value [a=1, b=2], new value [a=3]  ─►  b=null, a=3
 * </pre>
 */
public final class TableRows implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final Mapper mapper;

    /** Returns the keys and values of the rows for a key and a value of the table. */
    @FunctionalInterface
    public interface Mapper extends BiFunction<Object, Object, Iterable<? extends Map.Entry<?, ?>>> {}

    private TableRows(OperatorContext context, Mapper mapper) {
        this.output = context.output();
        this.meter = context.meter();
        this.mapper = mapper;
    }

    /** Returns a factory for the operator, whose table must provide the replaced values. */
    public static OperatorFactory of(Mapper mapper) {
        return context -> new TableRows(context, mapper);
    }

    @Override
    public void process(Row in) {
        if (in.oldValue() == null) {
            throw new IllegalStateException(
                    "Expected the replaced value of each change, but the upstream table does not provide it");
        }
        Object key = in.key().get();
        if (key == null || in.isSuperseded()) {
            meter.count(key == null ? StepReason.NULL_KEY : StepReason.MERGED);
            return;
        }
        Map<Object, @Nullable Object> oldRows = rows(key, in.oldObject());
        Map<Object, @Nullable Object> newRows = rows(key, in.value().get());
        if (oldRows.isEmpty() && newRows.isEmpty()) {
            meter.count(StepReason.NO_RESULT);
        }
        for (Object oldKey : oldRows.keySet()) {
            if (!newRows.containsKey(oldKey)) {
                output.forward(in.with(Field.of(oldKey), Field.NULL));
            }
        }
        // Unchanged rows are forwarded too, because the old value can be older than this operator.
        newRows.forEach((rowKey, row) -> output.forward(in.with(Field.of(rowKey), Field.of(row))));
    }

    private Map<Object, @Nullable Object> rows(Object key, @Nullable Object value) {
        Map<Object, @Nullable Object> rows = new LinkedHashMap<>();
        if (value != null) {
            mapper.apply(key, value).forEach(row -> rows.put(row.getKey(), row.getValue()));
        }
        return rows;
    }
}

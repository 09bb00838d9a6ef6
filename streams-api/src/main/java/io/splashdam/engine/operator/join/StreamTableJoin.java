package io.splashdam.engine.operator.join;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.TableView;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Joins each record with the table's value for its key at its timestamp. Each batch requires one lookup. Records
 * without a value are dropped. Records without a key are dropped as well, except in a left join.
 *
 * <p>Owned by the task's thread.
 */
public final class StreamTableJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final TableView.Lookup table;
    private final @Nullable BiFunction<@Nullable Object, Object, @Nullable Object> keyOf;
    private final boolean isLeft;
    private final StreamStreamJoin.Joiner joiner;
    private final Column mapped = new Column(64);
    private final RecordBatch out = new RecordBatch();

    private StreamTableJoin(
            OperatorContext context,
            TableView table,
            @Nullable BiFunction<@Nullable Object, Object, @Nullable Object> keyOf,
            boolean isLeft,
            StreamStreamJoin.Joiner joiner) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.table = table.open(context);
        this.keyOf = keyOf;
        this.isLeft = isLeft;
        this.joiner = joiner;
    }

    /** Returns a factory for a join by the keys of the records. */
    public static OperatorFactory of(TableView table, boolean isLeft, StreamStreamJoin.Joiner joiner) {
        return context -> new StreamTableJoin(context, table, null, isLeft, joiner);
    }

    /**
     * Returns a factory for a join by the keys that {@code keyOf} returns for the records. {@code keyOf} is not called
     * for records without a value.
     */
    public static OperatorFactory ofMappedKeys(
            TableView table,
            BiFunction<@Nullable Object, Object, @Nullable Object> keyOf,
            boolean isLeft,
            StreamStreamJoin.Joiner joiner) {
        return context -> new StreamTableJoin(context, table, keyOf, isLeft, joiner);
    }

    @Override
    public void process(RecordBatch in) {
        Column keys = keyOf == null ? lookupKeys(in) : map(keyOf, in);
        table.findAsOf(keys, in);
        Column found = table.values();
        out.clear();
        out.keys().borrow(in.keys());
        for (int row = 0; row < in.count(); row++) {
            if (in.values().isNull(row) || (keys.isNull(row) && !isLeft)) {
                taskProgress.recordDropped();
                continue;
            }
            if (!isLeft && found.isNull(row)) {
                continue;
            }
            in.currentRow(row);
            Object other = found.get(row);
            if (other == null && !isLeft) {
                // The table's view may map a value to null.
                continue;
            }
            out.keys().addRow(in.keys(), row);
            out.values().addObject(joiner.apply(in.keys().get(row), in.values().get(row), other));
            out.endRowLike(in, row);
        }
        output.forward(out);
    }

    /**
     * Returns the keys to look up. The key of a record without a value is replaced by null, so that the functions of
     * the table's view are not called for it.
     */
    private Column lookupKeys(RecordBatch in) {
        boolean hasAllValues = true;
        for (int row = 0; row < in.count() && hasAllValues; row++) {
            hasAllValues = !in.values().isNull(row);
        }
        if (hasAllValues) {
            return in.keys();
        }
        mapped.clear();
        mapped.borrow(in.keys());
        for (int row = 0; row < in.count(); row++) {
            if (in.values().isNull(row)) {
                mapped.addNull();
            } else {
                mapped.addRow(in.keys(), row);
            }
        }
        return mapped;
    }

    private Column map(BiFunction<@Nullable Object, Object, @Nullable Object> by, RecordBatch in) {
        mapped.clear();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            Object value = in.values().get(row);
            mapped.addObject(value == null ? null : by.apply(in.keys().get(row), value));
        }
        return mapped;
    }
}

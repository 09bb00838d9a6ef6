package io.splashdam.engine.operator.join;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.TableRequirements;
import io.splashdam.engine.operator.table.TableView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements one side of a table-table join. Each change of this side is joined with the current value of the other
 * side.
 *
 * <p>Owned by the task's thread.
 */
public final class TableTableJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final TableView.Lookup other;
    private final Join join;
    private final boolean isLeft;
    private final boolean isOldValueSent;
    private final RecordBatch out = new RecordBatch();

    /**
     * Specifies the keys of the joined table: those that exist in both tables, in the left table, or in either table.
     */
    public enum Kind {
        INNER,
        LEFT,
        OUTER
    }

    /** Joins a left and a right value. The result is null if the joined table does not contain the key. */
    public record Join(Kind kind, StreamStreamJoin.Joiner joiner) {
        @Nullable
        Object of(@Nullable Object key, @Nullable Object left, @Nullable Object right) {
            boolean isThere = switch (kind) {
                case INNER -> left != null && right != null;
                case LEFT -> left != null;
                case OUTER -> left != null || right != null;
            };
            return isThere ? joiner.apply(key, left, right) : null;
        }
    }

    private TableTableJoin(
            OperatorContext context, TableView other, Join join, boolean isLeft, boolean isOldValueSent) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.other = other.open(context);
        this.join = join;
        this.isLeft = isLeft;
        this.isOldValueSent = isOldValueSent;
    }

    /**
     * Returns a factory for one side of the join.
     *
     * @param isLeft true for the table on which the join was called
     */
    public static OperatorFactory of(TableView other, Join join, boolean isLeft, TableRequirements requirements) {
        return context -> new TableTableJoin(context, other, join, isLeft, requirements.isOldValueRequired());
    }

    @Override
    public void process(RecordBatch in) {
        other.advance(in);
        other.find(in.keys(), in.count());
        out.clear();
        out.keys().borrow(in.keys());
        Column outOld = isOldValueSent ? out.beginOldValues() : null;
        for (int row = 0; row < in.count(); row++) {
            if (in.keys().isNull(row) || in.isSuperseded(row)) {
                taskProgress.recordDropped();
            } else {
                in.currentRow(row);
                join(in, row, outOld);
            }
        }
        output.forward(out);
    }

    private void join(RecordBatch in, int row, @Nullable Column outOld) {
        Object key = in.keys().get(row);
        Object otherValue = other.values().get(row);
        Object value = in.values().get(row);
        Column old = in.oldValues();
        Object oldValue = old == null ? null : old.get(row);
        if (otherValue == null && (!isKept() || (value == null && oldValue == null))) {
            return;
        }
        out.keys().addRow(in.keys(), row);
        out.values().addObject(joined(key, value, otherValue));
        if (outOld != null) {
            outOld.addObject(joined(key, oldValue, otherValue));
        }
        long timestampMs = in.timestampMs(row);
        out.endRow(otherValue == null ? timestampMs : Math.max(timestampMs, other.timestampMs(row)), in.origin(row));
        out.setLastHeaders(in.headers(row));
    }

    /** Returns true if keys of this side are in the joined table even if the other side does not have them. */
    private boolean isKept() {
        return join.kind() == Kind.OUTER || (join.kind() == Kind.LEFT && isLeft);
    }

    private @Nullable Object joined(@Nullable Object key, @Nullable Object value, @Nullable Object otherValue) {
        return isLeft ? join.of(key, value, otherValue) : join.of(key, otherValue, value);
    }

    /** Returns a view of a joined table that is not kept in a store. Each lookup reads both tables. */
    public static TableView view(TableView left, TableView right, Join join) {
        return new TableView() {
            @Override
            public List<String> stores() {
                Set<String> both = new LinkedHashSet<>(left.stores());
                both.addAll(right.stores());
                return List.copyOf(both);
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new JoinedLookup(left.open(context), right.open(context), join);
            }
        };
    }

    private static final class JoinedLookup implements TableView.Lookup {
        private final TableView.Lookup left;
        private final TableView.Lookup right;
        private final Join join;
        private final Column values = new Column(64);
        private long[] timestampsMs = new long[64];

        JoinedLookup(TableView.Lookup left, TableView.Lookup right, Join join) {
            this.left = left;
            this.right = right;
            this.join = join;
        }

        @Override
        public void find(Column keys, int count) {
            find(keys, count, lookup -> lookup.find(keys, count));
        }

        @Override
        public void findUnexpired(Column keys, RecordBatch times) {
            find(keys, times.count(), lookup -> lookup.findUnexpired(keys, times));
        }

        @Override
        public void advance(RecordBatch times) {
            left.advance(times);
            right.advance(times);
        }

        /** Copies the values of the left side before it queries the right side, because both may use the same store. */
        private void find(Column keys, int count, Consumer<TableView.Lookup> how) {
            values.clear();
            if (timestampsMs.length < count) {
                timestampsMs = new long[count];
            }
            Object[] lefts = new Object[count];
            how.accept(left);
            for (int row = 0; row < count; row++) {
                lefts[row] = left.values().get(row);
                timestampsMs[row] = lefts[row] == null ? Long.MIN_VALUE : left.timestampMs(row);
            }
            how.accept(right);
            for (int row = 0; row < count; row++) {
                Object other = right.values().get(row);
                if (other != null) {
                    timestampsMs[row] = Math.max(timestampsMs[row], right.timestampMs(row));
                }
                values.addObject(join.of(keys.get(row), lefts[row], other));
            }
        }

        @Override
        public Column values() {
            return values;
        }

        @Override
        public long timestampMs(int row) {
            return timestampsMs[row];
        }
    }
}

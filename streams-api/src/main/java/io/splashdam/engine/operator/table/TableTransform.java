package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Transforms the values of a table, including its deletions, with an object that each task has for itself. Owned by the
 * task's thread.
 */
public final class TableTransform implements Operator {
    private final Output output;
    private final ValueTransform transform;
    private final boolean isOldValueSent;
    private final RecordBatch out = new RecordBatch();

    private TableTransform(Output output, ValueTransform transform, boolean isOldValueSent) {
        this.output = output;
        this.transform = transform;
        this.isOldValueSent = isOldValueSent;
    }

    /**
     * Returns a factory for an operator that does not keep its table in a store. It computes a replaced value by
     * transforming the replaced value of the upstream table again.
     */
    public static OperatorFactory of(
            Function<OperatorContext, ValueTransform> transformFactory, TableRequirements requirements) {
        return withProgress(context -> new TableTransform(
                context.output(), transformFactory.apply(context), requirements.isOldValueRequired()));
    }

    /** Returns a factory like {@link #of}, but keeps the transformed table in a store of its own. */
    public static OperatorFactory stored(
            AggregateStore store,
            Function<OperatorContext, ValueTransform> transformFactory,
            TableRequirements requirements) {
        return withProgress(context -> new MaterializedTransform(
                new TableState(context, store, requirements), transformFactory.apply(context)));
    }

    private static OperatorFactory withProgress(OperatorFactory plain) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return plain.create(context);
            }

            @Override
            public boolean needsExactStreamTime() {
                return true;
            }
        };
    }

    @Override
    public void process(RecordBatch in) {
        Column old = in.oldValues();
        out.clear();
        out.keys().borrow(in.keys());
        Column outOld = isOldValueSent ? out.beginOldValues() : null;
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            transform.begin(in, row);
            Object key = in.keys().get(row);
            out.keys().addRow(in.keys(), row);
            out.values().addObject(transform.apply(key, in.values().get(row)));
            if (outOld != null) {
                outOld.addObject(transform.apply(key, old == null ? null : old.get(row)));
            }
            out.endRowLike(in, row);
        }
        output.forward(out);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return transform.onWatermark(watermarkMs);
    }

    @Override
    public void flush() {
        transform.flush();
    }

    @Override
    public void close() {
        transform.close();
    }

    /** Transforms the values of a table and keeps the result in a store. */
    private record MaterializedTransform(TableState state, ValueTransform transform) implements Operator {
        @Override
        public void process(RecordBatch in) {
            int[] slots = state.slots(in, false);
            for (int row = 0; row < in.count(); row++) {
                if (slots[row] >= 0) {
                    in.currentRow(row);
                    state.expireIfDue(slots[row], in, row);
                    transform.begin(in, row);
                    Object value =
                            transform.apply(in.keys().get(row), in.values().get(row));
                    state.copyOldValue(slots[row]);
                    state.put(slots[row], value, in.timestampMs(row));
                    state.changed(slots[row], in, row, in.timestampMs(row));
                }
            }
            state.forward();
        }

        @Override
        public boolean onWatermark(long watermarkMs) {
            return state.onWatermark(watermarkMs) | transform.onWatermark(watermarkMs);
        }

        @Override
        public void flush() {
            transform.flush();
            state.flush();
        }

        @Override
        public void close() {
            transform.close();
        }
    }

    /** Reads a transformed table that is not kept in a store. Each lookup uses a transform of its own. */
    static final class Lookup implements TableView.Lookup {
        private final TableView.Lookup upstream;
        private final ValueTransform transform;
        private final Column values = new Column(64);

        Lookup(TableView.Lookup upstream, ValueTransform transform) {
            this.upstream = upstream;
            this.transform = transform;
        }

        @Override
        public void find(Column keys, int count) {
            upstream.find(keys, count);
            transform(keys, count);
        }

        @Override
        public void findUnexpired(Column keys, RecordBatch times) {
            upstream.findUnexpired(keys, times);
            transform(keys, times.count());
        }

        @Override
        public void findAsOf(Column keys, RecordBatch times) {
            upstream.findAsOf(keys, times);
            transform(keys, times.count());
        }

        @Override
        public void advance(RecordBatch times) {
            upstream.advance(times);
        }

        private void transform(Column keys, int count) {
            values.clear();
            for (int row = 0; row < count; row++) {
                Object key = keys.get(row);
                values.addObject(
                        key == null
                                ? null
                                : transform.apply(key, upstream.values().get(row)));
            }
        }

        @Override
        public Column values() {
            return values;
        }

        @Override
        public long timestampMs(int row) {
            return upstream.values().isNull(row) ? TaskProgress.NONE : upstream.timestampMs(row);
        }
    }

    /**
     * Returns a view of a table whose values are transformed from those of {@code above}.
     *
     * @param stores the stores that the transform uses
     */
    public static TableView view(
            TableView above, Function<OperatorContext, ValueTransform> transformFactory, List<String> stores) {
        return new TableView() {
            @Override
            public List<String> stores() {
                List<String> all = new ArrayList<>(above.stores());
                all.addAll(stores);
                return all;
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new TableTransform.Lookup(above.open(context), transformFactory.apply(context));
            }
        };
    }
}

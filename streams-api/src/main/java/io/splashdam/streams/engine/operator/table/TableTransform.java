package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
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
        return context -> new TableTransform(
                context.output(), transformFactory.apply(context), requirements.isOldValueRequired());
    }

    /** Returns a factory like {@link #of}, but keeps the transformed table in a store of its own. */
    public static OperatorFactory stored(
            AggregateStore store,
            Function<OperatorContext, ValueTransform> transformFactory,
            TableRequirements requirements) {
        return context -> new MaterializedTransform(
                new TableState(context, store, requirements), transformFactory.apply(context));
    }

    @Override
    public void process(Row in) {
        transform.begin(in);
        Object key = in.key().get();
        Field value = Field.of(transform.apply(key, in.value().get()));
        output.forward(in.withChange(value, isOldValueSent ? Field.of(transform.apply(key, in.oldObject())) : null));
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
        public void process(Row in) {
            int slot = state.slot(in, false);
            if (slot != TableState.DROPPED) {
                transform.begin(in);
                Object value = transform.apply(in.key().get(), in.value().get());
                state.update(slot, in, Field.of(value), state.oldValue(slot, null), in.timestampMs());
            }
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
    private record TransformedLookup(TableView.Lookup upstream, ValueTransform transform) implements TableView.Lookup {
        @Override
        public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
            TableView.Found found = upstream.find(key, version, timestampMs);
            return found.withValue(transform.apply(key.get(), found.value().get()));
        }

        @Override
        public boolean hasExpired(Field key) {
            return upstream.hasExpired(key);
        }

        @Override
        public void advance(long timestampMs) {
            upstream.advance(timestampMs);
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
                return new TransformedLookup(above.open(context), transformFactory.apply(context));
            }
        };
    }
}

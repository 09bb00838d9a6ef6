package io.splashdam.engine.operator;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Maps each record to any number of records with the same key. The bytes of the key are shared, not copied. */
public final class FlatMapValues implements StatelessOperator {
    private final Output output;
    private final BiFunction<@Nullable Object, @Nullable Object, ? extends Iterable<? extends @Nullable Object>> mapper;
    private final boolean needsKeys;
    private final RecordBatch out = new RecordBatch();

    private FlatMapValues(
            Output output,
            BiFunction<@Nullable Object, @Nullable Object, ? extends Iterable<? extends @Nullable Object>> mapper,
            boolean needsKeys) {
        this.output = output;
        this.mapper = mapper;
        this.needsKeys = needsKeys;
    }

    /**
     * Returns a factory for an operator that calls {@code mapper} with the key and value of each record. The mapper
     * returns values.
     *
     * @param needsKeys false if the mapper does not use the key; it then gets null, and keys are not deserialized
     */
    public static OperatorFactory of(
            BiFunction<@Nullable Object, @Nullable Object, ? extends Iterable<? extends @Nullable Object>> mapper,
            boolean needsKeys) {
        return context -> new FlatMapValues(context.output(), mapper, needsKeys);
    }

    @Override
    public void process(RecordBatch in) {
        begin(in);
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            Object key = needsKeys ? in.keys().get(row) : null;
            for (Object value : mapper.apply(key, in.values().get(row))) {
                out.keys().addRow(in.keys(), row);
                out.values().addObject(value);
                out.endRowLike(in, row);
                if (out.isFull()) {
                    output.forward(out);
                    begin(in);
                }
            }
        }
        output.forward(out);
    }

    @Override
    public void afterFailure() {
        output.forward(out);
        out.clear();
    }

    private void begin(RecordBatch in) {
        out.clear();
        out.keys().borrow(in.keys());
    }
}

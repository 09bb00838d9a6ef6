package io.splashdam.engine.operator;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Replaces the key of each record. Values, timestamps and headers are shared with the input batch. */
public final class SelectKey implements StatelessOperator {
    private final Output output;
    private final BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector;
    private final RecordBatch out = new RecordBatch();

    private SelectKey(Output output, BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector) {
        this.output = output;
        this.selector = selector;
    }

    /**
     * Returns a factory for an operator that calls {@code selector} with the key and value of each record. The selector
     * returns the new key.
     */
    public static OperatorFactory of(BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector) {
        return context -> new SelectKey(context.output(), selector);
    }

    @Override
    public void process(RecordBatch in) {
        out.shareAllButKeys(in);
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            out.keys().addObject(selector.apply(in.keys().get(row), in.values().get(row)));
        }
        output.forward(out);
    }
}

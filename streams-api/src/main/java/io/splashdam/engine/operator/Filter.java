package io.splashdam.engine.operator;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Forwards the records that match a predicate. */
public final class Filter implements StatelessOperator {
    private final Output output;
    private final BiPredicate<@Nullable Object, @Nullable Object> predicate;
    private final boolean kept;
    private final RecordBatch out = new RecordBatch();

    private Filter(Output output, BiPredicate<@Nullable Object, @Nullable Object> predicate, boolean kept) {
        this.output = output;
        this.predicate = predicate;
        this.kept = kept;
    }

    /**
     * Returns a factory for an operator that filters by {@code predicate}, which gets key and value.
     *
     * @param kept true to forward the records that match, false to forward all others
     */
    public static OperatorFactory of(BiPredicate<@Nullable Object, @Nullable Object> predicate, boolean kept) {
        return context -> new Filter(context.output(), predicate, kept);
    }

    @Override
    public void process(RecordBatch in) {
        out.clear();
        out.keys().borrow(in.keys());
        out.values().borrow(in.values());
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (predicate.test(in.keys().get(row), in.values().get(row)) == kept) {
                out.keys().addRow(in.keys(), row);
                out.values().addRow(in.values(), row);
                out.endRowLike(in, row);
            }
        }
        output.forward(out);
    }
}

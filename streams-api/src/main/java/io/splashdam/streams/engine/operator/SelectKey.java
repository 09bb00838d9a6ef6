package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Replaces the key of each record.  */
public final class SelectKey implements StatelessOperator {
    private final Output output;
    private final BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector;

    private SelectKey(Output output, BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector) {
        this.output = output;
        this.selector = selector;
    }

    /**
     * Returns a factory for an operator that calls {@code selector} with the key and value of each record. The selector
     * returns the new key.
     */
    public static OperatorFactory of(BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> selector) {
        OperatorFactory plain = context -> new SelectKey(context.output(), selector);
        return plain.as(OperatorKind.SELECT_KEY);
    }

    @Override
    public void process(Row in) {
        output.forward(
                in.with(Field.of(selector.apply(in.key().get(), in.value().get())), in.value()));
    }
}

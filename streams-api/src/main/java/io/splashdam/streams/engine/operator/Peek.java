package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Calls the user's function for each record, then forwards the record. */
public final class Peek implements StatelessOperator {
    private final Output output;
    private final BiConsumer<@Nullable Object, @Nullable Object> action;

    private Peek(Output output, BiConsumer<@Nullable Object, @Nullable Object> action) {
        this.output = output;
        this.action = action;
    }

    /** Returns a factory for an operator that calls {@code action} with the key and value of each record. */
    public static OperatorFactory of(BiConsumer<@Nullable Object, @Nullable Object> action) {
        OperatorFactory plain = context -> new Peek(context.output(), action);
        return plain.as(OperatorKind.PASS);
    }

    @Override
    public void process(Row in) {
        action.accept(in.key().get(), in.value().get());
        output.forward(in);
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }
}

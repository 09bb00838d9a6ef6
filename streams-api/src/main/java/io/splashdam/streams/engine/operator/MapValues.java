package io.splashdam.streams.engine.operator;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Replaces the value of each record.  */
public final class MapValues implements StatelessOperator {
    private final Output output;
    private final BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> mapper;
    private final boolean needsKeys;

    private MapValues(
            Output output, BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> mapper, boolean needsKeys) {
        this.output = output;
        this.mapper = mapper;
        this.needsKeys = needsKeys;
    }

    /**
     * Returns a factory for an operator that calls {@code mapper} with the key and value of each record. The mapper
     * returns the new value.
     *
     * @param needsKeys false if the mapper does not use the key; it then gets null, and keys are not deserialized
     */
    public static OperatorFactory of(
            BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> mapper, boolean needsKeys) {
        return context -> new MapValues(context.output(), mapper, needsKeys);
    }

    @Override
    public void process(Row in) {
        output.forward(in.withValue(
                mapper.apply(needsKeys ? in.key().get() : null, in.value().get())));
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }
}

package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Maps each record to any number of records. */
public final class FlatMap implements StatelessOperator {
    private final Output output;
    private final BiFunction<
                    @Nullable Object,
                    @Nullable Object,
                    ? extends Iterable<? extends Map.Entry<? extends @Nullable Object, ? extends @Nullable Object>>>
            mapper;

    private FlatMap(
            Output output,
            BiFunction<
                            @Nullable Object,
                            @Nullable Object,
                            ? extends
                                    Iterable<
                                            ? extends
                                                    Map.Entry<? extends @Nullable Object, ? extends @Nullable Object>>>
                    mapper) {
        this.output = output;
        this.mapper = mapper;
    }

    /**
     * Returns a factory for an operator that calls {@code mapper} with the key and value of each record. The mapper
     * returns keys and values.
     */
    public static OperatorFactory of(
            BiFunction<
                            @Nullable Object,
                            @Nullable Object,
                            ? extends
                                    Iterable<
                                            ? extends
                                                    Map.Entry<? extends @Nullable Object, ? extends @Nullable Object>>>
                    mapper) {
        OperatorFactory plain = context -> new FlatMap(context.output(), mapper);
        return plain.as(OperatorKind.FLAT_MAP);
    }

    @Override
    public void process(Row in) {
        for (Map.Entry<? extends @Nullable Object, ? extends @Nullable Object> mapped :
                mapper.apply(in.key().get(), in.value().get())) {
            output.forward(in.with(Field.of(mapped.getKey()), Field.of(mapped.getValue())));
        }
    }
}

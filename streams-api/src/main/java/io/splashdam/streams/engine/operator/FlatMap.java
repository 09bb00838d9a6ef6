package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Maps each record to any number of records. */
public final class FlatMap implements StatelessOperator {
    private final Output output;
    private final OperatorMeter meter;
    private final BiFunction<
                    @Nullable Object,
                    @Nullable Object,
                    ? extends Iterable<? extends Map.Entry<? extends @Nullable Object, ? extends @Nullable Object>>>
            mapper;

    private FlatMap(
            OperatorContext context,
            BiFunction<
                            @Nullable Object,
                            @Nullable Object,
                            ? extends
                                    Iterable<
                                            ? extends
                                                    Map.Entry<? extends @Nullable Object, ? extends @Nullable Object>>>
                    mapper) {
        this.output = context.output();
        this.meter = context.meter();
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
        OperatorFactory plain = context -> new FlatMap(context, mapper);
        return plain.as(OperatorKind.FLAT_MAP);
    }

    @Override
    public void process(Row in) {
        boolean hasResult = false;
        for (Map.Entry<? extends @Nullable Object, ? extends @Nullable Object> mapped :
                mapper.apply(in.key().get(), in.value().get())) {
            output.forward(in.with(Field.of(mapped.getKey()), Field.of(mapped.getValue())));
            hasResult = true;
        }
        if (!hasResult) {
            meter.count(StepReason.NO_RESULT);
        }
    }
}

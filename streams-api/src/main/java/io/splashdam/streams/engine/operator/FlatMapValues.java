package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Maps each record to any number of records with the same key.  */
public final class FlatMapValues implements StatelessOperator {
    private final Output output;
    private final OperatorMeter meter;
    private final BiFunction<@Nullable Object, @Nullable Object, ? extends Iterable<? extends @Nullable Object>> mapper;
    private final boolean needsKeys;

    private FlatMapValues(
            OperatorContext context,
            BiFunction<@Nullable Object, @Nullable Object, ? extends Iterable<? extends @Nullable Object>> mapper,
            boolean needsKeys) {
        this.output = context.output();
        this.meter = context.meter();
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
        OperatorFactory plain = context -> new FlatMapValues(context, mapper, needsKeys);
        return plain.as(OperatorKind.FLAT_MAP_VALUES);
    }

    @Override
    public void process(Row in) {
        boolean hasResult = false;
        for (Object value :
                mapper.apply(needsKeys ? in.key().get() : null, in.value().get())) {
            output.forward(in.withValue(value));
            hasResult = true;
        }
        if (!hasResult) {
            meter.count(StepReason.NO_RESULT);
        }
    }
}

package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Forwards the records that match a predicate. */
public final class Filter implements StatelessOperator {
    private final Output output;
    private final OperatorMeter meter;
    private final BiPredicate<@Nullable Object, @Nullable Object> predicate;
    private final boolean kept;

    /** The records that were forwarded since the last {@link #readAhead}, minus those that were dropped. */
    private long forwardedSurplus;

    private Filter(OperatorContext context, BiPredicate<@Nullable Object, @Nullable Object> predicate, boolean kept) {
        this.output = context.output();
        this.meter = context.meter();
        this.predicate = predicate;
        this.kept = kept;
    }

    /**
     * Returns a factory for an operator that filters by {@code predicate}, which gets key and value.
     *
     * @param kept true to forward the records that match, false to forward all others
     */
    public static OperatorFactory of(BiPredicate<@Nullable Object, @Nullable Object> predicate, boolean kept) {
        OperatorFactory plain = context -> new Filter(context, predicate, kept);
        return plain.as(OperatorKind.FILTER);
    }

    @Override
    public void process(Row in) {
        if (predicate.test(in.key().get(), in.value().get()) == kept) {
            forwardedSurplus++;
            output.forward(in);
        } else {
            forwardedSurplus--;
            meter.count(StepReason.FILTERED);
        }
    }

    /** Passes the keys on unless most records are dropped, whose entries would be loaded in vain. */
    @Override
    public void readAhead(NextKeys keys) {
        if (forwardedSurplus > 0) {
            output.readAhead(keys);
        }
        forwardedSurplus = 0;
    }
}

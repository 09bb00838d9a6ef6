package io.splashdam.streams.engine.delay;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Forwards each record when the wall clock reaches its due time. Owned by the task's thread. */
public final class Delay implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final HeldRecords held;
    private final DueTimeExtractor due;

    /** Computes when a record is due. */
    @FunctionalInterface
    public interface DueTimeExtractor {
        /** Returns the due time of a row, in milliseconds since the epoch. */
        long ms(Row in);
    }

    private Delay(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            DueTimeExtractor due) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.held = new HeldRecords(context, store, keySerde, valueSerde, output::forward);
        this.due = due;
    }

    /** Returns a factory for the operator. A null serde stands for the application's default. */
    public static OperatorFactory of(
            String store, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, DueTimeExtractor due) {
        return context -> new Delay(context, store, keySerde, valueSerde, due);
    }

    @Override
    public void process(Row in) {
        long nowMs = taskProgress.wallClockMs();
        long dueMs = due.ms(in);
        if (dueMs <= nowMs && held.isNoneDue(nowMs)) {
            output.forward(in);
        } else {
            held.hold(dueMs, in);
        }
    }
}

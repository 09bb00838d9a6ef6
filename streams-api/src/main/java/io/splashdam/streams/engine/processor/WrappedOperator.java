package io.splashdam.streams.engine.processor;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.processor.api.Record;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator of the DSL inside the processor of a {@link ProcessorWrapper}.
 *
 * <pre>
 *   row ─► wrapper's processor ─► OperatorAsProcessor ─► operator ─► its output, intercepted ─┐
 *   children ◄─ the output, intercepted again ◄─ wrapper's context ◄─ OperatorAsProcessor ◄───┘
 * </pre>
 *
 * <p>Owned by the task's thread. The wrapper's records have no replaced values, so these are kept here meanwhile.
 */
final class WrappedOperator implements Operator, Output.Interceptor {
    private final Output output;
    private final Operator operator;
    private final Operator wrapper;

    /** The record that the wrapper is processing, and the one that the operator is forwarding through the wrapper. */
    private @Nullable Row entering;

    private @Nullable Row leaving;

    /** Passes a record to the context that the wrapper has provided. Null if it does not use the operator. */
    private @Nullable BiConsumer<Record<Object, Object>, @Nullable String> forwarder;

    /** True if a forwarded record comes from the operator, and false if it comes from the wrapper. */
    private boolean isInOperator;

    WrappedOperator(OperatorContext context, Operator operator, OperatorFactory wrapper) {
        this.output = context.output();
        this.operator = operator;
        output.setInterceptor(this);
        context.clock().observeEachWatermark();
        this.wrapper = OperatorAsProcessor.initializing(this, () -> wrapper.create(context));
    }

    void setForwarder(BiConsumer<Record<Object, Object>, @Nullable String> chosen) {
        forwarder = chosen;
    }

    @Override
    public void process(Row in) {
        entering = in;
        try {
            wrapper.process(in);
        } finally {
            entering = null;
        }
    }

    /** Processes a record that the wrapper has passed on. */
    void process(Record<?, ?> record) {
        Row row = asChange(record, entering);
        callOperator(() -> operator.process(row));
    }

    @Override
    public void intercept(Row row, int child) {
        BiConsumer<Record<Object, Object>, @Nullable String> toWrapper = forwarder;
        if (!isInOperator || toWrapper == null) {
            output.deliver(leaving == null ? row : asChange(ProcessorOperator.record(row), leaving), child);
            return;
        }
        isInOperator = false;
        leaving = row;
        try {
            toWrapper.accept(
                    ProcessorOperator.record(row),
                    child == Output.ALL_CHILDREN ? null : output.children().get(child));
        } finally {
            leaving = null;
            isInOperator = true;
        }
    }

    /** Returns a record as a row, with what the record lacks of {@code original}, if there is one. */
    private static Row asChange(Record<?, ?> record, @Nullable Row original) {
        return new Row(
                Field.of(record.key()),
                Field.of(record.value()),
                original == null ? null : original.oldValue(),
                record.timestamp(),
                List.of(record.headers().toArray()),
                original == null ? null : original.origin(),
                original != null && original.isSuperseded());
    }

    @Override
    public void callOperator(Runnable call) {
        ask(() -> {
            call.run();
            return false;
        });
    }

    private boolean ask(BooleanSupplier call) {
        boolean wasInOperator = isInOperator;
        isInOperator = true;
        try {
            return call.getAsBoolean();
        } finally {
            isInOperator = wasInOperator;
        }
    }

    @Override
    public void flush() {
        callOperator(operator::flush);
        wrapper.flush();
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return ask(() -> operator.onWatermark(watermarkMs)) | wrapper.onWatermark(watermarkMs);
    }

    @Override
    public boolean catchUp(long timeMs) {
        return ask(() -> operator.catchUp(timeMs));
    }

    @Override
    public void countWaiting(WaitingCount count) {
        operator.countWaiting(count);
    }

    @Override
    public long nextClosingMs() {
        return operator.nextClosingMs();
    }

    @Override
    public @Nullable ReplayTarget replayTarget() {
        return operator.replayTarget();
    }

    @Override
    public boolean endInput() {
        return ask(operator::endInput);
    }

    @Override
    public void close() {
        try {
            wrapper.close();
        } finally {
            operator.close();
        }
    }
}

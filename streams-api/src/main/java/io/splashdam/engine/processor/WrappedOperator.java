package io.splashdam.engine.processor;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.streams.processor.api.Record;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator of the DSL inside the processor of a {@link ProcessorWrapper}, one record at a time.
 *
 * <pre>
 *   row ─► wrapper's processor ─► OperatorAsProcessor ─► operator ─► its output, intercepted ─┐
 *   children ◄─ the output, intercepted again ◄─ wrapper's context ◄─ OperatorAsProcessor ◄───┘
 * </pre>
 *
 * <p>Owned by the task's thread. The wrapper's records have no replaced values, so these are kept here meanwhile.
 */
final class WrappedOperator implements Operator {
    private final Output output;
    private final Operator operator;
    private final Operator wrapper;
    private final RecordBatch entering = new RecordBatch();
    private final RecordBatch leaving = new RecordBatch();

    /** Passes a record to the context that the wrapper has provided. Null if it does not use the operator. */
    private @Nullable BiConsumer<Record<Object, Object>, @Nullable String> forwarder;

    /** True if a forwarded batch comes from the operator, and false if it comes from the wrapper. */
    private boolean isInOperator;

    WrappedOperator(OperatorContext context, Operator operator, OperatorFactory wrapper) {
        this.output = context.output();
        this.operator = operator;
        output.setInterceptor(this::intercept);
        this.wrapper = OperatorAsProcessor.initializing(this, () -> wrapper.create(context));
    }

    void setForwarder(BiConsumer<Record<Object, Object>, @Nullable String> chosen) {
        forwarder = chosen;
    }

    @Override
    public void process(RecordBatch in) {
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            entering.viewRow(in, row);
            try {
                wrapper.process(entering);
            } finally {
                entering.clear();
            }
        }
    }

    /** Processes a record that the wrapper has passed on. */
    void process(Record<?, ?> record) {
        RecordBatch batch = asChange(record, entering);
        run(() -> operator.process(batch));
    }

    private void intercept(RecordBatch batch, int child) {
        BiConsumer<Record<Object, Object>, @Nullable String> toWrapper = forwarder;
        if (!isInOperator || toWrapper == null) {
            output.deliver(leaving.count() == 0 ? batch : asChange(ProcessorOperator.record(batch, 0), leaving), child);
            return;
        }
        isInOperator = false;
        try {
            for (int row = 0; row < batch.count(); row++) {
                leaving.viewRow(batch, row);
                toWrapper.accept(
                        ProcessorOperator.record(batch, row),
                        child == Output.ALL_CHILDREN ? null : output.children().get(child));
            }
        } finally {
            leaving.clear();
            isInOperator = true;
        }
    }

    /** Returns a record as a batch, with what the record lacks of the row in {@code original}, if there is one. */
    private static RecordBatch asChange(Record<?, ?> record, RecordBatch original) {
        RecordBatch batch = new RecordBatch();
        batch.keys().addObject(record.key());
        batch.values().addObject(record.value());
        batch.endRow(record.timestamp(), original.count() == 0 ? OperatorFailure.NO_ORIGIN : original.origin(0));
        batch.setLastHeaders(List.of(record.headers().toArray()));
        Column old = original.oldValues();
        if (old != null) {
            batch.beginOldValues().addObject(old.get(0));
        }
        if (original.isSuperseded(0)) {
            batch.markLastSuperseded();
        }
        return batch;
    }

    private void run(Runnable call) {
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
    public void afterFailure() {
        run(operator::afterFailure);
    }

    @Override
    public void flush() {
        run(operator::flush);
        wrapper.flush();
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return ask(() -> operator.onWatermark(watermarkMs)) | wrapper.onWatermark(watermarkMs);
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

package io.splashdam.streams.engine.processor;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.processor.api.FixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.processor.api.InternalFixedKeyRecordFactory;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Presents an operator of the DSL to a {@link ProcessorWrapper} as a processor. Owned by the task's thread. */
final class OperatorAsProcessor
        implements Processor<Object, Object, Object, Object>, FixedKeyProcessor<Object, Object, Object> {
    /** The wrapper may replace the context, so the operator cannot be found through it. */
    private static final ScopedValue<WrappedOperator> INITIALIZING = ScopedValue.newInstance();

    private @Nullable WrappedOperator operator;

    /** Creates the wrapper's processor. The instances of this class that it initializes belong to the operator. */
    static Operator initializing(WrappedOperator operator, Supplier<Operator> wrapper) {
        return ScopedValue.where(INITIALIZING, operator).call(wrapper::get);
    }

    @Override
    public void init(ProcessorContext<Object, Object> context) {
        operator = INITIALIZING.orElseThrow(OperatorAsProcessor::notInitialized);
        operator().setForwarder((record, child) -> {
            if (child == null) {
                context.forward(record);
            } else {
                context.forward(record, child);
            }
        });
    }

    @Override
    public void init(FixedKeyProcessorContext<Object, Object> context) {
        operator = INITIALIZING.orElseThrow(OperatorAsProcessor::notInitialized);
        // Operators with fixed keys never choose a child.
        operator().setForwarder((record, child) -> context.forward(InternalFixedKeyRecordFactory.create(record)));
    }

    @Override
    public void process(Record<Object, Object> record) {
        operator().process(record);
    }

    @Override
    public void process(FixedKeyRecord<Object, Object> record) {
        process(new Record<>(record.key(), record.value(), record.timestamp(), record.headers()));
    }

    private WrappedOperator operator() {
        if (operator == null) {
            throw notInitialized();
        }
        return operator;
    }

    private static IllegalStateException notInitialized() {
        return new IllegalStateException(
                "A ProcessorWrapper must call init() of a wrapped operator in the init() of its own processor");
    }

    /** Does nothing, because the task closes the operator. */
    @Override
    public void close() {}
}

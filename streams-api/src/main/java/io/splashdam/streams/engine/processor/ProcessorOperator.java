package io.splashdam.streams.engine.processor;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.processor.api.FixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.InternalFixedKeyRecordFactory;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.Record;
import java.util.List;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** A user's processor as an operator. Owned by the task's thread. */
public final class ProcessorOperator implements Operator {
    private final OperatorProcessorContext context;
    private final Processor<Object, Object, Object, Object> processor;

    private ProcessorOperator(OperatorContext context, Processor<Object, Object, Object, Object> processor) {
        this.context = new OperatorProcessorContext(context);
        this.processor = processor;
        processor.init(this.context);
    }

    @SuppressWarnings("unchecked") // as the user's topology says; a wrong one fails with the operator's name
    public static OperatorFactory.Custom of(ProcessorSupplier<?, ?, ?, ?> supplier) {
        return context -> new ProcessorOperator(context, (Processor<Object, Object, Object, Object>) supplier.get());
    }

    @SuppressWarnings("unchecked")
    public static OperatorFactory.Custom of(FixedKeyProcessorSupplier<?, ?, ?> supplier) {
        return context -> {
            FixedKeyProcessor<Object, Object, Object> fixed =
                    (FixedKeyProcessor<Object, Object, Object>) supplier.get();
            return new ProcessorOperator(context, new FixedKeyAdapter(fixed));
        };
    }

    @Override
    public void process(Row in) {
        Record<Object, Object> record = record(in);
        context.begin(in);
        context.setHeaders(record.headers());
        try {
            processor.process(record);
        } finally {
            context.end();
        }
        // As in Kafka Streams, the siblings of a processor see its changes of the headers.
        in.setHeaders(List.of(record.headers().toArray()));
    }

    static Record<Object, Object> record(Row in) {
        return new Record<>(in.key().get(), in.value().get(), in.timestampMs(), new RecordHeaders(in.headers()));
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return context.watermark(watermarkMs);
    }

    @Override
    public void flush() {
        context.flush();
    }

    @Override
    public void close() {
        processor.close();
    }

    /** Shows a processor of fixed keys as one of any. */
    private record FixedKeyAdapter(FixedKeyProcessor<Object, Object, Object> fixed)
            implements Processor<Object, Object, Object, Object> {
        @Override
        public void init(ProcessorContext<Object, Object> context) {
            fixed.init(new FixedKeyContext(context));
        }

        @Override
        public void process(Record<Object, Object> record) {
            fixed.process(InternalFixedKeyRecordFactory.create(record));
        }

        @Override
        public void close() {
            fixed.close();
        }
    }
}

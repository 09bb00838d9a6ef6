package io.splashdam.streams.engine.processor;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.ValueTransform;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.ValueTransformerWithKey;
import io.splashdam.streams.kstream.ValueTransformerWithKeySupplier;
import io.splashdam.streams.processor.ProcessorContext;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.To;
import io.splashdam.streams.processor.api.RecordMetadata;
import java.util.function.Function;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Gives a transformer of values or an exception handler access to its task. Owned by the task's thread. */
public final class TransformerContext extends DelegatingContext implements ProcessorContext {
    private final OperatorProcessorContext context;
    private Headers headers = new RecordHeaders();
    private long timestampMs = -1;

    private TransformerContext(OperatorProcessorContext context) {
        super(context);
        this.context = context;
    }

    /** Makes a transformer for each task, and shows it what its operator works on. */
    @SuppressWarnings(
            "unchecked") // operators work on objects; the types are those that the user's own functions declare
    public static Function<OperatorContext, ValueTransform> maker(ValueTransformerWithKeySupplier<?, ?, ?> supplier) {
        return operator -> {
            var transformer = (ValueTransformerWithKey<Object, Object, Object>) supplier.get();
            TransformerContext context = new TransformerContext(new OperatorProcessorContext(operator));
            transformer.init(context);
            return new ValueTransform() {
                @Override
                public void begin(Row in) {
                    context.begin(in);
                }

                @Override
                @SuppressWarnings("NullAway") // a row of a table has a key
                public @Nullable Object apply(@Nullable Object key, @Nullable Object value) {
                    return transformer.transform(key, value);
                }

                @Override
                public boolean onWatermark(long watermarkMs) {
                    return context.context.watermark(watermarkMs);
                }

                @Override
                public void flush() {
                    context.context.flush();
                }

                @Override
                public void close() {
                    transformer.close();
                }
            };
        };
    }

    /** Returns a context whose current record is {@code in}. */
    public static ProcessorContext at(OperatorContext operator, Row in) {
        TransformerContext context = new TransformerContext(new OperatorProcessorContext(operator));
        context.begin(in);
        return context;
    }

    private void begin(Row in) {
        context.begin(in);
        headers = new RecordHeaders(in.headers());
        timestampMs = in.timestampMs();
    }

    @Override
    public <K, V> void forward(@Nullable K key, @Nullable V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(@Nullable K key, @Nullable V value, To to) {
        throw new StreamsException(
                "A value transformer cannot call forward(); use KStream.process() to forward records");
    }

    @Override
    public String topic() {
        return recordMetadata().map(RecordMetadata::topic).orElse("");
    }

    @Override
    public int partition() {
        return recordMetadata().map(RecordMetadata::partition).orElse(-1);
    }

    @Override
    public long offset() {
        return recordMetadata().map(RecordMetadata::offset).orElse(-1L);
    }

    @Override
    public Headers headers() {
        return headers;
    }

    @Override
    public long timestamp() {
        return timestampMs;
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        throw new UnsupportedOperationException(
                "Store " + store.name() + " cannot be added to a running task; add its StoreBuilder to the topology");
    }
}

package io.splashdam.streams.errors.internals;

import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.processor.ProcessorContext;
import io.splashdam.streams.processor.TaskId;
import java.util.Optional;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ErrorHandlerContext}. Must be used by the task's thread only.
 *
 * @param taskContext the context for a deprecated deserialization exception handler; null for other handlers
 * @param operatorLabel how messages name the operator
 * @param place the file and line of the record, such as {@code orders.csv line 17}; null if they are unknown
 */
// The arrays are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record DefaultErrorHandlerContext(
        @Nullable ProcessorContext taskContext,
        @Nullable String topic,
        int partition,
        long offset,
        Headers headers,
        String processorNodeId,
        TaskId taskId,
        long timestamp,
        byte @Nullable [] sourceRawKey,
        byte @Nullable [] sourceRawValue,
        String operatorLabel,
        @Nullable String place)
        implements ErrorHandlerContext {

    /** Creates a context with the arguments of the constructor in Kafka Streams. */
    public DefaultErrorHandlerContext(
            @Nullable ProcessorContext taskContext,
            @Nullable String topic,
            int partition,
            long offset,
            Headers headers,
            String processorNodeId,
            TaskId taskId,
            long timestamp,
            byte @Nullable [] sourceRawKey,
            byte @Nullable [] sourceRawValue) {
        this(
                taskContext,
                topic,
                partition,
                offset,
                headers,
                processorNodeId,
                taskId,
                timestamp,
                sourceRawKey,
                sourceRawValue,
                processorNodeId,
                null);
    }

    /** Returns the context of the task. It is present only for a deserialization exception handler. */
    public Optional<ProcessorContext> processorContext() {
        return Optional.ofNullable(taskContext);
    }

    @Override
    public String toString() {
        String read = topic == null
                ? "no input record"
                : "topic " + topic + ", partition " + partition + ", offset " + (offset < 0 ? "unknown" : "" + offset);
        return read + (place == null ? "" : ", from " + place) + ", operator " + operatorLabel + ", task " + taskId;
    }
}

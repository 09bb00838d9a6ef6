package io.splashdam.engine.task;

import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.processor.TaskId;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** An {@link ErrorHandlerContext}. */
@SuppressWarnings("ArrayRecordComponent") // compared by nobody
public record FailurePlace(
        @Nullable String topic,
        int partition,
        long offset,
        Headers headers,
        String processorNodeId,
        TaskId taskId,
        long timestamp,
        byte @Nullable [] sourceRawKey,
        byte @Nullable [] sourceRawValue)
        implements ErrorHandlerContext {
    @Override
    public String toString() {
        String read = topic == null
                ? "no input record"
                : "topic " + topic + ", partition " + partition + ", offset " + (offset < 0 ? "unknown" : "" + offset);
        return read + ", operator " + processorNodeId + ", task " + taskId;
    }
}

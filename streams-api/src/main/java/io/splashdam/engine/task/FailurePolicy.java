package io.splashdam.engine.task;

import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.OperatorFailureHandler;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.UnreadableRecord;
import io.splashdam.engine.processor.TransformerContext;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;
import io.splashdam.streams.errors.internals.DefaultErrorHandlerContext;
import io.splashdam.streams.processor.ProcessorContext;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.Record;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's exception handlers for records that cannot be read, processed or written. Their dead-letter
 * records are written in the same commit as all other outputs.
 *
 * <p>Exceptions that are {@linkplain OperatorFailureHandler#isFatal not caused by the record} always stop the
 * application.
 *
 * <p>Owned by the task's thread.
 */
final class FailurePolicy implements OperatorFailureHandler {
    private static final byte[] NOTHING = {};

    private final TaskId taskId;
    private final TaskProgress taskProgress;
    private final ExceptionHandlers handlers;
    private final Outputs outputs;
    private final Map<String, Outputs.TopicOutput> deadLetterTopics = new HashMap<>();
    private int partitionWithoutKey;

    FailurePolicy(TaskId taskId, TaskProgress taskProgress, ExceptionHandlers handlers, Outputs outputs) {
        this.taskId = taskId;
        this.taskProgress = taskProgress;
        this.handlers = handlers;
        this.outputs = outputs;
    }

    /**
     * Returns true if records must be deserialized when they enter the task, so that the handler can skip unreadable
     * ones. Returns false if an unreadable record stops the application anyway.
     */
    boolean isDeserializingEagerly() {
        return !handlers.failsReading() || hasDeadLettersOnFailure();
    }

    /** Returns the handler for the exceptions of operators, or null if every exception stops the application. */
    @Nullable
    OperatorFailureHandler failureHandler() {
        return handlers.failsProcessing() && !hasDeadLettersOnFailure() ? null : this;
    }

    /** Returns true if the default handlers must be called too, because their dead letters would be written. */
    private boolean hasDeadLettersOnFailure() {
        return handlers.deadLetterTopic() != null && outputs.writesWithoutCommit();
    }

    /**
     * Handles a record whose key or value cannot be deserialized. Returns normally if the record is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleUnreadable(OperatorContext node, RecordBatch in, int row, UnreadableRecord cause) {
        String source = node.name();
        ErrorHandlerContext context = describe(source, in, row, TransformerContext.at(node, in, row));
        byte[] key = context.sourceRawKey();
        byte[] value = context.sourceRawValue();
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                taskProgress.topic(),
                context.partition(),
                context.offset(),
                context.timestamp(),
                TimestampType.CREATE_TIME,
                key == null ? -1 : key.length,
                value == null ? -1 : value.length,
                key,
                value,
                context.headers(),
                Optional.empty());
        DeserializationExceptionHandler.Response response;
        try {
            response = handlers.deserialization().handleError(context, record, cause.failure());
        } catch (RuntimeException e) {
            throw handlerFailed(source, in.origin(row), cause, e);
        }
        if (response.result() == DeserializationExceptionHandler.Result.FAIL) {
            throw stop(new OperatorFailure(source, in.origin(row), cause), response.deadLetterQueueRecords());
        }
        skip(response.deadLetterQueueRecords());
    }

    @Override
    public void handleFailure(String operator, RecordBatch in, int row, RuntimeException cause) {
        callHandler(operator, in.origin(row), describe(operator, in, row), cause, record(in, row));
    }

    @Override
    public void handlePunctuationFailure(String operator, RuntimeException cause) {
        callHandler(operator, OperatorFailure.NO_ORIGIN, describePunctuation(operator), cause, null);
    }

    private void callHandler(
            String operator,
            int origin,
            ErrorHandlerContext context,
            RuntimeException cause,
            @Nullable Record<?, ?> record) {
        if (OperatorFailureHandler.isFatal(cause)) {
            throw new OperatorFailure(operator, origin, cause);
        }
        ProcessingExceptionHandler.Response response;
        try {
            response = handlers.processing().handleError(context, record, cause);
        } catch (RuntimeException e) {
            throw handlerFailed(operator, origin, cause, e);
        }
        if (response.result() == ProcessingExceptionHandler.Result.FAIL) {
            throw stop(new OperatorFailure(operator, origin, cause), response.deadLetterQueueRecords());
        }
        skip(response.deadLetterQueueRecords());
    }

    private static @Nullable Record<?, ?> record(RecordBatch in, int row) {
        try {
            return new Record<>(
                    in.keys().get(row), in.values().get(row), in.timestampMs(row), new RecordHeaders(in.headers(row)));
        } catch (UnreadableRecord e) {
            // The exception was caused by deserializing this record.
            return null;
        }
    }

    /**
     * Handles a record whose key or value cannot be serialized. Returns normally if the record is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleUnserializable(
            String sink,
            String topic,
            RecordBatch in,
            int row,
            RuntimeException cause,
            SerializationExceptionOrigin origin) {
        if (OperatorFailureHandler.isFatal(cause)) {
            throw new OperatorFailure(sink, in.origin(row), cause);
        }
        ProducerRecord<Object, Object> record = new ProducerRecord<>(
                topic,
                null,
                in.timestampMs(row),
                in.keys().get(row),
                in.values().get(row),
                new RecordHeaders(in.headers(row)));
        ProductionExceptionHandler.Response response;
        try {
            response = handlers.production().handleSerializationError(describe(sink, in, row), record, cause, origin);
        } catch (RuntimeException e) {
            throw handlerFailed(sink, in.origin(row), cause, e);
        }
        decide(response, sink, in.origin(row), cause);
    }

    /**
     * Handles a record that its topic does not accept. Returns normally if the record is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleRejected(
            String sink, RecordBatch in, int row, ProducerRecord<byte[], byte[]> record, RuntimeException cause) {
        ProductionExceptionHandler.Response response;
        try {
            response = handlers.production().handleError(describe(sink, in, row), record, cause);
        } catch (RuntimeException e) {
            throw handlerFailed(sink, in.origin(row), cause, e);
        }
        decide(response, sink, in.origin(row), cause);
    }

    private void decide(ProductionExceptionHandler.Response response, String sink, int origin, RuntimeException cause) {
        if (response.result() != ProductionExceptionHandler.Result.RESUME) {
            throw stop(new OperatorFailure(sink, origin, cause), response.deadLetterQueueRecords());
        }
        skip(response.deadLetterQueueRecords());
    }

    private static OperatorFailure handlerFailed(
            String operator, int origin, RuntimeException cause, RuntimeException failure) {
        IllegalStateException handlerFailure = new IllegalStateException(
                "its exception handler threw " + failure + " while it handled " + cause, failure);
        handlerFailure.addSuppressed(cause);
        return new OperatorFailure(operator, origin, handlerFailure);
    }

    /** Describes the failed row by the source record from which it was made. */
    private ErrorHandlerContext describe(String operator, RecordBatch in, int row) {
        return describe(operator, in, row, null);
    }

    private ErrorHandlerContext describe(String operator, RecordBatch in, int row, @Nullable ProcessorContext task) {
        RecordBatch source = taskProgress.currentBatch();
        int read = source == null ? -1 : source.rowOf(in.origin(row));
        // A table or a join has held the record back, so its source record is no longer available.
        if (source == null || read < 0) {
            return new DefaultErrorHandlerContext(
                    task,
                    null,
                    -1,
                    -1,
                    new RecordHeaders(in.headers(row)),
                    operator,
                    taskId,
                    in.timestampMs(row),
                    in.keys().copyOfBytes(row),
                    in.values().copyOfBytes(row));
        }
        return new DefaultErrorHandlerContext(
                task,
                taskProgress.topic(),
                taskProgress.partition(),
                taskProgress.offset(in.origin(row)),
                new RecordHeaders(in.headers(row)),
                operator,
                taskId,
                in.timestampMs(row),
                source.keys().copyOfBytes(read),
                source.values().copyOfBytes(read));
    }

    private ErrorHandlerContext describePunctuation(String operator) {
        return new DefaultErrorHandlerContext(
                null, null, -1, -1, new RecordHeaders(), operator, taskId, -1, null, null);
    }

    /** Writes the dead letters of a failure if that is possible without a commit, and returns the failure. */
    private OperatorFailure stop(OperatorFailure failure, List<ProducerRecord<byte[], byte[]>> deadLetters) {
        try {
            if (outputs.writesWithoutCommit()) {
                deadLetters.forEach(this::write);
            }
        } catch (RuntimeException e) {
            Objects.requireNonNull(failure.getCause()).addSuppressed(e);
        }
        return failure;
    }

    private void skip(List<ProducerRecord<byte[], byte[]>> deadLetters) {
        taskProgress.recordDropped();
        deadLetters.forEach(this::write);
    }

    private void write(ProducerRecord<byte[], byte[]> letter) {
        Outputs.TopicOutput topic = deadLetterTopics.computeIfAbsent(letter.topic(), outputs::topic);
        byte[] key = letter.key();
        byte[] value = letter.value();
        Integer chosen = letter.partition();
        Long timestamp = letter.timestamp();
        List<Header> headers = List.of(letter.headers().toArray());
        topic.append(
                chosen != null ? chosen : partition(key, topic.partitionCount()),
                timestamp != null ? timestamp : taskProgress.wallClockMs(),
                key == null ? NOTHING : key,
                0,
                key == null ? -1 : key.length,
                value == null ? NOTHING : value,
                0,
                value == null ? -1 : value.length,
                headers);
    }

    private int partition(byte @Nullable [] key, int partitions) {
        if (key != null) {
            return PartitionHash.partition(key, 0, key.length, partitions);
        }
        partitionWithoutKey = (partitionWithoutKey + 1) % partitions;
        return partitionWithoutKey;
    }
}

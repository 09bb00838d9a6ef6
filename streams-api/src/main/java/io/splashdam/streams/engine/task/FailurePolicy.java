package io.splashdam.streams.engine.task;

import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.processor.TransformerContext;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LateRecordException;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's exception handlers for records that cannot be read, processed or written. Their dead-letter
 * records are written in the same commit as all other outputs.
 *
 * <p>Exceptions that are {@linkplain OperatorFailureHandler#isFatal not caused by the record} always stop the
 * application. A record that a user has {@linkplain Skips allowed to be skipped} does not reach the handlers.
 *
 * <p>Owned by the task's thread.
 */
final class FailurePolicy implements OperatorFailureHandler {

    private final TaskId taskId;
    private final UnaryOperator<String> labels;
    private final Function<String, Drops> drops;
    private final TaskProgress taskProgress;
    private final TaskMeter meter;
    private final ExceptionHandlers handlers;
    private final Skips skips;
    private final Outputs outputs;
    private final Map<String, Outputs.TopicOutput> deadLetterTopics = new HashMap<>();
    private int partitionWithoutKey;
    private @Nullable LetterWriter letters;

    /** Null until a late record has been kept. */
    private @Nullable String lateTopic;

    FailurePolicy(
            TaskId taskId,
            UnaryOperator<String> labels,
            Function<String, Drops> drops,
            TaskProgress taskProgress,
            TaskMeter meter,
            TaskBuilder.Environment environment) {
        this.taskId = taskId;
        this.labels = labels;
        this.drops = drops;
        this.taskProgress = taskProgress;
        this.meter = meter;
        this.handlers = environment.handlers().forTask();
        this.skips = environment.skips();
        this.outputs = environment.outputs();
    }

    /** Must be called before the first record. */
    void setLetterWriter(LetterWriter writer) {
        letters = writer;
    }

    private LetterWriter letters() {
        return Objects.requireNonNull(letters);
    }

    /**
     * Returns true if records must be deserialized when they enter the task, so that the handler can skip unreadable
     * ones. Returns false if an unreadable record stops the application anyway.
     */
    boolean isDeserializingEagerly() {
        return !handlers.failsReading() || hasDeadLettersOnFailure();
    }

    /** Returns true if a user has allowed this record to be skipped, which must then be deserialized when it enters the task. */
    boolean maySkip(String source, Row in) {
        return skips.arePossible() && skips.deadLetterTopic(FailedRecord.of(source, in)) != null;
    }

    /** Returns {@link Skips#checksValues}. */
    boolean checksValues() {
        return skips.checksValues();
    }

    /** Returns {@link Skips#isSupervised}. */
    boolean isSupervised() {
        return skips.isSupervised();
    }

    /** Implements {@link Drops.LateLetters}. */
    @Nullable
    String keepLate(String node, Row in) {
        Supplier<String> created = skips.lateTopic();
        if (created != null) {
            lateTopic = lateTopic != null ? lateTopic : created.get();
            // Behind a repartitioning, only this text names the record in its input topic.
            var cause = new LateRecordException(FailedRecord.of(node, in).toString(), labels.apply(node));
            DeadLetter.of(lateTopic, describe(node, in), cause)
                    .forEach(letter -> write(letters().describe(letter, in)));
        }
        return lateTopic;
    }

    /** Writes the dead letter and returns true if a user has allowed that for this record. */
    private boolean skipIfAllowed(String node, Row in, Exception cause) {
        if (!skips.arePossible() || OperatorFailureHandler.isOfEnvironment(cause)) {
            return false;
        }
        String topic = skips.deadLetterTopic(FailedRecord.of(node, in));
        if (topic != null) {
            skip(node, in, cause, DeadLetter.of(topic, describe(node, in), cause));
        }
        return topic != null;
    }

    /** Handles an exception for which there is no handler. Returns normally if a user has allowed the record to be skipped. */
    void skipOrFail(String node, Row in, Exception cause) {
        if (!skipIfAllowed(node, in, cause)) {
            throw OperatorFailure.ofRow(node, in, cause);
        }
    }

    /** Returns the handler for the exceptions of operators, or null if every exception stops the application. */
    @Nullable
    OperatorFailureHandler failureHandler() {
        return handlers.failsProcessing() && !hasDeadLettersOnFailure() && !skips.arePossible() ? null : this;
    }

    /** Returns true if the default handlers must be called too, because their dead letters would be written. */
    private boolean hasDeadLettersOnFailure() {
        return handlers.deadLetterTopic() != null && outputs.writesWithoutCommit();
    }

    /**
     * Handles a record that cannot be deserialized, or whose timestamp cannot be extracted. Returns normally if the
     * record is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleUnreadable(OperatorContext node, Row in, Exception cause) {
        if (SerdeOutage.in(cause) != null) {
            throw new OperatorFailure(node.name(), in.origin(), cause);
        }
        Exception reason = cause instanceof UnreadableRecord unreadable ? unreadable.failure() : cause;
        String source = node.name();
        if (skipIfAllowed(source, in, reason)) {
            return;
        }
        ErrorHandlerContext context = describe(source, in, TransformerContext.at(node, in));
        byte[] key = context.sourceRawKey();
        byte[] value = context.sourceRawValue();
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                Objects.requireNonNull(context.topic()),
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
        DeserializationExceptionHandler.Response response =
                ask(source, in.origin(), cause, () -> handlers.deserialization().handleError(context, record, reason));
        if (response.result() == DeserializationExceptionHandler.Result.FAIL) {
            throw stop(OperatorFailure.ofRow(source, in, cause), response.deadLetterQueueRecords());
        }
        skip(source, in, reason, response.deadLetterQueueRecords());
    }

    @Override
    public void handleFailure(String operator, Row in, Exception cause) {
        if (!skipIfAllowed(operator, in, cause)) {
            callHandler(operator, in, describe(operator, in), cause, record(in));
        }
    }

    @Override
    public void handlePunctuationFailure(String operator, Exception cause) {
        callHandler(operator, null, describePunctuation(operator), cause, null);
    }

    private void callHandler(
            String operator,
            @Nullable Row in,
            ErrorHandlerContext context,
            Exception cause,
            @Nullable Record<?, ?> record) {
        Origin origin = in == null ? null : in.origin();
        if (OperatorFailureHandler.isFatal(cause)) {
            throw failure(operator, in, cause);
        }
        ProcessingExceptionHandler.Response response =
                ask(operator, origin, cause, () -> handlers.processing().handleError(context, record, cause));
        if (response.result() == ProcessingExceptionHandler.Result.FAIL) {
            throw stop(failure(operator, in, cause), response.deadLetterQueueRecords());
        }
        skip(operator, in, cause, response.deadLetterQueueRecords());
    }

    private static OperatorFailure failure(String operator, @Nullable Row in, Exception cause) {
        return in == null ? new OperatorFailure(operator, null, cause) : OperatorFailure.ofRow(operator, in, cause);
    }

    private static @Nullable Record<?, ?> record(Row in) {
        try {
            return new Record<>(in.key().get(), in.value().get(), in.timestampMs(), new RecordHeaders(in.headers()));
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
    void handleUnserializable(String sink, String topic, Row in, Exception cause, SerializationExceptionOrigin origin) {
        if (OperatorFailureHandler.isFatal(cause) || SerdeOutage.ofSerde(cause) != null) {
            throw new OperatorFailure(sink, in.origin(), cause);
        }
        ProducerRecord<Object, Object> record = new ProducerRecord<>(
                topic, null, in.timestampMs(), in.key().get(), in.value().get(), new RecordHeaders(in.headers()));
        ErrorHandlerContext context = describe(sink, in);
        decide(sink, in, cause, () -> handlers.production().handleSerializationError(context, record, cause, origin));
    }

    /**
     * Handles a record that its topic does not accept. Returns normally if the record is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleRejected(String sink, Row in, ProducerRecord<byte[], byte[]> record, Exception cause) {
        ErrorHandlerContext context = describe(sink, in);
        decide(sink, in, cause, () -> handlers.production().handleError(context, record, cause));
    }

    /** Returns false if a record that is refused after it was sent stops the application, and has no dead letter. */
    boolean handlesRefusals() {
        return !handlers.failsWriting() || hasDeadLettersOnFailure() || skips.arePossible();
    }

    /** Returns the handler for a record that is being sent. As in Kafka Streams, it does not keep the source record. */
    SinkTarget.RefusalHandler refusalHandler(String sink, Row in) {
        Origin origin = in.origin();
        Origin position = origin == null ? null : Origin.at(origin.partition(), origin.offset());
        long timestampMs = in.timestampMs();
        return (record, cause) -> {
            Row refused = new Row(
                    Field.NULL,
                    Field.NULL,
                    timestampMs,
                    List.of(record.headers().toArray()),
                    position);
            handleRejected(sink, refused, record, cause);
        };
    }

    private void decide(String sink, Row in, Exception cause, Supplier<ProductionExceptionHandler.Response> handler) {
        if (skipIfAllowed(sink, in, cause)) {
            return;
        }
        ProductionExceptionHandler.Response response = ask(sink, in.origin(), cause, handler);
        if (response.result() != ProductionExceptionHandler.Result.RESUME) {
            throw stop(OperatorFailure.ofRow(sink, in, cause), response.deadLetterQueueRecords());
        }
        skip(sink, in, cause, response.deadLetterQueueRecords());
    }

    /** Calls a handler. Stops the application if it throws an exception or returns null. */
    private static <R> R ask(String operator, @Nullable Origin origin, Exception cause, Supplier<R> handler) {
        R response;
        try {
            response = handler.get();
        } catch (Exception e) {
            // Handlers in Kotlin and Scala can throw checked exceptions.
            throw handlerFailed(operator, origin, cause, "threw " + e, e);
        }
        if (response == null) {
            throw handlerFailed(operator, origin, cause, "returned null instead of a response", null);
        }
        return response;
    }

    private static OperatorFailure handlerFailed(
            String operator, @Nullable Origin origin, Exception cause, String what, @Nullable Exception thrown) {
        IllegalStateException handlerFailure =
                new IllegalStateException("its exception handler " + what + " while it handled " + cause, thrown);
        handlerFailure.addSuppressed(cause);
        return new OperatorFailure(operator, origin, handlerFailure);
    }

    /** Describes the failed row by the source record from which it was made. */
    private ErrorHandlerContext describe(String operator, Row in) {
        return describe(operator, in, null);
    }

    private ErrorHandlerContext describe(String operator, Row in, @Nullable ProcessorContext task) {
        Origin origin = in.origin();
        // If a table or a join has held the record back, its source record is no longer available.
        boolean hasRecord = origin != null && origin.hasRecord();
        return new DefaultErrorHandlerContext(
                task,
                origin == null ? null : origin.topic(),
                origin == null ? -1 : origin.partition().partition(),
                origin == null ? -1 : origin.offset(),
                new RecordHeaders(in.headers()),
                operator,
                taskId,
                in.timestampMs(),
                origin != null && hasRecord ? origin.rawKey() : in.key().copyOfBytes(),
                origin != null && hasRecord ? origin.rawValue() : in.value().copyOfBytes(),
                labels.apply(operator),
                origin == null ? null : LineHeader.describe(origin.line()));
    }

    private ErrorHandlerContext describePunctuation(String operator) {
        return new DefaultErrorHandlerContext(
                null,
                null,
                -1,
                -1,
                new RecordHeaders(),
                operator,
                taskId,
                -1,
                null,
                null,
                labels.apply(operator),
                null);
    }

    /** Writes the dead letters of a failure if that is possible without a commit, and returns the failure. */
    private OperatorFailure stop(OperatorFailure failure, List<ProducerRecord<byte[], byte[]>> deadLetters) {
        try {
            if (outputs.writesWithoutCommit()) {
                deadLetters.forEach(this::write);
            }
        } catch (Exception e) {
            Objects.requireNonNull(failure.getCause()).addSuppressed(e);
        }
        return failure;
    }

    /** {@code in} is null if a punctuation has failed, which drops no record. */
    private void skip(
            String node, @Nullable Row in, Exception cause, List<ProducerRecord<byte[], byte[]>> deadLetters) {
        meter.of(node).onError();
        Drops ofNode = drops.apply(node);
        ofNode.addToMetric();
        if (in != null) {
            ofNode.report(
                    deadLetters.isEmpty() ? Cause.HANDLER : Cause.DEAD_LETTER,
                    in.origin(),
                    in.timestampMs(),
                    () -> ", " + cause.getClass().getName(),
                    () -> remedyOf(deadLetters));
        }
        deadLetters.forEach(letter -> write(in == null ? letter : completed(letter, node, in)));
    }

    /** What a replay needs must not make a letter too large for its topic. */
    private ProducerRecord<byte[], byte[]> completed(ProducerRecord<byte[], byte[]> letter, String node, Row in) {
        ProducerRecord<byte[], byte[]> whole = letters().complete(letter, node, in);
        boolean isTooLarge = whole.headers().lastHeader(LetterHeaders.ENTRY) != null
                && topicOf(whole).refusal(rowOf(whole)) instanceof RecordTooLargeException;
        return isTooLarge ? LetterWriter.withoutEntry(whole) : whole;
    }

    private static String remedyOf(List<ProducerRecord<byte[], byte[]>> deadLetters) {
        return deadLetters.isEmpty()
                ? Cause.HANDLER.remedy()
                : "They are in topic " + deadLetters.get(0).topic() + ". " + Cause.DEAD_LETTER.remedy();
    }

    /** Writes a dead letter as it is. */
    void write(ProducerRecord<byte[], byte[]> letter) {
        Outputs.TopicOutput topic = topicOf(letter);
        Integer chosen = letter.partition();
        topic.append(chosen != null ? chosen : partition(letter.key(), topic), rowOf(letter));
    }

    private Outputs.TopicOutput topicOf(ProducerRecord<byte[], byte[]> letter) {
        return deadLetterTopics.computeIfAbsent(letter.topic(), outputs::topic);
    }

    private Row rowOf(ProducerRecord<byte[], byte[]> letter) {
        Long timestamp = letter.timestamp();
        Row row = Row.reusable();
        row.key().wrapBytes(letter.key());
        row.value().wrapBytes(letter.value());
        row.reuse(
                timestamp != null ? timestamp : taskProgress.wallClockMs(),
                List.of(letter.headers().toArray()),
                null);
        return row;
    }

    private int partition(byte @Nullable [] key, SinkTarget topic) {
        if (topic.hasProducer()) {
            return SinkTarget.ANY_PARTITION;
        }
        int partitions = topic.partitionCount();
        if (key != null) {
            return PartitionHash.partition(key, 0, key.length, partitions);
        }
        partitionWithoutKey = (partitionWithoutKey + 1) % partitions;
        return partitionWithoutKey;
    }
}

package io.splashdam.streams.errors;

import io.splashdam.streams.errors.internals.DefaultErrorHandlerContext;
import io.splashdam.streams.processor.ProcessorContext;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to a record whose key or value cannot be deserialized. In {@code splashdam-streams-api},
 * it also receives the exceptions of timestamp extractors.
 *
 * <p>Several stream threads may call it at the same time. An exception that it throws stops the application.
 */
public interface DeserializationExceptionHandler extends Configurable {

    /** Called before the first record, with the settings of the application. */
    @Override
    default void configure(Map<String, ?> configs) {}

    /** Handles a record that cannot be deserialized. By default, it calls the deprecated method. */
    default Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return Response.of(handle(context, record, exception));
    }

    /**
     * Handles a record that cannot be deserialized. By default, it calls the method with a {@link ProcessorContext}.
     *
     * @deprecated Implement {@link #handleError}.
     */
    @Deprecated
    default DeserializationHandlerResponse handle(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return handle(
                context instanceof DefaultErrorHandlerContext place ? place.taskContext() : null, record, exception);
    }

    /**
     * Handles a record that cannot be deserialized.
     *
     * @param context the context of the task; null only if the application calls the handler itself
     * @deprecated Implement {@link #handleError}.
     */
    @Deprecated
    default DeserializationHandlerResponse handle(
            @Nullable ProcessorContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        throw new UnsupportedOperationException(getClass().getName() + " must implement handleError");
    }

    /** Specifies how the application continues. */
    enum Result {
        /** Skips the record and continues. */
        RESUME(0, "RESUME"),
        /** Stops the application. Nothing since the last commit is written. */
        FAIL(1, "FAIL");

        /** The name for log messages. */
        public final String name;

        /** A number that never changes. */
        public final int id;

        Result(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }

    /**
     * Specifies how the application continues.
     *
     * @deprecated Use {@link Response}.
     */
    @Deprecated
    enum DeserializationHandlerResponse {
        /** Skips the record and continues. */
        CONTINUE(0, "CONTINUE"),
        /** Stops the application. Nothing since the last commit is written. */
        FAIL(1, "FAIL");

        /** The name for log messages. */
        public final String name;

        /** A number that never changes. */
        public final int id;

        DeserializationHandlerResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }

    /**
     * Holds the decision of a handler and its dead letters. They are written in the transaction that skips the
     * record. Immutable.
     */
    class Response {
        private final Result result;
        private final List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords;

        private Response(Result result, @Nullable List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            this.result = result;
            this.deadLetterQueueRecords =
                    deadLetterQueueRecords == null ? List.of() : List.copyOf(deadLetterQueueRecords);
        }

        /** Stops the application. */
        public static Response fail() {
            return new Response(Result.FAIL, null);
        }

        /** Stops the application. The dead letters are written only with at-least-once processing on a cluster. */
        public static Response fail(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.FAIL, deadLetterQueueRecords);
        }

        /** Skips the record. */
        public static Response resume() {
            return new Response(Result.RESUME, null);
        }

        /** Skips the record and writes dead letters. */
        public static Response resume(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.RESUME, deadLetterQueueRecords);
        }

        private static Response of(DeserializationHandlerResponse older) {
            return new Response(
                    older == DeserializationHandlerResponse.CONTINUE ? Result.RESUME : Result.valueOf(older.name()),
                    null);
        }

        /** Returns the decision. */
        public Result result() {
            return result;
        }

        /** Returns the dead letters. */
        public List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords() {
            return deadLetterQueueRecords;
        }
    }
}

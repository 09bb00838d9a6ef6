package io.splashdam.streams.errors;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to a record that cannot be written.
 *
 * <p>Several stream threads may call it at the same time. An exception that it throws stops the application.
 */
// Handlers that were written for Kafka Streams override methods with raw types.
@SuppressWarnings("rawtypes")
public interface ProductionExceptionHandler extends Configurable {

    /** Called before the first record, with the settings of the application. */
    @Override
    default void configure(Map<String, ?> configs) {}

    /**
     * Handles a record that its topic does not accept, for example because it is too large. By default, it calls the
     * deprecated method.
     */
    default Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return Response.of(handle(context, record, exception));
    }

    /**
     * Handles a record that its topic does not accept, for example because it is too large.
     *
     * @deprecated Implement {@link #handleError}.
     */
    @Deprecated
    default ProductionExceptionHandlerResponse handle(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return handle(record, exception);
    }

    /**
     * Handles a record without knowing its source. By default, it stops the application.
     *
     * @deprecated Implement {@link #handleError}.
     */
    @Deprecated
    default ProductionExceptionHandlerResponse handle(ProducerRecord<byte[], byte[]> record, Exception exception) {
        return ProductionExceptionHandlerResponse.FAIL;
    }

    /** Handles a record whose key or value cannot be serialized. By default, it calls the deprecated method. */
    default Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return Response.of(handleSerializationException(context, record, exception, origin));
    }

    /**
     * Handles a record whose key or value cannot be serialized.
     *
     * @deprecated Implement {@link #handleSerializationError}.
     */
    @Deprecated
    default ProductionExceptionHandlerResponse handleSerializationException(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return handleSerializationException(record, exception);
    }

    /**
     * Handles a record without knowing its source. By default, it stops the application.
     *
     * @deprecated Implement {@link #handleSerializationError}.
     */
    @Deprecated
    default ProductionExceptionHandlerResponse handleSerializationException(
            ProducerRecord record, Exception exception) {
        return ProductionExceptionHandlerResponse.FAIL;
    }

    /** Specifies the part of a record that cannot be serialized. */
    enum SerializationExceptionOrigin {
        KEY,
        VALUE
    }

    /** Specifies how the application continues. */
    enum Result {
        /** Skips the record and continues. */
        RESUME(0, "RESUME"),
        /** Stops the application. Nothing since the last commit is written. */
        FAIL(1, "FAIL"),
        /** Has the same effect as {@code FAIL}, because errors that a retry can resolve never reach the handler. */
        RETRY(2, "RETRY");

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
    enum ProductionExceptionHandlerResponse {
        /** Skips the record and continues. */
        CONTINUE(0, "CONTINUE"),
        /** Stops the application. Nothing since the last commit is written. */
        FAIL(1, "FAIL"),
        /** Has the same effect as {@code FAIL}, because errors that a retry can resolve never reach the handler. */
        RETRY(2, "RETRY");

        /** The name for log messages. */
        public final String name;

        /** A number that never changes. */
        public final int id;

        ProductionExceptionHandlerResponse(int id, String name) {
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

        /** Returns {@link Result#RETRY}. */
        public static Response retry() {
            return new Response(Result.RETRY, null);
        }

        private static Response of(ProductionExceptionHandlerResponse older) {
            return new Response(
                    older == ProductionExceptionHandlerResponse.CONTINUE ? Result.RESUME : Result.valueOf(older.name()),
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

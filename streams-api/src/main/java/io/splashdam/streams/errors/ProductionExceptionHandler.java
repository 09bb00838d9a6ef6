package io.splashdam.streams.errors;

import java.util.List;
import java.util.Map;

/**
 * Decides what becomes of a record that cannot be written.
 *
 * <p>Called by several stream threads. What it throws stops the application.
 */
public interface ProductionExceptionHandler {
    /** Called once, with the application's settings by their names. */
    default void configure(Map<String, ?> configs) {}

    /** A record that the topic does not take, since it is too large. */
    default Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return Response.fail();
    }

    /** A record whose key or value its serde cannot write. */
    default Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord<?, ?> record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return Response.fail();
    }

    /** What could not be written. */
    enum SerializationExceptionOrigin {
        KEY,
        VALUE
    }

    /** What is to happen. */
    enum Result {
        /** The record is left out; the others go on. */
        RESUME,

        /** The application stops; nothing of the commit that was gathering is written. */
        FAIL,

        /** As {@link #FAIL}: what is handed to a handler here fails each time. */
        RETRY
    }

    /** A decision, with records for dead-letter topics: those are written in the transaction that leaves the record out. */
    record Response(Result result, List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
        public Response {
            deadLetterQueueRecords = List.copyOf(deadLetterQueueRecords);
        }

        public static Response fail() {
            return new Response(Result.FAIL, List.of());
        }

        /** With {@link Result#FAIL} nothing is written, dead letters neither. */
        public static Response fail(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.FAIL, deadLetterQueueRecords);
        }

        public static Response resume() {
            return new Response(Result.RESUME, List.of());
        }

        public static Response resume(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.RESUME, deadLetterQueueRecords);
        }

        public static Response retry() {
            return new Response(Result.RETRY, List.of());
        }
    }
}

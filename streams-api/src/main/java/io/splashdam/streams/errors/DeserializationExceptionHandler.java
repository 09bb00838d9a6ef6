package io.splashdam.streams.errors;

import java.util.List;
import java.util.Map;

/**
 * Decides what becomes of a record whose key or value cannot be read.
 *
 * <p>Called by several stream threads. What it throws stops the application.
 */
public interface DeserializationExceptionHandler {
    /** Called once, with the application's settings by their names. */
    default void configure(Map<String, ?> configs) {}

    Response handleError(ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception);

    /** What is to happen. */
    enum Result {
        /** The record is left out; the others go on. */
        RESUME,

        /** The application stops; nothing of the commit that was gathering is written. */
        FAIL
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
    }
}

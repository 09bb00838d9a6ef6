package io.splashdam.streams.errors;

import io.splashdam.broker.failure.EscapingLogger;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Skips records that cannot be written. Kafka Streams does not have this class. They are counted, logged, and sent to
 * the dead letter topic if there is one. Thread-safe.
 */
public class LogAndContinueProductionExceptionHandler implements ProductionExceptionHandler {
    private final FailureLog log = new FailureLog(EscapingLogger.of(LogAndContinueProductionExceptionHandler.class));
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        log.skipped("cannot be written", deadLetterTopic, context, exception);
        return Response.resume(DeadLetter.of(deadLetterTopic, context, exception));
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        log.skipped("has a " + origin + " that cannot be written", deadLetterTopic, context, exception);
        return Response.resume(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

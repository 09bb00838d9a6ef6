package io.splashdam.streams.errors;

import io.splashdam.broker.failure.EscapingLogger;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Skips records that cannot be deserialized. They are counted, logged, and sent to the dead letter topic if there is
 * one. Thread-safe.
 */
public class LogAndContinueExceptionHandler implements DeserializationExceptionHandler {
    private final FailureLog log = new FailureLog(EscapingLogger.of(LogAndContinueExceptionHandler.class));
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        log.skipped("cannot be read", deadLetterTopic, context, exception);
        return Response.resume(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

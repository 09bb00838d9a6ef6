package io.splashdam.streams.errors;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.processor.api.Record;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Skips records at which an operator has thrown an exception. They are counted, logged, and sent to the dead letter
 * topic if there is one. Thread-safe.
 */
public class LogAndContinueProcessingExceptionHandler implements ProcessingExceptionHandler {
    private final FailureLog log = new FailureLog(EscapingLogger.of(LogAndContinueProcessingExceptionHandler.class));
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(ErrorHandlerContext context, @Nullable Record<?, ?> record, Exception exception) {
        log.skipped("cannot be processed", deadLetterTopic, context, exception);
        return Response.resume(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

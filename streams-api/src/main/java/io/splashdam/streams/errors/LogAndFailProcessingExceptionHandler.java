package io.splashdam.streams.errors;

import io.splashdam.streams.processor.api.Record;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stops the application if an operator throws an exception. This is the default. Thread-safe. */
public class LogAndFailProcessingExceptionHandler implements ProcessingExceptionHandler {
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(ErrorHandlerContext context, @Nullable Record<?, ?> record, Exception exception) {
        return Response.fail(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

package io.splashdam.streams.errors;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Leaves out what cannot be read: counted, logged, and sent to the dead-letter topic if there is one. */
public final class LogAndContinueExceptionHandler implements DeserializationExceptionHandler {
    private final FailureLog log = new FailureLog(LoggerFactory.getLogger(LogAndContinueExceptionHandler.class));
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        log.skipped("cannot be read", context, exception);
        return Response.resume(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

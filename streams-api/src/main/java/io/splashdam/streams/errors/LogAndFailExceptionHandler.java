package io.splashdam.streams.errors;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Stops the application if a record that an operator needs cannot be deserialized. This is the default. Thread-safe.
 */
public class LogAndFailExceptionHandler implements DeserializationExceptionHandler {
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return Response.fail(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

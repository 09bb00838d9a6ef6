package io.splashdam.streams.errors;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Stops the application if a record cannot be serialized or written. This is the default. Thread-safe. */
public class DefaultProductionExceptionHandler implements ProductionExceptionHandler {
    private volatile @Nullable String deadLetterTopic;

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetterTopic = DeadLetter.topic(configs);
    }

    @Override
    public Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return exception instanceof RetriableException
                ? Response.retry()
                : Response.fail(DeadLetter.of(deadLetterTopic, context, exception));
    }

    // Kafka Streams declares the raw type.
    @SuppressWarnings("rawtypes")
    @Override
    public Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return Response.fail(DeadLetter.of(deadLetterTopic, context, exception));
    }
}

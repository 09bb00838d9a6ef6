package io.splashdam.tests.streams.differential;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.errors.DefaultProductionExceptionHandler;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;

/**
 * A handler for Kafka Streams that skips records that cannot be written. Their dead letters are those of the default
 * handler, which fails instead. Kafka Streams does not contain such a handler.
 */
public final class ContinueWriting implements ProductionExceptionHandler {
    private final DefaultProductionExceptionHandler failing = new DefaultProductionExceptionHandler();

    @Override
    public Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return Response.resume(failing.handleError(context, record, exception).deadLetterQueueRecords());
    }

    @Override
    // The interface uses the raw type.
    @SuppressWarnings("rawtypes")
    public Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return Response.resume(failing.handleSerializationError(context, record, exception, origin)
                .deadLetterQueueRecords());
    }

    @Override
    public void configure(Map<String, ?> configs) {
        failing.configure(configs);
    }
}

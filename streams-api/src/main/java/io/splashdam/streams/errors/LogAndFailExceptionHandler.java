package io.splashdam.streams.errors;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Stops the application if a record that an operator needs cannot be deserialized. This is the default. Thread-safe.
 */
public class LogAndFailExceptionHandler implements DeserializationExceptionHandler {
    @Override
    public Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return Response.fail();
    }
}

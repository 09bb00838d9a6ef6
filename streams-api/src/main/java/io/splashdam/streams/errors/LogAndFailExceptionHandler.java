package io.splashdam.streams.errors;

/** The default: what cannot be read stops the application, as soon as somebody needs it. */
public final class LogAndFailExceptionHandler implements DeserializationExceptionHandler {
    @Override
    public Response handleError(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return Response.fail();
    }
}

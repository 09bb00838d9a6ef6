package io.splashdam.streams.errors;

import io.splashdam.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** The default: a function that throws stops the application. */
public final class LogAndFailProcessingExceptionHandler implements ProcessingExceptionHandler {
    @Override
    public Response handleError(ErrorHandlerContext context, @Nullable Record<?, ?> record, Exception exception) {
        return Response.fail();
    }
}

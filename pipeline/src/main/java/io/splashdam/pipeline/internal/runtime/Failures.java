package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.plan.StartFailure;
import java.io.UncheckedIOException;
import java.net.BindException;
import org.jspecify.annotations.Nullable;

/** Converts the failures of the engine, which are not part of the public API. */
public final class Failures {
    private Failures() {}

    /** Returns a {@link PipelineException} for an exception of the engine, and other exceptions unchanged. */
    public static RuntimeException convert(RuntimeException e) {
        if (e instanceof UncheckedIOException && isPortInUse(e)) {
            return new PipelineException(Reason.CONFLICT, String.valueOf(e.getMessage()), e);
        }
        boolean isOfEngine = e instanceof StartFailure || e instanceof LogAccessFailure;
        return isOfEngine ? new PipelineException(reasonOf(e), String.valueOf(e.getMessage()), e) : e;
    }

    /** @param prefix names the application, if the pipeline has several */
    static PipelineException ofApplication(String prefix, Throwable failure) {
        // The message of an error, such as NoClassDefFoundError, does not say what has happened.
        boolean needsClass = failure instanceof Error || failure.getMessage() == null;
        return new PipelineException(
                reasonOf(failure), prefix + (needsClass ? failure : failure.getMessage()), failure);
    }

    private static Reason reasonOf(Throwable failure) {
        if (failure instanceof StartFailure start) {
            return switch (start.kind()) {
                case MISSING_SOURCE_TOPIC -> Reason.NOT_FOUND;
                case LOCKED_STATE_DIRECTORY, CHANGED_STATE -> Reason.CONFLICT;
                default -> isPortInUse(start) ? Reason.CONFLICT : Reason.FAILED;
            };
        }
        if (LogAccessFailure.isTimeout(failure)) {
            return Reason.UNREACHABLE;
        }
        return LogAccessFailure.isConflict(failure) ? Reason.CONFLICT : Reason.FAILED;
    }

    private static boolean isPortInUse(@Nullable Throwable failure) {
        return failure != null && (failure instanceof BindException || isPortInUse(failure.getCause()));
    }
}

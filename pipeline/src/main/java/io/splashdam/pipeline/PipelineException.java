package io.splashdam.pipeline;

import io.splashdam.broker.failure.Printable;
import io.splashdam.streams.errors.StreamsException;
import org.jspecify.annotations.Nullable;

/** Thrown if a pipeline cannot be defined, run or recalculated. The message contains the cause and the remedy. */
public final class PipelineException extends StreamsException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Distinguishes the failures, as the exit codes of {@code splashdam run} do. */
    public enum Reason {
        /** A key, a value or an option is invalid. */
        INVALID,
        /** A class, a file, a topic or an application does not exist. */
        NOT_FOUND,
        /** The cluster has not responded. */
        UNREACHABLE,
        /** Another instance is running, or a topology does not match its state. */
        CONFLICT,
        /** The end was reached, but too many records were late, or input was deleted before it was read, or was read twice. */
        INCOMPLETE,
        /** The pipeline was closed, or the thread was interrupted. */
        STOPPED,
        /** A check, an application or a connector has failed. */
        FAILED
    }

    /** Creates an exception without a cause. */
    public PipelineException(Reason reason, String message) {
        this(reason, message, null);
    }

    /** Creates an exception. */
    public PipelineException(Reason reason, String message, @Nullable Throwable cause) {
        super(Printable.lines(message), cause);
        this.reason = reason;
    }

    /** Returns the kind of the failure. */
    public Reason reason() {
        return reason;
    }
}

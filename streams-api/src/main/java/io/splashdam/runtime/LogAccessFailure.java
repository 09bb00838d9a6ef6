package io.splashdam.runtime;

import org.jspecify.annotations.Nullable;

/** Thrown when this instance can no longer use the log. The message contains the cause and the solution. */
public final class LogAccessFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isTimeout;

    /** Creates an exception with a message for the user. */
    public LogAccessFailure(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private LogAccessFailure(String message, @Nullable Throwable cause, boolean isTimeout) {
        super(message, cause);
        this.isTimeout = isTimeout;
    }

    /** Creates the exception for a log that has not responded in time. */
    public static LogAccessFailure timeout(String message, @Nullable Throwable cause) {
        return new LogAccessFailure(message, cause, true);
    }

    /** Returns true if a failure only means that the log has not responded in time. */
    public static boolean isTimeout(Throwable failure) {
        return failure instanceof LogAccessFailure access && access.isTimeout;
    }
}

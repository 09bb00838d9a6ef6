package io.splashdam.streams.errors;

/**
 * Decides what becomes of an application when a stream thread fails: {@code app.setUncaughtExceptionHandler(failure -> REPLACE_THREAD)}.
 *
 * <p>Called on the thread that has failed.
 */
@FunctionalInterface
public interface StreamsUncaughtExceptionHandler {
    /** What is to happen. */
    enum StreamThreadExceptionResponse {
        /** The work since the last commit is done again by a new thread: for failures that may pass. */
        REPLACE_THREAD,

        /** This instance stops, in {@code ERROR}. */
        SHUTDOWN_CLIENT,

        /** As {@link #SHUTDOWN_CLIENT}: other instances go on and have to be stopped by themselves. */
        SHUTDOWN_APPLICATION
    }

    StreamThreadExceptionResponse handle(Throwable exception);
}

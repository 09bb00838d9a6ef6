package io.splashdam.streams.errors;

/** Decides what happens when a stream thread fails. It is called on that thread. */
@FunctionalInterface
public interface StreamsUncaughtExceptionHandler {

    /** Handles the exception that has ended a thread. */
    StreamThreadExceptionResponse handle(Throwable exception);

    /** Specifies how the application continues. */
    enum StreamThreadExceptionResponse {
        /** Starts a new thread, which continues from the last commit. */
        REPLACE_THREAD(0, "REPLACE_THREAD"),
        /** Stops this instance in the state {@code ERROR}. */
        SHUTDOWN_CLIENT(1, "SHUTDOWN_KAFKA_STREAMS_CLIENT"),
        /** Stops all instances that are in the group now, each in the state {@code ERROR}. */
        SHUTDOWN_APPLICATION(2, "SHUTDOWN_KAFKA_STREAMS_APPLICATION");

        /** The name for log messages. */
        public final String name;

        /** A number that never changes. */
        public final int id;

        StreamThreadExceptionResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }
}

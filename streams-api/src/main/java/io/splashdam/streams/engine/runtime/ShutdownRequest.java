package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.errors.StreamsException;

/** Ends a thread because a member of its group has requested the shutdown of all instances. */
public final class ShutdownRequest extends StreamsException {
    private static final long serialVersionUID = 1L;

    public ShutdownRequest() {
        super(
                "The uncaught exception handler of an instance has returned SHUTDOWN_APPLICATION; its log contains the cause");
    }
}

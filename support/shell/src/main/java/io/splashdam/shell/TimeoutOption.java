package io.splashdam.shell;

import picocli.CommandLine.Option;

/** Defines the option that limits how long a command waits for a response of the broker. */
public final class TimeoutOption {
    private static final int ATTEMPTS = 4;

    @Option(
            names = {"--timeout-ms", "--timeout"},
            paramLabel = "MS",
            description = "Maximum time to wait for a response (default: ${DEFAULT-VALUE}).")
    private int timeoutMs = 15_000;

    /** Returns the timeout in milliseconds. */
    public int ms() {
        if (timeoutMs < 1) {
            throw CommandFailure.usage("--timeout-ms " + timeoutMs + " is too small", "it must be at least 1");
        }
        return timeoutMs;
    }

    /** Returns the milliseconds for a single request, which leave time to ask another broker. */
    public int requestMs() {
        return Math.max(1, ms() / ATTEMPTS);
    }
}

package io.splashdam.pipeline;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Holds the options of a savepoint, such as {@code new SavepointOptions().onProgress(System.out::println)}.
 * No argument may be null. Not thread-safe.
 */
public final class SavepointOptions {
    final SharedOptions shared = new SharedOptions();

    /** Creates the default options. */
    public SavepointOptions() {}

    /** Sets how long to wait for the sessions of killed instances to expire. The default is 15 seconds. */
    public SavepointOptions timeout(Duration limit) {
        shared.timeout = limit;
        return this;
    }

    /**
     * Sets the receiver of the lines that report how far state has been copied. It runs in the calling thread. Without a
     * receiver, these lines are logged, and so are the {@linkplain ResetReport#notes notes}, as warnings.
     */
    public SavepointOptions onProgress(Consumer<String> receiver) {
        shared.progress = receiver;
        return this;
    }
}

package io.splashdam.pipeline;

import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds the options that the operations on a stopped pipeline have in common. Not thread-safe. */
final class SharedOptions {
    Duration timeout = Duration.ofSeconds(15);

    /** Null if progress and notes are logged. */
    @Nullable
    Consumer<String> progress;
}

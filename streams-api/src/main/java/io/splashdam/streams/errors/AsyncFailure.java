package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a call of {@code mapAsync} timed out, returned no stage, threw a checked exception, or still failed after
 * being retried.
 */
public final class AsyncFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AsyncFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

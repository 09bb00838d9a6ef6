package io.splashdam.console.http;

import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the broker, but not longer than a request may last. */
public final class Waiting {
    private static final long TIMEOUT_MS = 5_000;

    private Waiting() {}

    /**
     * Returns the result of a future.
     *
     * @param who the subject of "… has not responded"
     * @throws Refusal if it fails or takes too long
     */
    public static <T> T resultOf(CompletionStage<T> future, String who) {
        try {
            return future.toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof Refusal refusal
                    ? refusal
                    : Refusal.unavailable(who + " has failed: " + cause.getMessage());
        } catch (TimeoutException | InterruptedException e) {
            throw Refusal.unavailable(who + " has not responded in time; a change may still take effect.");
        }
    }

    /** Waits until the futures are done, or the time has passed. */
    public static void atMost(long timeoutMs, Collection<? extends CompletableFuture<?>> futures) {
        try {
            CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                    .get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            // The caller looks at each future.
        }
    }
}

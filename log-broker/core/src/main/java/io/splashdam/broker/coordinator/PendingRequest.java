package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Represents a request whose response is not known yet. A shard keeps it while the request waits and returns it in a
 * {@link Completion}.
 *
 * <p>The response is completed exactly once: by the thread that calls {@link CoordinatorRuntime#doWork}, or by the
 * caller's thread if the request is rejected immediately.
 */
public final class PendingRequest<R> {
    private final int sizeBytes;
    private final Function<ErrorCode, R> failure;
    private final CompletableFuture<R> response = new CompletableFuture<>();

    /**
     * Creates a pending request.
     *
     * @param sizeBytes the memory that the request needs while it waits
     * @param failure creates the response for an error
     */
    public PendingRequest(int sizeBytes, Function<ErrorCode, R> failure) {
        this.sizeBytes = sizeBytes;
        this.failure = failure;
    }

    /** Returns the memory in bytes that the request needs while it waits. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Returns the future response. It never completes exceptionally. */
    public CompletionStage<R> response() {
        return response;
    }

    boolean complete(R result) {
        return response.complete(result);
    }

    boolean fail(ErrorCode error) {
        return response.complete(failure.apply(error));
    }
}

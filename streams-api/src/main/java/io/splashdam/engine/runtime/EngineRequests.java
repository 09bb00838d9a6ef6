package io.splashdam.engine.runtime;

import io.splashdam.streams.errors.InvalidStateStoreException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests of other threads to the thread of an engine, which runs them between two batches. Thread-safe.
 *
 * <p>A stream thread may make requests itself, from a processor or a listener. It then also runs its own requests while it
 * waits, so that threads do not wait for each other.
 */
final class EngineRequests {
    /** The longest time that a query waits for a thread, which may be blocked in the application's code. */
    private static final long MAX_WAIT_MS = 30_000;

    private static final ThreadLocal<@Nullable EngineRequests> OF_THREAD = new ThreadLocal<>();

    private final Queue<Request<?>> queue = new ConcurrentLinkedQueue<>();
    private final Supplier<Engine> engine;

    /** @param isCommitted true if the request reads committed entries, which is not possible while a commit is pending */
    private record Request<R>(Function<Engine, R> query, boolean isCommitted, CompletableFuture<R> future) {
        void execute(Engine engine) {
            try {
                if (isCommitted && engine.isCommitting()) {
                    throw new InvalidStateStoreException(
                            "A stream thread cannot read committed entries while its own commit is pending; repeat the query later");
                }
                future.complete(query.apply(engine));
            } catch (RuntimeException e) {
                future.completeExceptionally(e);
            }
        }
    }

    /** @param engine returns the current engine */
    EngineRequests(Supplier<Engine> engine) {
        this.engine = engine;
    }

    /** Makes the caller the thread that runs the requests. */
    void attach() {
        OF_THREAD.set(this);
    }

    /** Adds a request, or runs it at once if the caller is the engine's thread. */
    <R> CompletableFuture<R> add(Function<Engine, R> query, boolean isCommitted) {
        Request<R> request = new Request<>(query, isCommitted, new CompletableFuture<>());
        if (OF_THREAD.get() == this) {
            request.execute(engine.get());
        } else {
            queue.add(request);
        }
        return request.future();
    }

    /** Runs all requests. Called by the engine's thread between two batches. If a commit fails, they remain. */
    void executeAll() {
        for (Request<?> next = queue.peek(); next != null; next = queue.peek()) {
            if (next.isCommitted()) {
                engine.get().finishCommit();
            }
            queue.remove();
            next.execute(engine.get());
        }
    }

    /** Runs the requests to the calling thread like {@link #executeAll}, if it is the thread of an engine. */
    static void executeOwn() {
        EngineRequests own = OF_THREAD.get();
        if (own != null) {
            own.executeAll();
        }
    }

    /** Fails all requests, because the thread has ended. */
    void rejectAll() {
        for (Request<?> next = queue.poll(); next != null; next = queue.poll()) {
            next.future().completeExceptionally(new IllegalStateException("The application is not running"));
        }
    }

    /** Waits for the result of a request to a thread with this name, and throws the exception of the request. */
    static <R> R await(CompletableFuture<R> future, String thread) {
        EngineRequests own = OF_THREAD.get();
        long stepMs = own == null ? MAX_WAIT_MS : 1;
        for (long waitedMs = 0; waitedMs < MAX_WAIT_MS; waitedMs += stepMs) {
            try {
                return future.get(stepMs, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (own != null) {
                    own.executeWhileWaiting();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InvalidStateStoreException("Interrupted while waiting for " + thread, e);
            }
        }
        throw new InvalidStateStoreException(thread + " has not answered a query within " + MAX_WAIT_MS
                + " ms, because it is blocked; repeat the query");
    }

    private void executeWhileWaiting() {
        for (Request<?> request : queue) {
            if (!(request.isCommitted() && engine.get().isCommitting()) && queue.remove(request)) {
                request.execute(engine.get());
            }
        }
    }
}

package io.splashdam.streams.embedded;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work on one batch that a free core does before its owner needs the result. The owner does the work itself if no other thread has
 * begun it, so it never waits in a queue. The work must neither block nor run code of the application.
 *
 * <p>The threads are shared by the process, and exist only while there is work. Only the owner calls the methods.
 */
final class SharedJob<T> {
    private static final int FREE_CORES = Runtime.getRuntime().availableProcessors() - 1;
    private static final long IDLE_MS = 200;
    private static final Executor THREADS = FREE_CORES == 0 ? _ -> {} : newThreads();

    /** Null as soon as a thread has taken the work. */
    private final AtomicReference<@Nullable Supplier<T>> work;

    private final CompletableFuture<T> result = new CompletableFuture<>();

    private SharedJob(Supplier<T> work) {
        this.work = new AtomicReference<>(work);
    }

    private static Executor newThreads() {
        var threads = new ThreadPoolExecutor(
                FREE_CORES,
                FREE_CORES,
                IDLE_MS,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform()
                        .name("splashdam-batches-", 1)
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    static <T> SharedJob<T> submit(Supplier<T> work) {
        var job = new SharedJob<>(work);
        THREADS.execute(job::runIfWaiting);
        return job;
    }

    private void runIfWaiting() {
        Supplier<T> taken = work.getAndSet(null);
        if (taken != null) {
            try {
                result.complete(taken.get());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        }
    }

    boolean isDone() {
        return result.isDone();
    }

    /**
     * Returns the result, or throws what the work has thrown.
     *
     * @param later the owner's next jobs, which it does instead of waiting for another thread
     */
    T await(Iterable<SharedJob<T>> later) {
        runIfWaiting();
        for (SharedJob<T> job : later) {
            if (!isDone()) {
                job.runIfWaiting();
            }
        }
        try {
            return Objects.requireNonNull(result.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : e;
        }
    }

    /** Returns when no thread does the work or will begin it. */
    void cancel() {
        if (work.getAndSet(null) == null) {
            var _ = result.handle((_, _) -> this).join();
        }
    }
}

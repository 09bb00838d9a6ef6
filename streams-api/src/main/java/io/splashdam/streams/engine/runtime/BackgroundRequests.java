package io.splashdam.streams.engine.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs the requests to the log that must not block a {@link StreamThread}. Its first thread starts with the first request for
 * the progress of writers.
 *
 * <p>Owned by the stream thread.
 */
final class BackgroundRequests implements Executor {
    private static final long MAX_ROUND_END_MS = 1_000;

    private final ExecutorService threads;

    BackgroundRequests(String threadName) {
        this.threads = Executors.newCachedThreadPool(work -> {
            Thread reader = new Thread(work, threadName + "-reader");
            reader.setDaemon(true);
            return reader;
        });
    }

    @Override
    public void execute(Runnable request) {
        threads.execute(request);
    }

    /** A request that outlasts the application would open the connections of the log client again. */
    void close() {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(MAX_ROUND_END_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

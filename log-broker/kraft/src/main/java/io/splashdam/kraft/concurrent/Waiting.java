package io.splashdam.kraft.concurrent;

import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for other nodes during a start, and logs what it is waiting for. Owned by the thread that starts the node. */
public final class Waiting {
    private static final Logger log = LoggerFactory.getLogger(Waiting.class);
    private static final long PAUSE_MS = 100;
    private static final long FIRST_LINE_MS = 1_000;
    private static final long LINE_INTERVAL_MS = 5_000;

    private final CompletableFuture<String> aborted;
    private final long startNs = System.nanoTime();
    private long nextLineMs = FIRST_LINE_MS;
    private volatile @Nullable String currentReason;

    /**
     * Creates the object at the beginning of a start.
     *
     * @param aborted completes with a reason when all waits must fail
     */
    public Waiting(CompletableFuture<String> aborted) {
        this.aborted = aborted;
    }

    /** Returns the time since the beginning of the start. Any thread may call it. */
    public long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /** Returns what the start is waiting for, or null. Any thread may call it. */
    public @Nullable String reason() {
        return currentReason;
    }

    /** Blocks briefly before the caller tries again. */
    public void pause(String reason) throws IOException {
        pause(aborted, reason);
    }

    /** Blocks until a future has completed, and returns its result. */
    public <T> T until(CompletableFuture<T> future, String reason) throws IOException {
        CompletableFuture<?> either = CompletableFuture.anyOf(future, aborted);
        do {
            pause(either, reason);
        } while (!future.isDone() || future.isCompletedExceptionally());
        currentReason = null;
        return future.join();
    }

    private void pause(CompletableFuture<?> wakeUp, String reason) throws IOException {
        currentReason = reason;
        try {
            wakeUp.get(PAUSE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            report(reason);
        } catch (ExecutionException e) {
            throw new IOException(
                    "the start failed while " + reason + ": " + e.getMessage()
                            + "; check the log of the active controller, and start again",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start was interrupted");
        }
        if (aborted.isDone()) {
            throw new IOException(aborted.join());
        }
    }

    private void report(String reason) {
        if (elapsedMs() >= nextLineMs) {
            nextLineMs = elapsedMs() + LINE_INTERVAL_MS;
            log.info(EventLine.of("cluster.waiting")
                    .with("ms", elapsedMs())
                    .with("reason", reason)
                    .toString());
        }
    }
}

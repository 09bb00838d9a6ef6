package io.splashdam.pipeline.internal.expiry;

import io.splashdam.streams.engine.log.LogClient;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats actions that use the log, one at a time on a thread of their own. Thread-safe. */
public final class Repetitions implements AutoCloseable {
    private static final long MAX_WAIT_S = 10;

    /** Starts its thread with the first action. */
    private final ScheduledExecutorService executor;

    private final boolean isEmbedded;

    public Repetitions(String threadName, LogClient logClient) {
        this.executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(threadName).daemon().factory());
        this.isEmbedded = logClient.host() != null;
    }

    /** Has no effect after {@link #close}. The action must not throw. */
    public synchronized void repeat(Runnable action, long delayMs, long intervalMs) {
        if (!isClosed()) {
            var _ = executor.scheduleWithFixedDelay(action, delayMs, intervalMs, TimeUnit.MILLISECONDS);
        }
    }

    public boolean isClosed() {
        return executor.isShutdown();
    }

    /**
     * Waits for a running action only on an embedded log, whose file channels an interrupt would close. Any other request can block for
     * as long as the brokers are away. The lock keeps a later action from being rejected.
     */
    @Override
    public synchronized void close() {
        if (isEmbedded) {
            executor.shutdown();
            awaitAction();
        } else {
            executor.shutdownNow();
        }
    }

    private void awaitAction() {
        try {
            var _ = executor.awaitTermination(MAX_WAIT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

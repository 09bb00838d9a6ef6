package io.splashdam.app.run;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Monitors a run: prints its progress, and detects when all work is done. Owned by the main thread. */
final class RunMonitor {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration LOOK_FOR_END_EVERY = Duration.ofMillis(50);

    private final PrintStream out;
    private final ActiveConnectors activeConnectors;
    private final boolean isEnding;
    private final boolean isClosingWindows;
    private final ConnectorProgress connectorProgress;

    /**
     * Creates a monitor.
     *
     * @param isEnding true if the run ends when all existing data has been read, processed and written
     * @param isClosingWindows true if the last windows are closed before
     */
    RunMonitor(
            PrintStream out,
            ActiveConnectors activeConnectors,
            boolean isEnding,
            boolean isClosingWindows,
            long beginNs) {
        this.isClosingWindows = isClosingWindows;
        this.out = out;
        this.activeConnectors = activeConnectors;
        this.isEnding = isEnding;
        this.connectorProgress = new ConnectorProgress(beginNs);
    }

    /** Returns when the run is complete, the application has stopped, or {@code stopRequested} has been counted down. */
    void follow(@Nullable KafkaStreams app, CountDownLatch stopRequested) throws InterruptedException {
        Duration wait = isEnding ? LOOK_FOR_END_EVERY : LOOK_EVERY;
        while (!hasEnded(app, stopRequested, wait) && !(isEnding && isDone(app, wait))) {
            print(connectorProgress.line(activeConnectors.done(), System.nanoTime()));
        }
    }

    private static boolean hasEnded(@Nullable KafkaStreams app, CountDownLatch stopRequested, Duration wait)
            throws InterruptedException {
        return app == null
                ? stopRequested.await(wait.toMillis(), TimeUnit.MILLISECONDS)
                : app.await(State.NOT_RUNNING, wait) || app.state().hasCompletedShutdown();
    }

    private boolean isDone(@Nullable KafkaStreams app, Duration wait) throws InterruptedException {
        return activeConnectors.isExhausted()
                && (app == null || app.awaitCaughtUp(wait) && (!isClosingWindows || app.endInput(wait)))
                && activeConnectors.isWritten();
    }

    /** Prints a summary of the run if there were connectors. */
    void printSummary() {
        print(connectorProgress.summary(activeConnectors.done(), System.nanoTime()));
    }

    private void print(@Nullable String line) {
        if (line != null) {
            out.println(line);
            out.flush();
        }
    }
}

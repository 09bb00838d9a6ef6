package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Calls;
import org.jspecify.annotations.Nullable;

/**
 * Counts the asynchronous calls or the retries of one operator in one task; see {@link Calls}.
 *
 * <p>Written by the task's thread, without synchronization, like its {@link OperatorMeter}.
 */
public final class CallMeter {
    private long attempts;
    private long failures;
    private long attemptMs;
    private long limit;
    private long inFlight;
    private long waiting;
    private long retries;
    private volatile @Nullable OpenCall oldest;

    /** A call whose last attempt has not ended. Any thread may call these methods. */
    public interface OpenCall {
        /** Returns when the first attempt began, in milliseconds of {@link System#nanoTime}. */
        long beganMs();

        String describe();
    }

    public void onAttemptEnded(long elapsedMs, boolean hasFailed) {
        attempts++;
        attemptMs += elapsedMs;
        failures += hasFailed ? 1 : 0;
    }

    public void setLimit(int calls) {
        limit = calls;
    }

    public void setCalls(int inFlightNow, int waitingNow, @Nullable OpenCall oldestNow) {
        inFlight = inFlightNow;
        waiting = waitingNow;
        oldest = oldestNow;
    }

    public void setRetries(long records) {
        retries = records;
    }

    Calls read() {
        OpenCall call = oldest;
        return new Calls(
                attempts,
                failures,
                attemptMs,
                limit,
                inFlight,
                waiting,
                retries,
                call == null ? 0 : System.nanoTime() / 1_000_000 - call.beganMs(),
                call == null ? "" : call.describe());
    }
}

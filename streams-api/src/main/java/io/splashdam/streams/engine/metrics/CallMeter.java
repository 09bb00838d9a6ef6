package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.streams.errors.AsyncFailure;
import org.jspecify.annotations.Nullable;

/**
 * Counts the asynchronous calls or the retries of one operator in one task; see {@link Calls}.
 *
 * <p>Written by the task's thread, without synchronization, like its {@link OperatorMeter}.
 */
public final class CallMeter {
    private static final RepeatLog log = RepeatLog.of(CallMeter.class);
    private static final int MAX_CAUSES = 16;

    private long attempts;
    private long failures;
    private long attemptMs;
    private long limit;
    private long inFlight;
    private long waiting;
    private long retries;
    private volatile @Nullable OpenCall oldest;
    private volatile String lastFailure = "";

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

    /** Notes why an attempt has failed that will be repeated. Nothing else would report it. */
    public void onRetry(String operator, Throwable failure) {
        onFailure(failure);
        log.warn("{} tries again after {}", operator, lastFailure);
    }

    public void onFailure(Throwable failure) {
        lastFailure = describe(failure);
    }

    /** Only our own messages, such as that of a timeout, are known to contain no data. */
    private static String describe(Throwable failure) {
        if (failure instanceof AsyncFailure) {
            return failure.getCause() == null ? "'" + failure.getMessage() + "'" : describe(failure.getCause());
        }
        Throwable root = failure;
        for (int i = 0; i < MAX_CAUSES && root.getCause() != null; i++) {
            root = root.getCause();
        }
        String name = failure.getClass().getName();
        return root.getClass().equals(failure.getClass())
                ? name
                : name + " from " + root.getClass().getName();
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
                call == null ? "" : call.describe(),
                lastFailure);
    }
}

package io.splashdam.streams.engine.input;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Tells a thread when a {@linkplain TimeSlice time slice} is over. A timer sets a flag, because reading the clock after each
 * record is too expensive; see "One record at a time" in docs/internals/performance-notes.md.
 *
 * <p>Used by one thread at a time.
 */
final class Alarm {
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, work -> {
        Thread thread = new Thread(work, "splashdam-turns");
        thread.setDaemon(true);
        return thread;
    });

    static {
        TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private volatile boolean isTimerRunning;

    /** True from {@link #set} to the first test. An idle thread never tests the alarm, and so does not wake the timer up. */
    private boolean needsTimer;

    private long expiresNs;

    /** Makes the alarm expire within {@link TimeSlice#DURATION_MS}. If its timer is running, it keeps its time. */
    void set() {
        if (!isTimerRunning) {
            needsTimer = true;
            expiresNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TimeSlice.DURATION_MS);
        }
    }

    boolean hasExpired() {
        if (needsTimer) {
            startTimer();
        }
        return !isTimerRunning;
    }

    // The task cannot fail.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void startTimer() {
        needsTimer = false;
        long leftNs = expiresNs - System.nanoTime();
        if (leftNs > 0) {
            isTimerRunning = true;
            TIMER.schedule(() -> isTimerRunning = false, leftNs, TimeUnit.NANOSECONDS);
        }
    }
}

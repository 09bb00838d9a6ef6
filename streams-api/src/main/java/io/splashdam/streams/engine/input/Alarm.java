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

    private volatile boolean isSet;

    /** Makes the alarm expire within {@link TimeSlice#DURATION_MS}. If it is set already, it keeps its time. */
    // The task cannot fail.
    @SuppressWarnings("FutureReturnValueIgnored")
    void set() {
        if (!isSet) {
            isSet = true;
            TIMER.schedule(() -> isSet = false, TimeSlice.DURATION_MS, TimeUnit.MILLISECONDS);
        }
    }

    boolean hasExpired() {
        return !isSet;
    }
}

package io.splashdam.streams.engine.time;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks for how long a thread has been reading its input. In a gap between two polls, such as a freeze of the process, records wait outside of
 * the log. The time of the gap therefore counts only after the thread has read for another wait.
 *
 * <pre>
 *   wall clock     10  11  (frozen)  71  72  73      the wait is 2
 *   counts up to   10  11            11  12  73
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class ReadingTime {
    /**
     * A working thread polls more often. No position says what waits in a socket or in a producer, so only the clock shows a freeze. A gap can
     * postpone a time, but never advances one.
     */
    static final long MAX_POLL_INTERVAL_MS = 250;

    private static final long NEVER = Long.MAX_VALUE;

    private final long waitMs;
    private final Deque<Gap> gaps = new ArrayDeque<>();
    private long polledMs = NEVER;
    private long elapsedMs;
    private long missedMs;

    private record Gap(long fromMs, long lengthMs, long atElapsedMs) {}

    public ReadingTime(long waitMs) {
        this.waitMs = waitMs;
    }

    /** Called between two polls, unless the thread is paused. */
    public void onPoll(long nowMs) {
        long passedMs = Math.max(0, nowMs - polledMs);
        long readMs = Math.min(passedMs, MAX_POLL_INTERVAL_MS);
        polledMs = nowMs;
        elapsedMs += readMs;
        if (passedMs > readMs) {
            gaps.add(new Gap(nowMs - passedMs, passedMs - readMs, elapsedMs));
            missedMs += passedMs - readMs;
        }
        while (!gaps.isEmpty() && elapsedMs - gaps.getFirst().atElapsedMs >= waitMs) {
            missedMs -= gaps.removeFirst().lengthMs;
        }
    }

    /** Returns the time for which the thread has been reading. Unlike the wall clock, it has no jumps. */
    long elapsedMs() {
        return elapsedMs;
    }

    /** Returns the time of the last poll before the first gap that does not count yet, or else the present time. */
    public long readUpToMs(long nowMs) {
        return gaps.isEmpty() ? nowMs : Math.min(nowMs, gaps.getFirst().fromMs);
    }

    /** Returns the length of the gaps that do not count yet. */
    long missedMs() {
        return missedMs;
    }
}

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
final class ReadingTime {
    private static final long NEVER = Long.MAX_VALUE;

    private final long waitMs;
    private final Deque<Gap> gaps = new ArrayDeque<>();
    private long polledMs = NEVER;
    private long elapsedMs;
    private long missedMs;

    private record Gap(long lengthMs, long atElapsedMs) {}

    ReadingTime(long waitMs) {
        this.waitMs = waitMs;
    }

    /** Called between two polls, unless the thread is paused. */
    void onPoll(long nowMs) {
        long passedMs = Math.max(0, nowMs - polledMs);
        long readMs = Math.min(passedMs, Arrivals.MAX_GAP_MS);
        polledMs = nowMs;
        elapsedMs += readMs;
        if (passedMs > readMs) {
            gaps.add(new Gap(passedMs - readMs, elapsedMs));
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

    /** Returns the length of the gaps that do not count yet. */
    long missedMs() {
        return missedMs;
    }
}

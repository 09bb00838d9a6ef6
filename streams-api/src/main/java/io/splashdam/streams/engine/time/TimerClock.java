package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.time.ApplicationClock.Input;
import io.splashdam.streams.engine.time.ApplicationClock.Progress;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Advances the event time of an operator with timers while its task gets no records (ADR 228). The task follows the newest record of the operator's
 * other tasks. If the input is live, time also continues with the wall clock, at the least lag that a record has had.
 *
 * <pre>
 *   wall clock    12:00:10    12:00:20    12:00:43       the wait is 2 s
 *   record        12:00:09    12:00:05    -              the least lag is 1 s
 *   event time                            12:00:40
 * </pre>
 *
 * <p>The lag is committed, so the time of a stop counts. Like any {@link PendingTime}, the time overtakes no record that is in the log.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class TimerClock {
    private static final long NEVER = Long.MAX_VALUE;

    private final EventClock clock;
    private final long waitMs;
    private final PendingTime time = new PendingTime();
    private LongSupplier nextEffectMs = () -> NEVER;

    private String task = "";

    /** The event time that the wall clock has offered, and how much of that has reached the operator. */
    private long offeredByClockMs = WatermarkInput.NONE;

    private long reachedByClockMs = WatermarkInput.NONE;

    private long newestMs = WatermarkInput.NONE;
    private long lagMs = Progress.NO_LAG;

    /** The progress of all tasks at {@link #sampledAtMs}. It applies after the wait, because older records may be on their way to this task. */
    private Progress sample = Progress.NONE;

    private long sampledAtMs;
    private Progress applied = Progress.NONE;

    /** Becomes the wall-clock time of the start when the input that existed then has been processed. */
    private final PendingTime backlog = new PendingTime();

    private long backlogEndedMs = NEVER;
    private boolean isEnding;

    /** @param waitMs see {@link InputWait} */
    TimerClock(EventClock clock, long waitMs) {
        this.clock = clock;
        this.waitMs = waitMs == InputWait.AUTOMATIC ? InputWait.SHORT_MS : waitMs;
    }

    /**
     * Connects the operator.
     *
     * @param firstDueMs returns the least event time at which the operator has something to do. An idle operator commits nothing before that
     * @param store identifies the operator among the committed times
     * @param partition the number of its task
     */
    public void connect(LongSupplier firstDueMs, OperatorTimes kept, String store, int partition) {
        nextEffectMs = firstDueMs;
        task = String.valueOf(partition);
        kept.keepAside(
                store + OperatorTimes.LAG,
                () -> lagMs == Progress.NO_LAG ? WatermarkInput.NONE : Math.max(0, lagMs),
                committedMs -> lagMs = Math.min(lagMs, committedMs));
        kept.keepAside(
                store + OperatorTimes.BY_CLOCK,
                () -> Math.max(reachedByClockMs, Math.min(offeredByClockMs, clock.timeMs)),
                committedMs -> reachedByClockMs = Math.max(reachedByClockMs, committedMs));
    }

    /** Called with the timestamp of each record, and the time of the wall clock. */
    public void onRecord(long timestampMs, long nowMs) {
        newestMs = Math.max(newestMs, timestampMs);
        lagMs = Math.min(lagMs, nowMs - timestampMs);
    }

    /** Returns true if the records that have arrived before the start have had their turn. They may have been held for a wait. */
    public boolean hasPassedBacklog(long nowMs) {
        return backlogEndedMs != NEVER && (isEnding || (nowMs - backlogEndedMs) / 2 >= waitMs);
    }

    /** Skips the waits, because the input has ended. Returns a test for whether the task has reached the time of the other tasks. */
    BooleanSupplier endWaits(ApplicationClock application) {
        isEnding = true;
        applied = application.share(clock.node, new Progress(newestMs, lagMs));
        long wantedMs = Math.max(applied.newestMs(), application.earlierTimeMs(task));
        return () -> time.reachedMs() >= wantedMs;
    }

    /** Returns true if the time still waits for the inputs; see {@link PendingTime}. */
    boolean advance(ApplicationClock application, long nowMs, long nextRound, LongUnaryOperator lowerBoundMs) {
        Input input = application.input();
        lagMs = Math.min(lagMs, application.earlierLagMs());
        followOtherTasks(application, nowMs);
        long byClockMs = Math.max(
                application.earlierTimeMs(task), input == Input.LIVE ? byWallClockMs(nowMs) : WatermarkInput.NONE);
        offeredByClockMs = Math.max(offeredByClockMs, byClockMs);
        time.offer(Math.max(applied.newestMs(), byClockMs), nextRound);
        time.advance(lowerBoundMs);
        clock.followedMs = Math.max(clock.followedMs, time.reachedMs());
        if (backlogEndedMs == NEVER && input != Input.INCOMPLETE) {
            followBacklog(nowMs, nextRound, lowerBoundMs);
        }
        return time.isPending() || backlog.isPending();
    }

    private void followOtherTasks(ApplicationClock application, long nowMs) {
        Progress ofAll = application.share(clock.node, new Progress(newestMs, lagMs));
        if (Math.abs(nowMs - sampledAtMs) >= waitMs) {
            applied = applied.and(waitMs == 0 ? ofAll : sample);
            sample = ofAll;
            sampledAtMs = nowMs;
        }
    }

    private long byWallClockMs(long nowMs) {
        if (applied.lagMs() == Progress.NO_LAG) {
            return WatermarkInput.NONE;
        }
        long timeMs = nowMs - applied.lagMs() - waitMs;
        return timeMs >= nextEffectMs.getAsLong() ? timeMs : WatermarkInput.NONE;
    }

    private void followBacklog(long nowMs, long nextRound, LongUnaryOperator lowerBoundMs) {
        backlog.offer(nowMs, nextRound);
        backlog.advance(lowerBoundMs);
        backlogEndedMs = backlog.isPending() ? NEVER : nowMs;
    }
}

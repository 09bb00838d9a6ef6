package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.plan.order.TimerInputs;
import io.splashdam.streams.engine.time.ApplicationClock.Input;
import io.splashdam.streams.engine.time.ApplicationClock.Progress;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;

/**
 * Says up to which time the input of an operator with timers has been read (docs/internals/design/timers.md). A timer
 * fires only when that time has passed it.
 *
 * <ul>
 *   <li>An input has been read up to its newest record, in whichever task. Of several inputs, the slowest one counts.
 *   <li>A live input has been read up to the wall clock, or up to the last poll of its {@linkplain ApplicationClock#setSources source}, minus the least lag that
 *       a record has had. The lag is committed, so the time of a stop counts. The time of a freeze counts after a wait ({@link ReadingTime}).
 *       An input that consists of exports is never live.
 *   <li>An older record takes that back, until its {@link OlderBatch} has been read.
 * </ul>
 *
 * <pre>
 *   wall clock    12:00:10    12:00:20    12:00:43       the wait is 2 s
 *   record        12:00:09    12:00:05    -              the least lag is 1 s
 *   event time                            12:00:40
 * </pre>
 *
 * <p>Each of these times is a {@link PendingTime}, and so overtakes no record that is in the log.
 *
 * <p>Pure. Owned by the stream thread.
 *
 * <p>The tasks of an operator in one process follow its newest record, so records that a filter has removed do not advance its time.
 * They do count for how far an input has been read. After a start, a wall-clock timer waits for the existing input, and then for
 * twice the wait.
 */
public final class TimerClock {
    private static final long NEVER = Long.MAX_VALUE;

    private final EventClock clock;
    private final long waitMs;
    private final Function<String, TimerInputs> findInputs;
    private final ReadingTime reading;
    private final OlderBatch older;
    private final PendingTime time = new PendingTime();
    private LongPredicate hasEffectAt = any -> false;

    private String task = "";
    private TimerInputs inputs = TimerInputs.NONE;

    /** How far the {@linkplain TimerInputs#refuting refuting inputs} have been read. It limits the time of the operator. */
    private PendingTime read = new PendingTime();

    private PendingTime othersRead = new PendingTime();
    private boolean isLive;
    private boolean awaitsCalls;
    private boolean awaitsExport;
    private long polledMs;

    /** The event time that the wall clock has offered, and how much of that has reached the operator. */
    private long offeredByClockMs = WatermarkInput.NONE;

    private long reachedByClockMs = WatermarkInput.NONE;

    private long newestMs = WatermarkInput.NONE;
    private long lagMs = Progress.NO_LAG;

    /** The earliest timestamp that has been too far in the future to advance time. A service counts it when it comes true. */
    private long futureMs = NEVER;

    /** The progress of all tasks at {@link #sampledAtMs}. It applies after the wait, because older records may be on their way to this task. */
    private Progress sample = Progress.NONE;

    private long sampledAtMs;
    private Progress applied = Progress.NONE;

    /** Becomes the wall-clock time of the start when the input that existed then has been processed. */
    private final PendingTime backlog = new PendingTime();

    private long backlogEndedMs = NEVER;
    private boolean isEnding;

    /**
     * @param waitMs see {@link InputWait}
     * @param findInputs returns the inputs for the node of the refuting records
     */
    TimerClock(EventClock clock, long waitMs, Function<String, TimerInputs> findInputs) {
        this.clock = clock;
        this.waitMs = waitMs == InputWait.AUTOMATIC ? InputWait.SHORT_MS : waitMs;
        this.findInputs = findInputs;
        this.reading = new ReadingTime(Math.min(this.waitMs, InputWait.LONG_MS));
        this.older = new OlderBatch(Math.min(this.waitMs, InputWait.LONG_MS));
        this.sampledAtMs = -this.waitMs;
    }

    /**
     * Connects the operator.
     *
     * @param isDueAt returns true if the operator has something to do at an event time. An idle operator commits nothing before that
     * @param refutingNode see {@link TimerInputs#of}
     * @param store identifies the operator among the committed times
     * @param partition the number of its task
     */
    public void connect(LongPredicate isDueAt, String refutingNode, OperatorTimes kept, String store, int partition) {
        hasEffectAt = isDueAt;
        task = String.valueOf(partition);
        kept.declareTimers();
        inputs = findInputs.apply(refutingNode);
        limitTime();
        kept.keepAside(
                store + OperatorTimes.LAG,
                () -> lagMs == Progress.NO_LAG ? WatermarkInput.NONE : Math.max(0, lagMs),
                committedMs -> lagMs = Math.min(lagMs, committedMs));
        kept.keepAside(
                store + OperatorTimes.BY_CLOCK,
                this::reachedByClockMs,
                committedMs -> reachedByClockMs = Math.max(reachedByClockMs, committedMs));
        kept.keepAside(store + OperatorTimes.OLDER, () -> older.isOpen() ? 1 : WatermarkInput.NONE, any -> older.add());
    }

    /** Only the wall clock lets the time pass the slowest input, so a replay has to repeat that too. */
    private long reachedByClockMs() {
        long passedMs = isLive && isLimited() ? Math.min(clock.ownTimeMs(), polledMs) : WatermarkInput.NONE;
        return Math.max(Math.max(reachedByClockMs, passedMs), Math.min(offeredByClockMs, clock.timeMs));
    }

    /** Called with the timestamp of each record, before it advances the time of the operator. */
    public void onRecord(long timestampMs, long nowMs) {
        if (!clock.admits(timestampMs)) {
            futureMs = Math.min(futureMs, timestampMs);
            return;
        }
        // A producer's clock that is ahead must not fire timers early.
        long pastMs = Math.min(timestampMs, nowMs);
        newestMs = Math.max(newestMs, pastMs);
        lagMs = Math.min(lagMs, nowMs - pastMs);
        older.onNewerRecord(timestampMs);
        // A sorted backlog need not wait for the next poll. But this record may precede those that a postponed time has
        // waited for.
        if (read.reachedMs() >= clock.postponedMs || awaitsCalls) {
            read.reach(timestampMs);
            limitTime();
        }
    }

    /** Does the same in a test driver, whose clock is unrelated to the timestamps. */
    public void onRecordOfTest(long timestampMs, long nowMs) {
        newestMs = Math.max(newestMs, timestampMs);
        lagMs = Math.min(lagMs, nowMs - timestampMs);
    }

    /** Called for a record that the time of the operator has passed. */
    public void onOlderRecord() {
        older.add();
    }

    /** Returns true while the operator must not act on its time. Its next watermark follows the end of that. */
    public boolean awaitsOlderRecords() {
        return older.isOpen();
    }

    /** Declares that all inputs are complete. */
    public void endInput() {
        older.end();
    }

    /** Returns the time up to which the {@linkplain TimerInputs#others other inputs} have been read. */
    public long othersReadMs() {
        return inputs.others().isEmpty() ? NEVER : othersRead.reachedMs();
    }

    /** Returns the wall-clock time up to which timers may fire, or -1 until the records that have arrived before the start have had their turn. */
    public long wallClockDueMs(long nowMs) {
        boolean hasPassedBacklog = backlogEndedMs != NEVER && (isEnding || (nowMs - backlogEndedMs) / 2 >= waitMs);
        return hasPassedBacklog && !older.isOpen() ? nowMs - reading.missedMs() : WatermarkInput.NONE;
    }

    boolean hasSeveralInputs() {
        return isLimited() || !inputs.others().isEmpty();
    }

    boolean awaitsExport() {
        return awaitsExport;
    }

    /** Returns false while the rest of an older batch is awaited. */
    boolean hasReadOlderRecords() {
        return older.isRead();
    }

    /** Skips the waits, because the input has ended. Returns a test for whether the task has reached the time of the other tasks. */
    BooleanSupplier endWaits(ApplicationClock application) {
        isEnding = true;
        applied = application.share(clock.node, new Progress(newestMs, lagMs));
        long wantedMs = Math.max(applied.newestMs(), earlierTimeMs(application));
        long unlimitedMs = Math.max(wantedMs, clock.postponedMs);
        return () -> time.reachedMs() >= wantedMs
                && older.isRead()
                && (!isLimited() || read.reachedMs() >= Math.min(unlimitedMs, refutingReadMs(application)));
    }

    /**
     * Returns true if a time still waits for the inputs; see {@link PendingTime}.
     *
     * @param isSettled false if records on their way to the operator wait for calls
     */
    boolean advance(
            ApplicationClock application,
            long nowMs,
            boolean isSettled,
            long nextRound,
            LongUnaryOperator lowerBoundMs) {
        Input input = application.input();
        setLive(input == Input.LIVE);
        polledMs = nowMs;
        reading.onPoll(nowMs);
        boolean followsClock = isLive && !application.areExports(inputs.origins());
        long readClockMs = Math.min(nowMs - reading.missedMs(), application.copiedMs(inputs.origins()));
        if (followsClock && futureMs <= readClockMs) {
            lagMs = 0;
        }
        lagMs = Math.min(lagMs, application.earlierLagMs());
        followOtherTasks(application);
        long byClockMs =
                Math.max(earlierTimeMs(application), followsClock ? byWallClockMs(readClockMs) : WatermarkInput.NONE);
        offeredByClockMs = Math.max(offeredByClockMs, byClockMs);
        time.offer(Math.max(applied.newestMs(), byClockMs), nextRound);
        time.advance(lowerBoundMs);
        clock.followedMs = Math.max(clock.followedMs, time.reachedMs());

        awaitsCalls = !isSettled;
        LongUnaryOperator receivedMs = isSettled ? lowerBoundMs : round -> WatermarkInput.NONE;
        if (isLimited()) {
            read.offer(refutingReadMs(application), nextRound);
            read.advance(receivedMs);
            limitTime();
            awaitsExport =
                    isLive && isHeldByInputs() && inputs.refuting().stream().anyMatch(application::areExports);
        }
        if (!inputs.others().isEmpty()) {
            othersRead.offer(slowestMs(inputs.others(), application, any -> NEVER), nextRound);
            othersRead.advance(lowerBoundMs);
        }
        long ownMs = Math.min(clock.ownTimeMs(), nowMs);
        older.advance(reading.elapsedMs(), ownMs, Math.min(clock.postponedMs, nowMs), isEnding, nextRound, receivedMs);
        clock.needsWatermark |= older.tryEnd(clock.heldLimitMs());
        if (backlogEndedMs == NEVER && input != Input.INCOMPLETE) {
            followBacklog(nowMs, nextRound, lowerBoundMs);
        }
        return time.isPending()
                || backlog.isPending()
                || read.isPending()
                || othersRead.isPending()
                || older.awaitsLog();
    }

    /** Returns the time that a replay has to reach, because the timers have done so before. */
    private long earlierTimeMs(ApplicationClock application) {
        return Math.max(application.earlierTimeMs(task), clock.readBeforeMs);
    }

    private void setLive(boolean isOn) {
        if (isLive && !isOn) {
            reachedByClockMs = reachedByClockMs();
            read = new PendingTime();
            othersRead = new PendingTime();
        }
        isLive = isOn;
    }

    private long refutingReadMs(ApplicationClock application) {
        long readMs = slowestMs(inputs.refuting(), application, topics -> eventTimeMs(application.copiedMs(topics)));
        return Math.max(readMs, earlierTimeMs(application));
    }

    /** @param liveMs returns the time up to which a live input has been read although it has no record of that time */
    private long slowestMs(List<List<String>> some, ApplicationClock application, ToLongFunction<List<String>> liveMs) {
        long slowestMs = NEVER;
        for (List<String> topics : some) {
            long quietMs = isLive && !application.areExports(topics) ? liveMs.applyAsLong(topics) : WatermarkInput.NONE;
            slowestMs = Math.min(slowestMs, Math.max(application.newestMs(topics), quietMs));
        }
        return slowestMs;
    }

    /** The position of a source changes with each poll. Following it costs a round, so an idle operator does not. */
    private long eventTimeMs(long copiedMs) {
        if (copiedMs == ApplicationClock.NO_SOURCE) {
            return NEVER;
        }
        long leastLagMs = Math.min(lagMs, applied.lagMs());
        return isHeldByInputs() && leastLagMs != Progress.NO_LAG ? copiedMs - leastLagMs : WatermarkInput.NONE;
    }

    private boolean isHeldByInputs() {
        return clock.postponedMs > read.reachedMs();
    }

    private boolean isLimited() {
        return !inputs.refuting().isEmpty();
    }

    private void limitTime() {
        clock.readMs = isLimited() ? read.reachedMs() : NEVER;
    }

    private void followOtherTasks(ApplicationClock application) {
        Progress ofAll = application.share(clock.node, new Progress(newestMs, lagMs));
        if (reading.elapsedMs() - waitMs >= sampledAtMs) {
            applied = applied.and(waitMs == 0 ? ofAll : sample);
            sample = ofAll;
            sampledAtMs = reading.elapsedMs();
        }
    }

    private long byWallClockMs(long nowMs) {
        if (applied.lagMs() == Progress.NO_LAG) {
            return WatermarkInput.NONE;
        }
        long timeMs = nowMs - applied.lagMs() - waitMs;
        return hasEffectAt.test(timeMs) ? timeMs : WatermarkInput.NONE;
    }

    private void followBacklog(long nowMs, long nextRound, LongUnaryOperator lowerBoundMs) {
        backlog.offer(nowMs, nextRound);
        backlog.advance(lowerBoundMs);
        backlogEndedMs = backlog.isPending() ? NEVER : nowMs;
    }
}

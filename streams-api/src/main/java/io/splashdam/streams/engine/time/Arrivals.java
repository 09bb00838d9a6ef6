package io.splashdam.streams.engine.time;

import static io.splashdam.streams.engine.watermark.HeldTimes.NOTHING;
import static io.splashdam.streams.engine.watermark.WatermarkInput.NONE;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Guesses which records are still on their way to a topic (docs/internals/design/time.md). Time advances to a timestamp
 * only when no record up to that timestamp has arrived for the length of the wait, and when the wall clock has passed
 * it by the wait.
 *
 * <pre>
 *   wall clock    10  11  12  13  14  15      the wait is 2
 *   arrives        5   8   3   9
 *   time           -   -   3   3   8   9
 * </pre>
 *
 * <p>A record does not count if the topic already had a newer one two minutes ago. Otherwise a producer with a wrong clock would
 * keep all windows open.
 *
 * <p>An operator with timers passes a record as soon as time has reached it. Before timers, the oldest record therefore holds the time before
 * its own, and a series of records that do not count holds time at its beginning. The first record of a late batch thus waits for the others.
 *
 * <p>Pure. Owned by the stream thread, whose partitions of the topic share one instance. Otherwise a lagging producer would hold
 * time only in the partitions that it has written last.
 */
public final class Arrivals {
    /** Records are counted in so many steps of the wait, so that the hold changes rarely. */
    private static final int STEPS = 16;

    private final InputWait wait;
    private final long stepMs;

    /** Passes only up to the time at which all fetched records had been read. */
    private final ReadingTime reading = new ReadingTime(0);

    /** The oldest time that the records of each step within the wait hold. */
    private final Deque<Sample> oldest = new ArrayDeque<>();

    /** The newest timestamps that the topic has had in the last two minutes. */
    private final Deque<Sample> reached = new ArrayDeque<>();

    private long nowMs;

    private long queuedSinceMs = Long.MAX_VALUE;

    private long stepBeganMs;
    private long oldestOfStepMs = NOTHING;
    private long newestMs = NONE;
    private long reachedMs = NONE;

    /** Records up to this timestamp hold nothing. */
    private long passedMs = NONE;

    /** The {@link #elapsedMs} of the first and the last record of a series that is not after {@link #passedMs}. */
    private long firstOldAtMs;

    private long lastOldAtMs = -InputWait.UNLIMITED / 2;

    private long heldMs = NOTHING;
    private boolean hasEnded;

    private record Sample(long timeMs, long atElapsedMs) {}

    public Arrivals(InputWait wait, long nowMs) {
        this.wait = wait;
        this.stepMs = Math.max(1, Math.min(wait.waitMs(), InputWait.LONG_MS) / STEPS);
        this.nowMs = nowMs;
        reading.onPoll(nowMs);
        update();
    }

    /** Continues from what an earlier run has committed for a partition. Its hold lasts for another wait. */
    void resume(long partitionTimeMs, long committedOldestMs) {
        newestMs = Math.max(newestMs, partitionTimeMs);
        oldestOfStepMs = Math.min(oldestOfStepMs, committedOldestMs);
        if (reached.isEmpty()) {
            passedMs = Math.max(passedMs, Math.min(Math.min(partitionTimeMs, limitMs()), committedOldestMs - 1));
        }
        update();
    }

    /**
     * Called before a record is processed.
     *
     * @param isArrival false if the record existed at the start, and belongs to no snapshot that another one may follow
     */
    void onRecord(long timestampMs, boolean isArrival) {
        boolean hasChanged = hasEnded;
        hasEnded = false;
        // A record holds the time that the topic had before it, if that is older. Otherwise the first record would not
        // wait.
        long holdMs = Math.min(wait.hasTimers() && timestampMs < heldMs ? timestampMs - 1 : timestampMs, newestMs);
        boolean counts = isArrival && (timestampMs > passedMs || (wait.hasTimers() && beginsOldSeries()));
        if (counts && holdMs < oldestOfStepMs) {
            oldestOfStepMs = holdMs;
            hasChanged |= holdMs < heldMs;
        }
        if (timestampMs > newestMs) {
            hasChanged |= newestMs <= limitMs() && timestampMs > limitMs();
            newestMs = timestampMs;
        }
        if (hasChanged) {
            update();
        }
    }

    /**
     * Notes an old record, and returns true during the first wait of its series. A series ends after two minutes and two waits without one.
     * After a shorter pause, the holds of several threads could overlap for ever.
     */
    private boolean beginsOldSeries() {
        long pauseMs = elapsedMs() - lastOldAtMs;
        if (pauseMs >= InputWait.LONG_MS && pauseMs / 2 >= wait.waitMs()) {
            firstOldAtMs = elapsedMs();
        }
        lastOldAtMs = elapsedMs();
        return lastOldAtMs - firstOldAtMs < wait.waitMs();
    }

    /** Says since when the next record of a partition has been queued. The records behind it are unknown, so the wait passes only up to then. */
    void onQueued(long sinceMs) {
        queuedSinceMs = Math.min(queuedSinceMs, sinceMs);
    }

    /** Lets the wait pass. Called between two polls, unless the thread is paused. */
    public void onWallClock(long wallClockMs) {
        reading.onPoll(Math.min(wallClockMs, queuedSinceMs));
        long elapsedMs = elapsedMs();
        queuedSinceMs = Long.MAX_VALUE;
        nowMs = wallClockMs;
        if (elapsedMs - stepBeganMs >= stepMs) {
            endStep(elapsedMs);
        }
        while (!oldest.isEmpty() && elapsedMs - oldest.getFirst().atElapsedMs >= wait.waitMs()) {
            oldest.removeFirst();
        }
        long memoryMs = Math.max(InputWait.LONG_MS, wait.waitMs());
        while (!reached.isEmpty() && elapsedMs - reached.getFirst().atElapsedMs >= memoryMs) {
            passedMs = Math.max(passedMs, reached.removeFirst().timeMs);
        }
        update();
    }

    private void endStep(long elapsedMs) {
        stepBeganMs = elapsedMs;
        if (oldestOfStepMs != NOTHING && !isUnlimited()) {
            oldest.add(new Sample(oldestOfStepMs, elapsedMs));
        }
        oldestOfStepMs = NOTHING;
        if (Math.min(newestMs, nowMs) > reachedMs) {
            reachedMs = Math.min(newestMs, nowMs);
            reached.add(new Sample(reachedMs, elapsedMs));
        }
    }

    /**
     * Ends the wait until the next record, because the input has ended. A timestamp in the future still waits for the clock.
     *
     * @return true if time was held
     */
    public boolean end() {
        boolean wasHolding = heldMs != NOTHING;
        hasEnded = true;
        oldest.clear();
        oldestOfStepMs = NOTHING;
        update();
        return wasHolding;
    }

    private void update() {
        long limitMs = limitMs();
        if (isUnlimited() && !hasEnded) {
            heldMs = NONE;
        } else if (newestMs > limitMs) {
            heldMs = Math.min(oldestMs(), Math.max(NONE, limitMs - Math.floorMod(limitMs, stepMs)));
        } else {
            heldMs = oldestMs();
        }
    }

    /** Returns the time that the wall clock allows. */
    private long limitMs() {
        return hasEnded ? nowMs : nowMs - wait.waitMs();
    }

    private boolean isUnlimited() {
        return wait.waitMs() == InputWait.UNLIMITED;
    }

    /** Returns the oldest time that the records within the wait hold, or {@link HeldTimes#NOTHING}. */
    long oldestMs() {
        long oldestMs = oldestOfStepMs;
        for (Sample sample : oldest) {
            oldestMs = Math.min(oldestMs, sample.timeMs);
        }
        return oldestMs;
    }

    /** Returns the time that windows must not pass, or {@link HeldTimes#NOTHING}. */
    long heldMs() {
        return heldMs;
    }

    long elapsedMs() {
        return reading.elapsedMs();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Returns a test that becomes true when the records that have arrived by now no longer delay output. */
    public BooleanSupplier checkWait() {
        if (!wait.delaysOutput() || isUnlimited()) {
            return () -> true;
        }
        long sinceMs = elapsedMs() + stepMs + ReadingTime.MAX_POLL_INTERVAL_MS;
        return () -> heldMs == NOTHING || elapsedMs() - sinceMs >= wait.waitMs();
    }
}

package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.plan.order.HoldGraph;
import io.splashdam.streams.engine.plan.order.InputHoldPlan;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * The event time of one node. It never makes a record late that is held before the node, and a timestamp in the future
 * does not advance it. Its {@link TaskClock} sets it between records.
 *
 * <p>Pure. Owned by the task's thread.
 */
public final class EventClock {
    private static final LongSupplier NOTHING = () -> HeldTimes.NOTHING;
    private static final LongSupplier NO_TIME = () -> WatermarkInput.NONE;

    final String node;
    private final boolean usesWatermarks;
    private final LongPredicate isFuture;

    /** The nodes for whose held records this one {@linkplain HoldGraph waits}. */
    final List<EventClock> inputs = new ArrayList<>();

    /** What is held in other tasks before a source. */
    final List<LongSupplier> holdsBefore = new ArrayList<>();

    /** The times that the parents, or the writers of a source, {@linkplain #passedMs pass on}. */
    final List<LongSupplier> passedBefore = new ArrayList<>();

    /** The aggregations whose windows this node suppresses. */
    List<EventClock> windows = List.of();

    private boolean isSuppressed;
    private LongSupplier ownTimeMs = NO_TIME;
    private LongSupplier earliestResultMs = NOTHING;
    long graceMs;

    /** The latest time of the operators that hold time, up to this node. Holds do not limit it (docs/internals/order.md#holds). */
    long passedMs = WatermarkInput.NONE;

    /** How far the time may be ahead of {@link #heldBeforeMs}, because the grace period covers that. */
    long leadMs;

    /** The time that an {@link IdleOperator} has taken from other tasks. */
    long followedMs = WatermarkInput.NONE;

    /** A {@link TimerClock} keeps the time from passing the slowest input. */
    long readMs = Long.MAX_VALUE;

    /** The {@link TimeLimits.Limit} of a replay. It has the effects of a hold. */
    long repeatedMs = HeldTimes.NOTHING;

    private boolean isLimitRaised;

    /** The time up to which another version has read the input of the operator, or -1. */
    long readBeforeMs = WatermarkInput.NONE;

    /** The greatest time that {@link #timeOf} has returned, also in earlier runs. */
    private long reachedMs = WatermarkInput.NONE;

    /** True if the operator has to receive its time again. */
    boolean needsWatermark;

    /** Grows with each record. */
    long received;

    private long checkedReceived;

    /** See {@link #declareNextEffect}. */
    LongUnaryOperator nextEffectMs = timeMs -> Long.MAX_VALUE;

    BooleanSupplier knowsHoldsBefore = () -> true;

    LongSupplier ownHold = NOTHING;

    private LongSupplier firstOpenMs = NOTHING;

    /** The retention of the node's {@linkplain #declareOpen windows}. */
    long openRetentionMs;

    private BooleanSupplier isHolding = () -> ownHold.getAsLong() != HeldTimes.NOTHING;

    /** The oldest timestamp that is held before the node, if its time {@linkplain InputHoldPlan#waits waits} for that. */
    long heldBeforeMs = HeldTimes.NOTHING;

    /** The oldest timestamp that is held before the node or in it. */
    long heldMs = HeldTimes.NOTHING;

    /** The watermark of the sources, without any holds. */
    long watermarkMs = WatermarkInput.NONE;

    /** The last watermark that the operator has received. */
    long timeMs = WatermarkInput.NONE;

    /** The greatest timestamp that has not advanced stream time, because records were held before the node. */
    long postponedMs = WatermarkInput.NONE;

    EventClock(String node, boolean usesWatermarks, LongPredicate isFuture) {
        this.node = node;
        this.usesWatermarks = usesWatermarks;
        this.isFuture = isFuture;
    }

    /** Returns true if holds keep the time of the node behind its records or its watermark. */
    public boolean isHeldBack() {
        return (usesWatermarks ? watermarkMs : postponedMs) > timeMs;
    }

    /** Returns true if records are held before the node. */
    public boolean awaitsHeld() {
        return heldBeforeMs != HeldTimes.NOTHING;
    }

    /** Returns true if a record that is older than a timestamp may be held before the node. */
    public boolean awaitsOlderThan(long timestampMs) {
        return heldBeforeMs < timestampMs;
    }

    /** Returns true if the input has reached a time, but holds keep the node from following it. */
    public boolean postpones(long wantedMs) {
        long ofInputMs = usesWatermarks ? watermarkMs : postponedMs;
        return ofInputMs >= wantedMs && (awaitsHeld() || readMs < wantedMs);
    }

    /** Returns the greatest time that the node may have. */
    long limitMs() {
        return Math.min(heldLimitMs(), readMs);
    }

    /** Returns the greatest time at which no held record is late. */
    long heldLimitMs() {
        return Math.min(heldBeforeMs + leadMs, repeatedMs);
    }

    /** Returns true if a timestamp may advance the time, unless records are held. */
    public boolean admits(long timestampMs) {
        return !isFuture.test(timestampMs);
    }

    /** Returns the time to which a timestamp may advance the node, or -1. The rest follows when the holds end. */
    public long timeOf(long timestampMs) {
        if (!admits(timestampMs)) {
            return WatermarkInput.NONE;
        }
        if (timestampMs > limitMs()) {
            postponedMs = Math.max(postponedMs, timestampMs);
            repeatedMs = isLimitRaised ? Math.max(repeatedMs, timestampMs) : repeatedMs;
        }
        long allowedMs = Math.min(timestampMs, limitMs());
        reachedMs = Math.max(reachedMs, allowedMs);
        return allowedMs;
    }

    /** Commits the time that the node has reached. */
    void keepReached(OperatorTimes kept, String store) {
        kept.keepAside(
                store + OperatorTimes.REACHED,
                () -> Math.max(reachedMs, timeMs),
                committedMs -> reachedMs = Math.max(reachedMs, committedMs));
    }

    void setLimit(TimeLimits.Limit limit) {
        repeatedMs = limit.timeMs();
        isLimitRaised = limit.followsRecords() && !usesWatermarks;
        readBeforeMs = limit.isOfSameInput() && !usesWatermarks ? limit.timeMs() : WatermarkInput.NONE;
    }

    /** Makes the time that holds have postponed survive a restart. An {@link IdleOperator} reads it too. */
    public void keepPostponed(OperatorTimes kept, String name) {
        kept.keepAside(
                name + OperatorTimes.POSTPONED,
                () -> Math.max(
                        hasOwnTime() ? passedMs : WatermarkInput.NONE,
                        postponedMs > timeMs ? postponedMs : WatermarkInput.NONE),
                committedMs -> postponedMs = Math.max(postponedMs, committedMs));
    }

    /** Returns the stream time of an operator after it has received a record. With watermarks it does not change. */
    public long after(long streamTimeMs, long timestampMs) {
        onRecord();
        return usesWatermarks || timestampMs <= streamTimeMs
                ? streamTimeMs
                : Math.max(streamTimeMs, timeOf(timestampMs));
    }

    /** Notes that the operator is not idle. */
    public void onRecord() {
        received++;
    }

    /**
     * Declares the stream time of an operator that closes windows or releases records.
     *
     * @param earliestMs returns the earliest timestamp that a result of a further record can have
     * @param gracePeriodMs a record that is this far behind the time still has all its effects
     */
    public void declareTime(LongSupplier streamTimeMs, LongSupplier earliestMs, long gracePeriodMs) {
        ownTimeMs = streamTimeMs;
        earliestResultMs = earliestMs;
        graceMs = gracePeriodMs;
    }

    /**
     * Replaces the declared earliest result and grace period by those of the windows that the node suppresses.
     *
     * @param earlyMs for how long a window is still open after the node has forwarded it
     */
    public void declareSuppressed(List<EventClock> aggregations, long earlyMs) {
        windows = aggregations;
        windows.forEach(each -> each.isSuppressed = true);
        if (windows.size() == 1 && windows.get(0).graceMs == graceMs) {
            nextEffectMs = windows.get(0).nextEffectMs;
        }
        graceMs = windows.stream().mapToLong(each -> each.graceMs).min().orElse(0) - earlyMs;
    }

    /** Returns true if a later node {@linkplain #declareSuppressed suppresses} the windows of this one until they close. */
    public boolean isSuppressed() {
        return isSuppressed;
    }

    /**
     * Declares that most watermarks change nothing for the node, so that it need not receive them
     * (docs/internals/design/time.md).
     *
     * @param afterMs returns, for the node's time, the least watermark that can cause a result or make a record late
     */
    public void declareNextEffect(LongUnaryOperator afterMs) {
        nextEffectMs = afterMs;
    }

    /** Declares that the node can observe each watermark. This is the default for nodes with stores or timers. */
    public void observeEachWatermark() {
        nextEffectMs = timeMs -> Long.MIN_VALUE;
    }

    boolean hasOwnTime() {
        return ownTimeMs != NO_TIME;
    }

    long ownTimeMs() {
        return ownTimeMs.getAsLong();
    }

    /** Returns the stream time without holds. The end of the input can set a future one. */
    long unheldMs() {
        return Math.max(postponedMs, isFuture.test(ownTimeMs()) ? passedMs : ownTimeMs());
    }

    /** Returns the time that all suppressed windows would have without holds, or -1. */
    long ofWindowsMs() {
        long leastMs = windows.isEmpty() ? WatermarkInput.NONE : Long.MAX_VALUE;
        for (int i = 0; i < windows.size(); i++) {
            leastMs = Math.min(leastMs, windows.get(i).unheldMs());
        }
        return leastMs;
    }

    /** Returns true if the records since the last call have begun a hold before the one that later nodes know. */
    boolean takeEarlierHold() {
        boolean isUnchanged = received == checkedReceived && hasOwnTime();
        checkedReceived = received;
        return !isUnchanged && ownHoldMs() < heldMs;
    }

    /** Returns the earliest timestamp that the node can still forward. With watermarks, further records do not count. */
    long ownHoldMs() {
        long oldestMs = ownHold.getAsLong();
        if (usesWatermarks || ownTimeMs() < 0) {
            return oldestMs;
        }
        long earliestMs = windows.isEmpty() ? earliestResultMs.getAsLong() : 0;
        for (int i = 0; i < windows.size(); i++) {
            earliestMs = Math.max(earliestMs, windows.get(i).earliestResultMs.getAsLong());
        }
        return Math.min(oldestMs, Math.max(0, earliestMs));
    }

    /**
     * Declares that the node may forward records later with their old timestamps.
     *
     * @param oldestMs returns a time that is not after any of them, including those of an earlier run, or {@link
     *     HeldTimes#NOTHING}. It is called often, between records
     */
    public void declareHeld(LongSupplier oldestMs) {
        ownHold = oldestMs;
    }

    /** Like {@link #declareHeld(LongSupplier)}, with a faster way to find out whether there are any records. */
    public void declareHeld(LongSupplier oldestMs, BooleanSupplier hasRecords) {
        ownHold = oldestMs;
        isHolding = hasRecords;
    }

    /** Declares that the node aggregates windows, and may still change those from a time on; see {@link JoinLimit}. */
    public void declareOpen(LongSupplier firstMs, long retentionMs) {
        openRetentionMs = retentionMs;
        firstOpenMs = firstMs;
    }

    long firstOpenMs() {
        return firstOpenMs.getAsLong();
    }

    /** Returns true if the node has declared held records or open windows. */
    boolean hasDeclared() {
        return ownHold != NOTHING || hasWindows();
    }

    boolean hasWindows() {
        return firstOpenMs != NOTHING;
    }

    /** Returns true if the node holds records now. */
    public boolean isHolding() {
        return isHolding.getAsBoolean();
    }

    /** Returns a watermark that holds for all further records behind the node, apart from held ones. */
    public long watermarkMs() {
        return watermarkMs;
    }

    /** Returns a time that is not after any record that is held before the node or in it. */
    public long heldMs() {
        return heldMs;
    }
}

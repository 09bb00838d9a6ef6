package io.splashdam.streams.engine.time;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * The event time of one node. It never passes a record that is held before the node, and a timestamp in the future does
 * not advance it. Its {@link TaskClock} sets it between records.
 *
 * <p>Pure. Owned by the task's thread.
 */
public final class EventClock {
    private static final LongSupplier NOTHING = () -> HeldTimes.NOTHING;

    final String node;
    private final boolean usesWatermarks;
    private final LongPredicate isFuture;

    /** The nodes for whose held records this one {@linkplain HoldGraph waits}. */
    final List<EventClock> inputs = new ArrayList<>();

    /** What is held in other tasks before a source. */
    final List<LongSupplier> holdsBefore = new ArrayList<>();

    BooleanSupplier knowsHoldsBefore = () -> true;

    LongSupplier ownHold = NOTHING;

    private LongSupplier firstOpenMs = NOTHING;

    /** The retention of the node's {@linkplain #declareOpen windows}. */
    long openRetentionMs;

    private BooleanSupplier isHolding = () -> ownHold.getAsLong() != HeldTimes.NOTHING;

    /** The oldest timestamp that is held before the node. */
    long heldBeforeMs = HeldTimes.NOTHING;

    /** The oldest timestamp that is held before the node or in it. */
    long heldMs = HeldTimes.NOTHING;

    /** The watermark of the sources, without any holds. */
    long watermarkMs = WatermarkInput.NONE;

    /** The last watermark that the operator has received. */
    long timeMs = WatermarkInput.NONE;

    private boolean isStopped;

    /** The greatest timestamp that has not advanced the time, because the clock is stopped. */
    private long latestMs = WatermarkInput.NONE;

    /** The greatest timestamp that has not advanced stream time, because records were held before the node. */
    long postponedMs = WatermarkInput.NONE;

    EventClock(String node, boolean usesWatermarks, LongPredicate isFuture) {
        this.node = node;
        this.usesWatermarks = usesWatermarks;
        this.isFuture = isFuture;
    }

    /** Lets neither records nor watermarks advance the time. */
    public void stop(OperatorTimes kept) {
        isStopped = true;
        kept.keep(node + " stopped", () -> latestMs, timeMs -> latestMs = Math.max(latestMs, timeMs));
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Returns the time that a stopped clock would have if it ran. */
    public long dueMs() {
        return Math.min(usesWatermarks ? watermarkMs : latestMs, heldBeforeMs);
    }

    /** Returns true if a timestamp may advance the time, unless records are held. A stopped clock only notes it. */
    public boolean admits(long timestampMs) {
        if (isFuture.test(timestampMs)) {
            return false;
        }
        if (isStopped) {
            latestMs = Math.max(latestMs, timestampMs);
        }
        return !isStopped;
    }

    /** Returns the time to which a timestamp may advance the node, or -1. The rest follows when the holds end. */
    public long timeOf(long timestampMs) {
        if (!admits(timestampMs)) {
            return WatermarkInput.NONE;
        }
        if (timestampMs > heldBeforeMs) {
            postponedMs = Math.max(postponedMs, timestampMs);
        }
        return Math.min(timestampMs, heldBeforeMs);
    }

    /** Makes the time that holds have postponed survive a restart. */
    public void keepPostponed(OperatorTimes kept, String name) {
        kept.keepAside(
                name + OperatorTimes.POSTPONED,
                () -> postponedMs > timeMs ? postponedMs : WatermarkInput.NONE,
                committedMs -> postponedMs = Math.max(postponedMs, committedMs));
    }

    /** Returns the stream time of an operator after it has received a record. With watermarks it does not change. */
    public long after(long streamTimeMs, long timestampMs) {
        return usesWatermarks || timestampMs <= streamTimeMs
                ? streamTimeMs
                : Math.max(streamTimeMs, timeOf(timestampMs));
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
        return ownHold != NOTHING || firstOpenMs != NOTHING;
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

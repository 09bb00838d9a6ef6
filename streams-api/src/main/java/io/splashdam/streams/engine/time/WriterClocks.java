package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Combines the times of the writers of one partition. They are combined again only if one has changed, which most records
 * do not cause.
 *
 * <p>Pure. Owned by the stream thread.
 */
final class WriterClocks implements WatermarkInput {
    private final List<WriterClock> writers = new ArrayList<>();
    private final CombinedWatermark watermark = new CombinedWatermark();
    private final long boundMs;
    private long heldMs = HeldTimes.NOTHING;
    private long passedMs = NONE;
    private long resumedHeldMs = HeldTimes.NOTHING;
    private long resumedStoppedMs = HeldTimes.NOTHING;
    private LongSupplier readerMs = () -> NONE;
    private boolean hasChanged;
    private boolean areKnown;

    /** @param boundMs see {@link OrderPlan#watermarkBoundMs} */
    WriterClocks(long boundMs) {
        this.boundMs = boundMs;
    }

    /** Adds a writer whose records are read into a timed position. */
    WriterClock add(TimedPosition record) {
        WriterClock writer = new WriterClock(record, boundMs, this::earlierHoldMs, () -> hasChanged = true);
        writer.setStopped(resumedStoppedMs);
        writers.add(writer);
        watermark.add(writer);
        areKnown = false;
        hasChanged = true;
        return writer;
    }

    void setReaderTime(LongSupplier timeMs) {
        readerMs = timeMs;
    }

    /** Continues from the {@link #heldToCommitMs} of an earlier run. */
    void resume(long committedHeldMs) {
        resumedHeldMs = committedHeldMs;
    }

    /** Continues from the {@link #stoppedMs} of an earlier run. */
    void resumeStopped(long committedMs) {
        resumedStoppedMs = committedMs;
        writers.forEach(writer -> writer.setStopped(committedMs));
    }

    /** Returns the earliest {@link Promise#stoppedMs} of the writers. */
    long stoppedMs() {
        return writers.stream().mapToLong(WriterClock::stoppedMs).reduce(HeldTimes.NOTHING, Math::min);
    }

    /**
     * Returns the hold of the earlier run if a promise up to this logical time is older than the promise of that run. A
     * writer promises only what it has processed, and its unread input may contain records that were held.
     */
    long earlierHoldMs(long promisedTimeMs) {
        return promisedTimeMs < readerMs.getAsLong() ? resumedHeldMs : HeldTimes.NOTHING;
    }

    /** Like {@link #heldMs}, but a writer that is not known yet has the hold of the earlier run. */
    long heldToCommitMs() {
        return writers.stream()
                .mapToLong(writer -> writer.isKnown() ? writer.heldMs() : resumedHeldMs)
                .reduce(HeldTimes.NOTHING, Math::min);
    }

    private WriterClocks updated() {
        if (hasChanged) {
            hasChanged = false;
            watermark.update();
            heldMs = HeldTimes.NOTHING;
            for (WriterClock writer : writers) {
                heldMs = Math.min(heldMs, writer.heldMs());
                passedMs = Math.max(passedMs, writer.passedMs());
            }
        }
        return this;
    }

    @Override
    public long watermarkMs() {
        return updated().watermark.watermarkMs();
    }

    @Override
    public boolean isIdle() {
        return updated().watermark.isIdle();
    }

    /** Returns true if a record or a promise of each writer has arrived since the start. */
    boolean areKnown() {
        areKnown = areKnown || writers.stream().allMatch(WriterClock::isKnown);
        return areKnown;
    }

    /** See {@link WriterTime#passedMs}. */
    long passedMs() {
        return updated().passedMs;
    }

    /** Returns a time that is not after any record that a writer holds. */
    long heldMs() {
        return updated().heldMs;
    }

    /** Returns the logical time up to which no writer has further records. All their records must have been processed. */
    long promisedTimeMs() {
        return writers.stream().mapToLong(WriterClock::promisedTimeMs).reduce(Long.MAX_VALUE, Math::min);
    }
}

package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.PromiseQueue;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.util.function.LongUnaryOperator;

/**
 * What a reader knows about one writer of its partition: from the writer's next record, or else from the last one and from
 * promises.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class WriterClock implements WatermarkInput {
    private final PromiseQueue promises = new PromiseQueue();
    private final TimedPosition record;
    private final long boundMs;
    private final LongUnaryOperator earlierHold;
    private final Runnable onChange;

    /** The round of the last record that has been read. */
    private long round;

    private long promisedTimeMs = NONE;
    private long watermarkMs = NONE;
    private long passedMs = NONE;
    private boolean isIdle;
    private boolean isKnown;

    /** Is true until a record or a promise is at least as new as what an earlier run knew about the writer. */
    private boolean isBehindEarlierRun = true;

    /** After a restart, the writer may hold anything until its first record or promise has arrived. */
    private long heldMs = NONE;

    /** See {@link Promise#stoppedMs}. Only a promise ends this hold, and a record does not. */
    private long stoppedMs = HeldTimes.NOTHING;

    /** @param earlierHold see {@link WriterClocks#earlierHoldMs} */
    WriterClock(TimedPosition record, long boundMs, LongUnaryOperator earlierHold, Runnable onChange) {
        this.earlierHold = earlierHold;
        this.record = record;
        this.boundMs = boundMs;
        this.onChange = onChange;
    }

    /** See {@link PromiseQueue#add}. */
    public void add(long endOffset, Promise next) {
        promises.add(endOffset, next);
    }

    /** Called when a record has been read into the timed position. */
    public void onRecord(long ofRound) {
        round = ofRound;
        isBehindEarlierRun = false;
        // While a record waits, the watermark of its task stays behind its logical time anyway.
        boolean isImplied = record.watermarkMs() >= record.position().timeMs() - boundMs;
        set(isImplied ? Long.MAX_VALUE : record.watermarkMs(), false, record.heldMs());
    }

    /** Called when all records of the writer before an offset have been processed, and no later one has been read. */
    public void onEmpty(long offset) {
        Promise promise = promises.at(offset);
        if (round == 0 && promise.round() == 0) {
            return;
        }
        promisedTimeMs = promise.position().timeMs();
        // A writer that has not completed a round may still work on the input that an earlier run has passed over.
        setStopped(promise.completedRound() == 0 ? Math.min(stoppedMs, promise.stoppedMs()) : promise.stoppedMs());
        long earlierMs = isBehindEarlierRun && promise.completedRound() == 0
                ? earlierHold.applyAsLong(promisedTimeMs)
                : HeldTimes.NOTHING;
        isBehindEarlierRun = earlierMs != HeldTimes.NOTHING;
        WriterTime promised = promise.time();
        if (promised.passedMs() > passedMs) {
            passedMs = promised.passedMs();
            onChange.run();
        }
        // A promise may have been made before the last record was written.
        boolean isNewer = promise.lowerBound(round).compareTo(record.position()) >= 0;
        long promisedHeldMs = isNewer ? promised.heldMs() : Math.min(promised.heldMs(), record.heldMs());
        set(
                Math.max(record.watermarkMs(), promised.watermarkMs()),
                isNewer && promised.isIdle(),
                Math.min(promisedHeldMs, earlierMs));
    }

    /** Returns the promise about the records from an offset on. The offset must not decrease. */
    public Promise promiseAt(long offset) {
        return promises.at(offset);
    }

    void setStopped(long timeMs) {
        if (timeMs != stoppedMs) {
            stoppedMs = timeMs;
            onChange.run();
        }
    }

    long stoppedMs() {
        return stoppedMs;
    }

    private void set(long nextWatermarkMs, boolean isIdleNow, long nextHeldMs) {
        isKnown = true;
        if (nextWatermarkMs != watermarkMs || isIdleNow != isIdle || nextHeldMs != heldMs) {
            watermarkMs = nextWatermarkMs;
            isIdle = isIdleNow;
            heldMs = nextHeldMs;
            onChange.run();
        }
    }

    @Override
    public long watermarkMs() {
        return watermarkMs;
    }

    @Override
    public boolean isIdle() {
        return isIdle;
    }

    /** Returns true if a record or a promise has arrived since the start. */
    boolean isKnown() {
        return isKnown;
    }

    long passedMs() {
        return passedMs;
    }

    long heldMs() {
        return Math.min(heldMs, stoppedMs);
    }

    /** Returns the logical time up to which the writer has no further records, as of the last {@link #onEmpty}. */
    long promisedTimeMs() {
        return promisedTimeMs;
    }
}

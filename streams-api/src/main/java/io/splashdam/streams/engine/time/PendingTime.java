package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.order.PromiseQueue;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.function.LongUnaryOperator;

/**
 * A time that a task has learned from the commits of other tasks. Like a record, it must not overtake the older records
 * of any input of the task.
 *
 * <p>Pure. Owned by the stream thread.
 */
final class PendingTime {
    private long targetMs = WatermarkInput.NONE;
    private long reachedMs = WatermarkInput.NONE;
    private long round;

    /**
     * Sets the next time, unless one is pending. Under load, a task never has the promises of the latest round.
     *
     * @param ofRound a {@linkplain PromiseQueue round} that has read the ends of the inputs after the time was committed
     */
    void offer(long timeMs, long ofRound) {
        if (!isPending()) {
            targetMs = timeMs;
            round = ofRound;
        }
    }

    /** @param lowerBoundMs returns the logical time up to which the task has processed the records of a round */
    void advance(LongUnaryOperator lowerBoundMs) {
        if (isPending()) {
            reach(lowerBoundMs.applyAsLong(round));
        }
    }

    /** Notes that the records before a logical time have been processed. */
    void reach(long timeMs) {
        reachedMs = Math.max(reachedMs, Math.min(targetMs, timeMs));
    }

    boolean isPending() {
        return targetMs > reachedMs;
    }

    long reachedMs() {
        return reachedMs;
    }
}

package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.order.PostponedSteps;
import org.jspecify.annotations.Nullable;

/** Processes the records of one node of a topology. Owned by the task's thread. */
public interface Operator {
    /** About this many records are forwarded at {@link #nextClosingMs}. */
    int CLOSING_STEP_RECORDS = PostponedSteps.CLOSING_RECORDS;

    /** Processes a record, and forwards each result as soon as it exists. */
    void process(Row in);

    /**
     * Announces keys that are likely to come next, so that their entries can be loaded together. This is only a hint:
     * it must not change a result or call a function of the application. Operators that keep the key pass it on.
     */
    default void readAhead(NextKeys keys) {}

    /** Forwards the results that were held back until the commit. Called at the beginning of each commit. */
    default void flush() {}

    /**
     * Advances event time to the watermark: no records before it are expected any more. The value grows with each call.
     * Called only in tasks {@linkplain TaskProgress#usesWatermarks that use watermarks}, and for upstream operators
     * first. An operator that holds records calls {@link io.splashdam.streams.engine.time.EventClock#declareHeld}.
     *
     * @return true if records were forwarded
     */
    default boolean onWatermark(long watermarkMs) {
        return false;
    }

    /**
     * Advances to a stream time that held records have postponed (docs/internals/order.md#holds), and returns true if that has forwarded
     * records. Unlike a watermark, it must not expire entries that other users of a store still need. It is called twice
     * with each time, because the time of a shared store waits for the holds of later nodes.
     */
    default boolean catchUp(long timeMs) {
        return false;
    }

    /**
     * Closes all windows that hold records and forwards everything that waits for time to advance. Called when the
     * input has ended and everything has been committed, once for each operator, upstream operators first. Windows that
     * were closed here stay closed after a restart.
     *
     * @return true if anything has changed
     */
    default boolean endInput() {
        return false;
    }

    /**
     * Returns a watermark at which {@link #onWatermark} forwards the oldest of the held records, or {@code Long.MAX_VALUE}
     * if few are left. It is greater than all watermarks so far. Windows that a hold has kept open close in these steps.
     */
    default long nextClosingMs() {
        return Long.MAX_VALUE;
    }

    /** Counts the results that wait for event time to advance. Called between records, and must not change any result. */
    default void countWaiting(WaitingCount count) {}

    /** Returns what takes back the dead letters of this operator, or null if it has none. */
    default @Nullable ReplayTarget replayTarget() {
        return null;
    }

    /** Releases all resources. Called once, when the task is closed. */
    default void close() {}
}

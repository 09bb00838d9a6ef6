package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.processor.TaskId;

/** What the classes of this package need from a task, which depends on them. Owned by the task's thread. */
public interface TimedTask {
    TaskId id();

    TaskClock clock();

    /** Calls {@link TaskClock#advance} with the operators of the task, whose failures it throws. */
    boolean advanceClocks(long logicalTimeMs);

    /** See {@link Sequencer#afterRelease}. */
    void afterCalls(Runnable action);

    /** Returns true if no record waits for an asynchronous call that needs order. */
    boolean isSettled();

    /** Returns the stream time in milliseconds, or -1 before the first record. */
    long streamTimeMs();

    /** Continues from the stream time of an earlier run. Called before the first record. */
    void resumeStreamTime(long timeMs);

    OperatorTimes operatorTimes();
}

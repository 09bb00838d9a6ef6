package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.watermark.OperatorTimes;

/**
 * Holds the time of the newest record, of any key, that a {@link KeyFunction} has got and no longer keeps. An absence before that time is unknown.
 * The time is committed with the offsets. Owned by the task's thread.
 */
public final class ForgottenTime {
    private long timeMs = TaskProgress.NONE;

    public ForgottenTime(TaskProgress progress, TimerOperator.Config config) {
        progress.operatorTimes()
                .keepAside(progress.storedName(config.stateStore()) + OperatorTimes.FORGOTTEN, this::timeMs, this::add);
    }

    public void add(long timestampMs) {
        timeMs = Math.max(timeMs, timestampMs);
    }

    /** Returns -1 if nothing has been forgotten. */
    public long timeMs() {
        return timeMs;
    }
}

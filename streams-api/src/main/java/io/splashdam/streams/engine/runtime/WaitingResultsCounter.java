package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.Task;
import java.time.InstantSource;

/**
 * Decides when the tasks of a thread count their waiting results (docs/internals/design/operators.md). Owned by the
 * stream thread.
 */
final class WaitingResultsCounter {
    private static final long MIN_PAUSE_MS = 1_000;

    /** A pause is this many times as long as the count before it. */
    private static final int PAUSE_FACTOR = 200;

    private final InstantSource clock;
    private long endedMs;
    private long pauseMs = MIN_PAUSE_MS;

    WaitingResultsCounter(InstantSource clock) {
        this.clock = clock;
        this.endedMs = clock.millis();
    }

    void countIfDue(TaskEngine engine) {
        if (Math.abs(clock.millis() - endedMs) >= pauseMs) {
            count(engine);
        }
    }

    void count(TaskEngine engine) {
        long begunMs = clock.millis();
        engine.committer().tasks().forEach(Task::countWaitingResults);
        endedMs = clock.millis();
        pauseMs = Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (endedMs - begunMs));
    }
}

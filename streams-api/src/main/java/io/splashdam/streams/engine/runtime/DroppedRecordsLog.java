package io.splashdam.streams.engine.runtime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns about the records that the tasks of a stream thread have dropped. Owned by this thread. */
final class DroppedRecordsLog {
    private static final Logger log = LoggerFactory.getLogger(StreamThread.class);

    private static final long INTERVAL_MS = 10_000;

    private final String threadName;
    private long loggedCount;
    private long nextLogMs;

    DroppedRecordsLog(String threadName) {
        this.threadName = threadName;
    }

    /** Logs the first dropped records at once, and later ones at most every ten seconds. */
    void update(RunningTasks tasks, long nowMs) {
        if (nowMs < nextLogMs && nowMs > nextLogMs - 2 * INTERVAL_MS) {
            return;
        }
        long dropped = tasks.droppedCount();
        if (dropped > loggedCount) {
            log.warn(
                    "{}: {} records have been dropped, {} of them since the last report. They were too late for their"
                            + " window, had no key or value that an operator needs, or were skipped by an exception"
                            + " handler. By operator: {}. A longer grace period, or watermarks, keep late records",
                    threadName,
                    dropped,
                    dropped - loggedCount,
                    tasks.droppedByNode());
            nextLogMs = nowMs + INTERVAL_MS;
        }
        // The number decreases when tasks are removed.
        loggedCount = dropped;
    }
}

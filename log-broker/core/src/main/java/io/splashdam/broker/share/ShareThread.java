package io.splashdam.broker.share;

import io.splashdam.broker.coordinator.ClockReading;

/** Represents the thread that owns the share partitions, with its clock. Tests run it by hand. */
interface ShareThread {
    /** Returns the current time. */
    ClockReading now();

    /** Runs a task on the thread, after those that are queued. Can be called by any thread. */
    void execute(Runnable task);

    /** Runs a task on the thread after a delay. Returns an action that cancels it. */
    Runnable schedule(Runnable task, long delayMs);
}

package io.splashdam.broker.follower;

/** Runs the delayed and the blocking tasks of replication, one at a time. Thread-safe. */
public interface Scheduler {
    /** Returns the time of a monotonic clock. */
    long nowMs();

    /** Runs a task after a delay, never within this call. Tasks are dropped after the broker has stopped. */
    void schedule(long delayMs, Runnable task);
}

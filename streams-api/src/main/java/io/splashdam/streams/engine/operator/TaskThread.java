package io.splashdam.streams.engine.operator;

/**
 * Represents the thread that runs a task. Operators use it to be called again when an asynchronous result is available.
 */
public interface TaskThread {
    /** Returns the time of a monotonic clock in milliseconds. Its origin is arbitrary. */
    long nowMs();

    /**
     * Returns true if work that can be continued later should stop, because the thread has to return to its loop, or a
     * task holds too many asynchronous calls.
     */
    boolean shouldYield();

    /** Reports changes that a cache holds, because the next commit has to forward them. */
    void onChangesCached(int count);

    /**
     * Wakes up the thread, so that it calls {@link DeferringOperator#forwardReady} soon. May be called by any thread.
     */
    void wakeup();

    /** Blocks until {@link #wakeup} is called or {@link #nowMs} has reached a time. */
    void await(long untilMs);
}

package io.splashdam.broker.ring;

/**
 * Represents an operation that must be ordered with the appends, such as a truncation, a retention run or the closing
 * of a log.
 */
public interface AppendTask {
    /** Runs on the append thread, after everything that was published before has been written. */
    void run(long nowMs);

    /** Called on the flush thread, after everything that was published before has been flushed and acknowledged. */
    default void onFlushed() {}
}

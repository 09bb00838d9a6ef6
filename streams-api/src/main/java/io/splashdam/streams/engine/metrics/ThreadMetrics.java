package io.splashdam.streams.engine.metrics;

import java.util.function.Supplier;

/**
 * Records the group {@code stream-thread-metrics} of one thread. The thread reports the end of each step of its loop;
 * the step has taken the time since the previous report.
 *
 * <p>Owned by the stream thread.
 */
public interface ThreadMetrics extends AutoCloseable {
    /** Records nothing. */
    ThreadMetrics NONE = new ThreadMetrics() {};

    /** Creates the metrics of a thread. {@code state} is called by the threads that read them. */
    static ThreadMetrics of(AppMetrics metrics, String thread, Supplier<ThreadState> state) {
        return metrics.hasBuiltIn() ? new RecordedThreadMetrics(metrics, thread, state) : NONE;
    }

    /** Begins a step. The time since the previous report belongs to none. */
    default void begin() {}

    /** Called after a poll. */
    default void polled(int records) {}

    /** Called after records have been processed. */
    default void processed(int records) {}

    /** Called after punctuators have run. */
    default void punctuated() {}

    /** Called after a commit has been started, or has been completed if the thread waits for it. */
    default void committed() {}

    /** Called when the number of the thread's tasks may have changed. */
    default void tasks(long created, long closed) {}

    @Override
    default void close() {}
}

package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;

/**
 * Represents a load that can run several times, against a broker over the network or in this process. Used by one
 * thread.
 */
public interface Load extends AutoCloseable {
    /** Returns the name in the results. */
    String name();

    /** Returns the durability of the topic: {@code fsync} or {@code os}. */
    String durability();

    /** Returns how many requests the clients have sent so far according to their metrics, or 0 if they are not counted. */
    default long requests() {
        return 0;
    }

    /** Does the work before a run that is not to be measured, such as connecting. */
    default void prepare() {}

    /** Runs the plan. Returns when all records are completed, or when the meter has recorded a failure. */
    void run(LoadPlan loadPlan, Meter meter) throws Exception;

    @Override
    void close();
}

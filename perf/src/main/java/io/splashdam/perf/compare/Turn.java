package io.splashdam.perf.compare;

import java.util.Map;

/** Represents one prepared run of a workload on one side. */
public interface Turn extends AutoCloseable {
    /** Returns the settings that matter for the result, such as {@code acks=all, linger.ms=5}. */
    String settings();

    /** Returns what an acknowledgement means: {@code fsync} if the record was forced to disk, otherwise {@code os}. */
    String durability();

    /**
     * Runs the workload once, checks its output, and returns its figures in the order in which they are shown. A figure
     * that is unknown on this side is left out.
     */
    Map<Metric, Double> measure() throws Exception;

    /** Deletes the topics and files of this turn. */
    @Override
    void close();
}

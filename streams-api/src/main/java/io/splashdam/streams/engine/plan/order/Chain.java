package io.splashdam.streams.engine.plan.order;

import java.util.List;
import java.util.Set;

/**
 * Connects a pipeline with the separately started applications that it has found or that may find it
 * (docs/internals/order.md#separate-applications).
 *
 * @param writers the found applications before the pipeline
 * @param outputs the topics that the pipeline announces
 * @param claimed the outputs in which this application may leave out the {@code WriterHeader}
 * @param hasWindowsBehind true if a running application with windows gets the records of the pipeline
 */
public record Chain(
        List<OrderedApplication> writers, Set<String> outputs, Set<String> claimed, boolean hasWindowsBehind) {
    public static final Chain NONE = new Chain(List.of(), Set.of(), Set.of(), false);

    /** A found writer is no longer awaited after it has been silent, or has delayed others, for this time. */
    public static final long MAX_WAIT_MS = 300_000;

    /** Returns true if an application is one of the {@link #writers}. */
    boolean hasWriter(String applicationId) {
        return writers.stream().anyMatch(writer -> writer.id().equals(applicationId));
    }
}

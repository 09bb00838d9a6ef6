package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.ResetReport;
import java.util.Set;

/**
 * Describes a reset. It is a step of a recalculation, or the command for an application without a pipeline.
 *
 * @param emptied the topics that are deleted and created again
 * @param kept the topics that are not internal, although their names say so
 * @param isRecalculation true if the reset is a step of a recalculation, which has chosen all applications and topics
 */
public record ResetOperation(
        Set<String> applications,
        Start start,
        Set<String> emptied,
        Set<String> kept,
        boolean isDryRun,
        boolean isRecalculation)
        implements Operation {
    /** Returns the reset with which a recalculation discards some results. There may be no applications. */
    public static ResetOperation ofRecalculation(Set<String> applications, Set<String> emptied) {
        return new ResetOperation(applications, Start.BEGINNING, emptied, Set.of(), false, true);
    }

    @Override
    public ResetReport run(Request request) {
        return new Reset(request, this).run();
    }
}

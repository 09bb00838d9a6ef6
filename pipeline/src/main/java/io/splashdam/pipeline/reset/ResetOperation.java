package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.ResetOptions;
import io.splashdam.pipeline.ResetReport;
import java.util.Set;

/**
 * Describes a reset. {@link ResetOptions} explains the choices.
 *
 * @param isRecalculation true if the reset is a step of a recalculation, which has chosen all applications and topics
 */
public record ResetOperation(
        Set<String> applications,
        Start start,
        boolean rereadsSources,
        Set<String> emptied,
        Set<String> kept,
        boolean isDryRun,
        boolean isRecalculation)
        implements Operation {
    /** Returns the reset with which a recalculation discards some results. There may be no applications. */
    public static ResetOperation ofRecalculation(Set<String> applications, Set<String> emptied) {
        return new ResetOperation(applications, Start.BEGINNING, false, emptied, Set.of(), false, true);
    }

    @Override
    public ResetReport run(Request request) {
        return new Reset(request, this).run();
    }
}

package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.ResetOptions;
import io.splashdam.pipeline.ResetReport;
import java.util.Set;

/** Describes a reset. {@link ResetOptions} explains the choices. */
public record ResetOperation(
        Set<String> applications,
        Start start,
        boolean rereadsSources,
        Set<String> emptied,
        Set<String> kept,
        boolean isDryRun)
        implements Operation {
    @Override
    public ResetReport run(Request request) {
        return new Reset(request, this).run();
    }
}

package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.RescaleOptions;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Describes a rescale. {@link RescaleOptions} explains the choices. */
public record RescaleOperation(int tasks, Set<String> applications, Set<String> keyedStores, boolean isDryRun)
        implements Operation {
    public RescaleOperation {
        if (tasks < 1) {
            throw new PipelineException(Reason.INVALID, Remedy.tasks(tasks) + ": expected at least 1");
        }
    }

    @Override
    public ResetReport run(Request request) {
        PipelineDefinition definition =
                Objects.requireNonNull(request.definition(), "Expected a topology, but got only an id");
        // The applications of the caller would remember the plans for the earlier state.
        try (var planning = new PipelineInstance(definition, request.cluster().logClient(), new RunSignals())) {
            Function<String, Rescaling> planner = id -> planning.app(id).rescale(tasks, keyedStores);
            return new Rescale(request, this, planner).run();
        }
    }
}

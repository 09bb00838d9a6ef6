package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.runtime.PipelineInstance;
import io.splashdam.pipeline.runtime.PipelineRun;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Resets, saves and rescales a pipeline that is not running. Used by one thread. */
public final class StoppedPipeline {
    private final PipelineParts parts;
    private final Map<String, String> clientSettings;
    private final LogClient logClient;

    /** Uses the connection of a run that has not started, or that has been closed. */
    public StoppedPipeline(PipelineRun run) {
        this.parts = run.definition().parts();
        this.clientSettings = run.definition().clientSettings();
        this.logClient = run.instance().logClient();
    }

    public ResetReport reset(ResetOptions options) {
        return whileStopped(options, (log, request) -> Reset.run(log, request, ResetStages.of(parts, log)));
    }

    public ResetReport savepoint(Path directory, ResetOptions options) {
        return whileStopped(
                options,
                (log, request) -> Savepoint.write(
                        log, request, ResetStages.of(parts, log), ResetStages.tables(parts), directory));
    }

    public ResetReport rescale(int tasks, ResetOptions options) {
        return whileStopped(options, (log, request) -> {
            // The applications of this object would remember the plans for the earlier state.
            try (PipelineInstance planning = new PipelineInstance(parts, log, clientSettings)) {
                return new Rescale(
                                log,
                                request,
                                tasks,
                                (id, keyed) -> planning.apps()
                                        .get(parts.indexOf(id))
                                        .unwrap(Lifecycle.class)
                                        .rescale(tasks, keyed))
                        .run(ResetStages.of(parts, log));
            }
        });
    }

    private ResetReport whileStopped(ResetOptions options, BiFunction<LogClient, Request, ResetReport> command) {
        UnaryOperator<String> idOf =
                name -> parts.applications().get(parts.indexOf(name)).config().applicationId();
        // A consumer waits for its last fetch when it is closed.
        try (LogClient own = logClient.withSettings(Map.of("fetch.max.wait.ms", 10))) {
            var request = new Request(parts.id(), parts.topics(), idOf, options);
            return request.logNotes(command.apply(own, request));
        } catch (RuntimeException e) {
            throw PipelineRun.failure(e);
        }
    }
}

package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** A reset, a savepoint, a rollback, a rescale or a move, with the choices of the user. */
public interface Operation {
    /** Executes the operation, or only plans it. */
    ResetReport run(Request request);

    /** Returns true if the steps are only reported. */
    boolean isDryRun();

    /** Runs on the connection of a run that has not started, or that has been closed. */
    default ResetReport onPipeline(PipelineInstance instance, Duration timeout, Consumer<String> progress) {
        instance.restoreOffsets(!isDryRun());
        // A consumer waits for its last fetch when it is closed.
        try (LogClient log = instance.logClient().withSettings(Map.of("fetch.max.wait.ms", 10))) {
            return run(Request.of(log, instance.definition(), timeout, progress));
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    /** Runs on an application whose topology is unknown. */
    default ResetReport onApplication(
            LogClient log, String id, Path stateDirectory, Duration timeout, Consumer<String> progress) {
        var copies = new GroupOffsets.Copies(log);
        copies.addApplication(id);
        copies.restore(!isDryRun());
        try {
            return run(Request.of(log, id, stateDirectory, timeout, progress));
        } finally {
            copies.save();
        }
    }
}

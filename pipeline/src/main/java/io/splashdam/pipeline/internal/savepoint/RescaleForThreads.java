package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.TasksForThreads;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rescales state that has one task when its application gets more threads (docs/internals/design/exchange.md).
 * {@link TasksForThreads} chooses the number. Used by the thread that runs the pipeline.
 */
public final class RescaleForThreads {
    private static final Logger log = LoggerFactory.getLogger(RescaleForThreads.class);

    private RescaleForThreads() {}

    /** Called before an instance starts. If the rescale is not possible, the instance runs with the tasks that it has. */
    public static void apply(PipelineInstance instance) {
        for (PipelineApplication application : instance.definition().graph().applications()) {
            TasksForThreads.of(instance, application).ifPresent(tasks -> rescale(instance, application, tasks));
        }
    }

    private static void rescale(PipelineInstance instance, PipelineApplication application, int tasks) {
        try {
            if (tasks > 1) {
                log.info("{} has several threads now, so its state is spread over {} tasks", application, tasks);
                var _ = new RescaleOperation(tasks, Set.of(application.id()), Set.of(), false)
                        .onPipeline(instance, Duration.ZERO, log::info);
            }
            new StoredApplication(instance.logClient(), application.id()).forgetOneThread();
        } catch (PipelineException e) {
            log.warn(
                    "{} cannot use all its threads, because its state has not been rescaled: {}",
                    application,
                    e.getMessage());
        }
    }
}

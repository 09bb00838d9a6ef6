package io.splashdam.pipeline.savepoint;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rescales state that has one task when its application gets more threads (ADR 227). It then has as many tasks as the widest topic
 * before the application has partitions. Used by the thread that runs the pipeline.
 */
public final class RescaleForThreads {
    private static final Logger log = LoggerFactory.getLogger(RescaleForThreads.class);

    private RescaleForThreads() {}

    /** Called before an instance starts. If the rescale is not possible, the instance runs with the tasks that it has. */
    public static void apply(PipelineInstance instance) {
        LogClient logClient = instance.logClient();
        for (PipelineApplication application : instance.definition().graph().applications()) {
            var stored = new StoredApplication(logClient, application.id());
            if (application.outline().followedThreads(logClient) > 1 && stored.hasTasksOfOneThread()) {
                rescale(instance, application, stored);
            }
        }
    }

    private static int widestInput(PipelineInstance instance, PipelineApplication application) {
        return Stream.concat(Stream.of(application), instance.definition().graph().upstream(application).stream())
                .flatMap(part -> part.inputs().stream())
                .mapToInt(instance.logClient()::partitionCount)
                .reduce(1, Math::max);
    }

    private static void rescale(PipelineInstance instance, PipelineApplication application, StoredApplication stored) {
        int tasks = widestInput(instance, application);
        try {
            if (tasks > 1) {
                log.info("{} has several threads now, so its state is spread over {} tasks", application, tasks);
                var unused = new RescaleOperation(tasks, Set.of(application.id()), Set.of(), false)
                        .onPipeline(instance, Duration.ZERO, log::info);
            }
            stored.forgetOneThread();
        } catch (PipelineException e) {
            log.warn(
                    "{} cannot use all its threads, because its state has not been rescaled: {}",
                    application,
                    e.getMessage());
        }
    }
}

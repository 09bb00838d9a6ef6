package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.plugin.PluginWorker;
import io.splashdam.pipeline.task.ConnectRunner;
import io.splashdam.streams.engine.log.LogClient;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs the plugins of Kafka Connect in one pipeline. The jars of the distribution provide this service. Any thread may
 * call {@link #close}; the other methods are called by the thread that waits for the pipeline.
 */
public interface PluginRunner {
    /** Lists the steps of a started runner, in their order. */
    enum Step {
        END_SOURCES,
        DRAIN
    }

    /** Begins to open a worker. The result is the address of its REST API, and stays incomplete after a failure. */
    CompletableFuture<String> open(PipelineDefinition definition, LogClient connection, ConnectRunner others);

    /** Begins {@link PluginWorker#start}. The result stays incomplete after a failure. */
    CompletableFuture<?> start(PluginWorker.Load load);

    /** Lets later failures of plugins stop only themselves, as in Kafka Connect. */
    void beginService();

    /** Begins a step. The result stays incomplete after a failure. */
    CompletableFuture<?> begin(Step step);

    /** Returns the first failure of the worker or a plugin, or null. */
    @Nullable
    PipelineException failure();

    /** Commits and stops the plugins. */
    void close();
}

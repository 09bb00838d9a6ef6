package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.task.ConnectorSites;
import io.splashdam.streams.engine.log.LogClient;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the plugins of Kafka Connect in one pipeline. The jars of the distribution provide this service. Any thread may
 * call {@link #close}; the other methods are called by the thread that waits for the pipeline. The future of a step
 * stays incomplete after a failure.
 */
public interface PluginRunner {
    /**
     * Begins to open a worker. The result is the address of its REST API.
     *
     * @param sites show the plugins beside the other connectors
     * @param onFailure gets the first failure of the worker or a plugin, on any thread
     */
    CompletableFuture<String> open(
            PipelineDefinition definition,
            LogClient connection,
            ConnectorSites sites,
            Consumer<PipelineException> onFailure);

    /** Sets what gets each {@link PluginWorker.Gap}, on the thread of the sink's task. Called before {@link #start}. */
    void setGapListener(Consumer<PluginWorker.Gap> listener);

    /** Begins {@link PluginWorker#start}. */
    CompletableFuture<?> start(PluginWorker.Snapshot snapshot);

    /** Lets later failures of plugins stop only themselves, as in Kafka Connect. */
    void beginService();

    /** Begins to stop the sources when they are quiet. */
    CompletableFuture<?> endSources();

    /** Begins to wait until the sinks have written their topics. */
    CompletableFuture<?> drain();

    /** Commits and stops the plugins. */
    void close();
}

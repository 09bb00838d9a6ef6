package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the plugins of Kafka Connect that an instance has, if any. Any thread may read the failure and close it. */
final class Plugins implements AutoCloseable {
    private final PipelineInstance instance;

    private volatile @Nullable PluginRunner runner;

    private volatile @Nullable PipelineException failure;

    private volatile boolean isClosed;

    private String address = "";

    private boolean isStarted;

    Plugins(PipelineInstance instance) {
        this.instance = instance;
    }

    /** Opens a worker if the pipeline has plugins. */
    void open(LogClient connection, RunSignals signals) throws InterruptedException {
        PipelineDefinition definition = instance.definition();
        if (definition.graph().plugins().isEmpty()) {
            return;
        }
        PluginRunner found = ServiceLoader.load(PluginRunner.class)
                .findFirst()
                .orElseThrow(
                        () -> new PipelineException(
                                Reason.NOT_FOUND,
                                definition.graph().plugins()
                                        + ": plugins need the worker of Kafka Connect; put lib/* of the archive on the class path"));
        CompletableFuture<String> opened =
                found.open(definition, connection, instance.connectors().sites(), first -> {
                    failure = first;
                    signals.onChange();
                });
        runner = found;
        if (isClosed) {
            found.close();
        }
        instance.await(opened::isDone);
        address = " connect=" + opened.join();
    }

    /** Returns the field for the line {@code running} after a space, or an empty string. */
    String address() {
        return address;
    }

    /** Starts all plugins, unless that has been done, and waits for their snapshot. */
    void start(PluginWorker.Snapshot snapshot) throws InterruptedException {
        if (!isStarted) {
            isStarted = true;
            await(opened -> opened.start(snapshot));
        }
    }

    /** Begins a step, and waits until it has finished. */
    void await(Function<PluginRunner, CompletableFuture<?>> step) throws InterruptedException {
        PluginRunner opened = runner;
        if (opened != null) {
            instance.await(step.apply(opened)::isDone);
        }
    }

    /** See {@link PluginRunner#setGapListener}. */
    void setGapListener(Consumer<PluginWorker.Gap> listener) {
        Optional.ofNullable(runner).ifPresent(opened -> opened.setGapListener(listener));
    }

    /** See {@link PluginRunner#beginService}. */
    void beginService() {
        Optional.ofNullable(runner).ifPresent(PluginRunner::beginService);
    }

    /** Returns the first failure of the worker or a plugin, or null. */
    @Nullable
    PipelineException failure() {
        return failure;
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(runner).ifPresent(PluginRunner::close);
    }
}

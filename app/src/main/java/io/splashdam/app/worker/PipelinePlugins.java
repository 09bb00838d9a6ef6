package io.splashdam.app.worker;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.runtime.PluginRunner;
import io.splashdam.pipeline.internal.task.ConnectorSites;
import io.splashdam.shell.CommandFailure;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the plugins of a pipeline in a worker of Kafka Connect, for the command and for programs. */
public final class PipelinePlugins implements PluginRunner {
    private volatile @Nullable ConnectWorker worker;
    private @Nullable ConnectorSites others;
    private volatile Runnable stopPushing = () -> {};

    @Override
    public CompletableFuture<String> open(
            PipelineDefinition definition,
            LogClient connection,
            ConnectorSites sites,
            Consumer<PipelineException> onFailure) {
        others = sites;
        try {
            WorkerSettings settings = WorkerSettings.ofPipeline(
                            definition.id(), definition.settings().worker())
                    .requireFiles();
            worker = new ConnectWorker(
                    settings,
                    place(definition, connection, settings),
                    definition.graph().plugins());
        } catch (CommandFailure e) {
            throw convert(e);
        }
        var _ = worker().failure().thenAccept(failure -> onFailure.accept(convert(failure)));
        return worker().open();
    }

    private static WorkerPlace place(PipelineDefinition definition, LogClient connection, WorkerSettings settings) {
        HostBroker host = connection.host();
        if (host != null) {
            Splashdam splashdam = host.unwrap(Splashdam.class);
            return WorkerPlace.inBroker(
                    Broker.of(splashdam), splashdam.directory().orElse(null), () -> splashdam.listen(0));
        }
        KafkaCluster cluster = connection.unwrap(KafkaCluster.class);
        Map<String, Object> client = new HashMap<>(definition.clientSettings());
        client.putAll(cluster.clientConfig());
        return WorkerPlace.at(cluster.bootstrap(), client, settings);
    }

    @Override
    public CompletableFuture<?> start(PluginWorker.Snapshot snapshot) {
        Objects.requireNonNull(others).sites().forEach(worker().shown()::showOn);
        stopPushing = others.pushReports(worker().shown()::pushed);
        return worker().start(snapshot);
    }

    @Override
    public void setGapListener(Consumer<PluginWorker.Gap> listener) {
        worker().setGapListener(listener);
    }

    @Override
    public void beginService() {
        worker().beginService();
    }

    @Override
    public CompletableFuture<?> endSources() {
        return worker().endSources();
    }

    @Override
    public CompletableFuture<?> drain() {
        return worker().drain();
    }

    private static PipelineException convert(CommandFailure failure) {
        Reason reason = switch (failure.exitCode()) {
            case USAGE -> Reason.INVALID;
            case NOT_FOUND -> Reason.NOT_FOUND;
            case UNREACHABLE -> Reason.UNREACHABLE;
            case CONFLICT -> Reason.CONFLICT;
            case OK, FAILED -> Reason.FAILED;
        };
        return new PipelineException(reason, failure.line(), failure);
    }

    @Override
    public void close() {
        stopPushing.run();
        worker().close();
    }

    private ConnectWorker worker() {
        return Objects.requireNonNull(worker);
    }
}

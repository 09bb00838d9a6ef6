package io.splashdam.worker;

import io.splashdam.pipeline.internal.plugin.PluginWorker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.util.SharedTopicAdmin;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Starts and stops the components of a worker. Unlike Kafka's main class, it never ends the process. */
public final class HostedWorker implements PluginWorker {
    private static final long CHECK_MS = 10;

    /** What has been started, the latest first. */
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private @Nullable Components components;

    private record Components(GuardedServer server, Herder herder, DeclaredConnectors declared, Monitor monitor) {}

    @Override
    public String open(PluginWorker.Context context) throws Exception {
        // Many plugins use java.util.logging, whose own output would bypass the filter for secrets.
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        OAuthClients.install();
        Exit.setExitProcedure((status, message) -> {
            var failure = new ConnectException("it has given up; the log has the cause");
            context.listener().onFailure(failure);
            throw failure;
        });
        try {
            Map<String, String> settings = new HashMap<>(context.settings());
            WorkerSettingsProvider.addTo(settings);
            addInterceptor("consumer", SinkTakeover.class, settings);
            addInterceptor("consumer", SinkGaps.class, settings);
            addInterceptor("producer", InitialRows.class, settings);
            SinkGaps.reportTo(context.listener()::onGap);
            started.push(WorkerFile.offer(settings));
            Plugins plugins = PluginScan.load(settings);
            plugins.compareAndSwapWithDelegatingLoader();
            return open(context, plugins, new DistributedConfig(settings));
        } catch (ConfigException e) {
            throw new IllegalArgumentException("a setting of the worker: " + e.getMessage(), e);
        }
    }

    private static void addInterceptor(String client, Class<?> type, Map<String, String> settings) {
        settings.merge(
                client + ".interceptor.classes",
                type.getName(),
                (given, own) -> given.isBlank() ? own : given + "," + own);
    }

    private String open(PluginWorker.Context context, Plugins plugins, DistributedConfig config) throws Exception {
        AvroConverter.workerSettings = config.originals();
        var server = new GuardedServer(config, context.administrators());
        started.push(server::stop);
        // The port is bound first, which proves that an earlier process with this address is dead.
        server.initializeServer();
        try (var leftovers = new Leftovers(config.originals())) {
            leftovers.ofWorker(config, server.isLocal());
        }
        var topics = new SharedTopicAdmin(config.originals());
        started.push(topics);
        Herder herder = Herder.create(config, plugins, topics, server.advertisedUrl(), context);
        var declared = new DeclaredConnectors(context.declared(), config, herder, topics);
        started.push(declared);
        declared.validate();
        var monitor = new Monitor(herder, config, context);
        started.push(monitor);
        components = new Components(server, herder, declared, monitor);
        return server.advertisedUrl().toString().replaceFirst("/$", "");
    }

    @Override
    public void start(Snapshot snapshot) throws ExecutionException, InterruptedException {
        Components open = Objects.requireNonNull(components);
        InitialRows.marks = snapshot.marks();
        open.declared.store();
        open.herder.plugins().compareAndSwapWithDelegatingLoader();
        started.push(open.herder::stop);
        open.herder.start();
        open.server.serve(open.herder, open.monitor);
        while (!open.herder.isReady()) {
            Thread.sleep(CHECK_MS);
        }
        started.push(open.monitor::stop);
        open.monitor.start();
        open.monitor.awaitSnapshot(snapshot, open.declared);
        InitialRows.marks = Map.of();
    }

    @Override
    public void endSources() throws ExecutionException, InterruptedException {
        Objects.requireNonNull(components).monitor.endSources();
    }

    @Override
    public void drain() throws ExecutionException, InterruptedException {
        Objects.requireNonNull(components).monitor.drain();
    }

    @Override
    public void stop() {
        while (!started.isEmpty()) {
            Utils.closeQuietly(started.pop(), "a part of the worker");
        }
    }
}

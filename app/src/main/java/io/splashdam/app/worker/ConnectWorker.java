package io.splashdam.app.worker;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a worker of Kafka Connect, without letting a plugin block its caller. Thread-safe. */
public final class ConnectWorker implements AutoCloseable, PluginWorker.Listener {
    private static final Logger log = LoggerFactory.getLogger(ConnectWorker.class);
    private static final long STOP_TIMEOUT_S = 20;

    /** Shared by the workers that follow each other in a process. */
    private static @Nullable ClassLoader jars;

    private final Secrets secrets = new Secrets();
    private final ShownPlugins shown = new ShownPlugins();
    private final CompletableFuture<CommandFailure> failure = new CompletableFuture<>();
    private volatile boolean isService;
    private volatile Consumer<PluginWorker.Gap> gapListener = _ -> {};
    private final ClassLoader loader = jars();
    private final ExecutorService host = Executors.newSingleThreadExecutor(this::thread);
    private final PluginWorker worker =
            ServiceLoader.load(PluginWorker.class, loader).findFirst().orElseThrow();
    private final ProcessGuard guard = new ProcessGuard(secrets);
    private final PluginWorker.Context context;

    /** @param declared the connectors of a pipeline; the failure of one of them is a {@link #failure} of the worker */
    public ConnectWorker(WorkerSettings settings, WorkerPlace place, List<PluginDefinition> declared) {
        HttpUsers users = settings.requiresLogin() ? place.administrators() : HttpUsers.EVERYONE;
        context = new PluginWorker.Context(settings.complete(place), users, declared, secrets, this);
        secrets.add(context.settings());
    }

    private static synchronized ClassLoader jars() {
        if (jars == null) {
            // Java keeps the first provider of this name, which must not be that of the worker's clients.
            OAuthBearerSaslClientProvider.initialize();
            jars = OptionalJars.WORKER.loader();
        }
        return jars;
    }

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work, "connect-host");
        thread.setContextClassLoader(loader);
        thread.setDaemon(true);
        return thread;
    }

    /** Begins {@link PluginWorker#open}. As with the other calls, either its result or {@link #failure} completes. */
    public CompletableFuture<String> open() {
        return call(() -> worker.open(context));
    }

    /** Begins {@link PluginWorker#start}. */
    public CompletableFuture<Boolean> start(PluginWorker.Snapshot snapshot) {
        return call(() -> {
            worker.start(snapshot);
            return true;
        });
    }

    /** Begins {@link PluginWorker#endSources}. */
    public CompletableFuture<Boolean> endSources() {
        return call(() -> {
            worker.endSources();
            return true;
        });
    }

    /** Begins {@link PluginWorker#drain}. */
    public CompletableFuture<Boolean> drain() {
        return call(() -> {
            worker.drain();
            return true;
        });
    }

    /**
     * Opens and starts the worker, says where it is, and waits for {@code stopped}.
     *
     * @throws CommandFailure if the worker fails first
     */
    public void serve(PrintStream out, CompletableFuture<?> stopped) {
        var _ = open().thenCompose(url -> start(PluginWorker.Snapshot.NONE).thenRun(() -> {
            out.println("running connect=" + url + " ms="
                    + ManagementFactory.getRuntimeMXBean().getUptime());
            out.flush();
        }));
        if (CompletableFuture.anyOf(stopped, failure).join() instanceof CommandFailure failed) {
            throw failed;
        }
    }

    private <T> CompletableFuture<T> call(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        host.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) {
                onFailure(e);
            }
        });
        return result;
    }

    /** Lets the worker outlast later failures of declared connectors. */
    void beginService() {
        isService = true;
    }

    /** Completes with the first failure. */
    public CompletableFuture<CommandFailure> failure() {
        return failure;
    }

    /** Returns the connectors for consoles and metrics. */
    public ShownPlugins shown() {
        return shown;
    }

    @Override
    public void onReports(List<ConnectorReport> reports) {
        shown.update(reports);
    }

    void setGapListener(Consumer<PluginWorker.Gap> listener) {
        gapListener = listener;
    }

    @Override
    public void onGap(PluginWorker.Gap gap) {
        Thread task = Thread.currentThread();
        ClassLoader ofPlugin = task.getContextClassLoader();
        // Our clients of Kafka would otherwise load the classes of the worker.
        task.setContextClassLoader(ConnectWorker.class.getClassLoader());
        try {
            gapListener.accept(gap);
        } finally {
            task.setContextClassLoader(ofPlugin);
        }
    }

    @Override
    public void onConnectorFailure(String connector, Throwable cause) {
        String text = PluginErrors.of(secrets.hide(cause));
        log.debug("Connector {} has failed", connector, cause);
        context.declared().stream()
                .filter(each -> !isService && each.connector().equals(connector))
                .findFirst()
                .ifPresentOrElse(
                        each -> failure.complete(new CommandFailure(ExitCode.FAILED, each + ": " + text, "")),
                        () -> log.error(
                                "Connector {} has failed: {}. When the cause is removed, run `splashdam connectors --restart {}`",
                                connector,
                                text,
                                connector));
    }

    @Override
    public void onFailure(Throwable cause) {
        log.debug("Kafka Connect has failed", cause);
        if (!host.isShutdown()) {
            failure.complete(explain(cause));
        }
    }

    private CommandFailure explain(Throwable thrown) {
        if (thrown instanceof IllegalArgumentException) {
            return CommandFailure.usage(secrets.hide(String.valueOf(thrown.getMessage())), "");
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException) {
                return new CommandFailure(
                        ExitCode.CONFLICT,
                        "Kafka Connect cannot listen on " + context.settings().get("listeners") + ": "
                                + cause.getMessage(),
                        "choose another address");
            }
        }
        return new CommandFailure(ExitCode.FAILED, "Kafka Connect: " + PluginErrors.of(secrets.hide(thrown)), "");
    }

    /** Commits and stops the connectors. Leaves behind what has not stopped after 20 seconds. */
    @Override
    public void close() {
        host.shutdownNow();
        FutureTask<Boolean> stop = new FutureTask<>(() -> {
            boolean isIdle = host.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS);
            worker.stop();
            return isIdle;
        });
        thread(stop).start();
        try {
            stop.get(STOP_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn(
                    "Kafka Connect has not stopped within {} s. Its connectors continue from their last commits",
                    STOP_TIMEOUT_S);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shown.update(List.of());
        guard.close();
    }
}

package io.splashdam.app.server;

import io.splashdam.app.worker.ConnectWorker;
import io.splashdam.app.worker.WorkerOptions;
import io.splashdam.app.worker.WorkerPlace;
import io.splashdam.app.worker.WorkerSettings;
import io.splashdam.broker.Broker;
import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.server.Preloading;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.StopSignal;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.Security;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Implements {@code splashdam broker}, which starts a broker, prints a line when it is ready, and stops it cleanly on
 * SIGTERM.
 */
@Command(
        name = "broker",
        description = "Run a broker until SIGTERM or Ctrl-C. The data directory is created on first use.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam broker",
            "  splashdam broker --data /var/lib/splashdam --listen 127.0.0.1:9092",
            "  splashdam broker --console 127.0.0.1:8080     (then open http://127.0.0.1:8080)",
            "  splashdam broker --schemas 127.0.0.1:8081     (with a schema registry)",
            "  splashdam broker --connect 127.0.0.1:8083 --plugins ./plugins     (with Kafka Connect)",
            "  splashdam broker --config broker.properties --set log.retention.hours=24",
            "  splashdam broker --listen 0.0.0.0:9092 --set advertised.listeners=PLAINTEXT://db1.example:9092",
            "  splashdam broker --set listeners=PLAINTEXT://:9092,PLAINTEXT_HOST://:29092 \\",
            "      --set advertised.listeners=PLAINTEXT://broker:9092,PLAINTEXT_HOST://localhost:29092",
            "  splashdam broker --config kafka/config/server.properties",
            "  splashdam broker --node-id 1 --data d1 --listen 127.0.0.1:9092 \\",
            "      --quorum 1@127.0.0.1:9192,2@127.0.0.1:9193,3@127.0.0.1:9194     (likewise nodes 2 and 3)",
            "  splashdam broker --node-id 4 --data d4 --listen 127.0.0.1:9095 --join 127.0.0.1:9092",
            "  splashdam broker --quorum 1@127.0.0.1:9192     (a single node becomes a cluster; then:)",
            "  splashdam broker --node-id 2 --data d2 --listen 127.0.0.1:9093 \\",
            "      --join 127.0.0.1:9092 --quorum 2@127.0.0.1:9193     (likewise node 3)",
            "",
            "Settings have Kafka's names. --set takes precedence over environment variables such as",
            "SPLASHDAM_LOG_RETENTION_MS, these over the variables of Kafka's container images"
                    + " (KAFKA_ADVERTISED_LISTENERS,",
            "KAFKA_CFG_…), and these over the file of --config.",
            "When the broker is ready, it prints: ready kafka=127.0.0.1:9092 console=http://127.0.0.1:9644 data=DIR ms=412",
            "Several listeners are separated by commas, in the order of the configuration.",
            "A new cluster starts when all nodes of --quorum run. Afterwards, a majority of them is enough.",
            "With --quorum and --set process.roles=controller, a node runs a controller without a broker."
        })
public final class BrokerCommand implements Callable<Integer> {
    private static final long WORKER_RESTART_S = 10;

    private final Terminal terminal;
    private final @Nullable Preloading preloading;

    @Mixin
    private final BrokerOptions options = new BrokerOptions();

    @Mixin
    private final WorkerOptions workerOptions = new WorkerOptions();

    private @Nullable WorkerSettings worker;

    /** Creates the command for its help text. */
    public BrokerCommand(Terminal terminal) {
        this(terminal, null);
    }

    private BrokerCommand(Terminal terminal, @Nullable Preloading preloading) {
        this.terminal = terminal;
        this.preloading = preloading;
    }

    /** Creates the command, and begins to load the classes that a broker needs. */
    public static BrokerCommand preloaded(Terminal terminal) {
        return new BrokerCommand(terminal, new Preloading());
    }

    @Override
    public Integer call() {
        BrokerConfig config = options.config(terminal);
        config.warnings().forEach(warning -> terminal.err().println("warning: " + warning));
        worker = workerOptions.isRequested() ? workerOptions.settings().requireFiles() : null;
        Path data = options.dataDirectory(config);
        if (preloading != null) {
            preloading.await();
        }
        var stopped = new CompletableFuture<Void>();
        try (var signal = new StopSignal(() -> stopped.complete(null))) {
            ClusterConfig cluster = config.cluster();
            if (cluster != null) {
                shortenDnsCache();
            }
            if (cluster != null && !cluster.isBroker()) {
                runController(config, data, stopped);
            } else if (!runBroker(config, data, stopped)) {
                return ExitCode.FAILED.number();
            }
        } catch (CommandFailure e) {
            // A signal ends the wait for the other nodes of a cluster.
            if (config.cluster() == null || !stopped.isDone()) {
                throw e;
            }
            terminal.err().println("stopping");
        }
        return ExitCode.OK.number();
    }

    /**
     * A restarted container has a new address under its old name. By default, the JVM keeps the old address for 30 s, and a failed
     * lookup for 10 s. It reads these properties at its first lookup.
     */
    private static void shortenDnsCache() {
        for (String name : List.of("ttl", "negative.ttl")) {
            Security.setProperty("networkaddress.cache." + name, System.getProperty("sun.net.inetaddr." + name, "1"));
        }
    }

    /** Returns false if a stuck thread has prevented a clean stop. The log says so. */
    private boolean runBroker(BrokerConfig config, Path data, CompletableFuture<Void> stopped) {
        ControlPlane controlPlane = joinCluster(config, data, stopped);
        Broker broker = start(config, data, controlPlane);
        try (broker) {
            List<Listener> listeners = listen(broker, config);
            for (ListenerConfig listener : config.network().listeners()) {
                warnIfExposed(config, listener);
            }
            if (!broker.authentication().requiresLogin()) {
                warnIfExposed("console.listener", config.console().listen());
                warnIfExposed("schemas.listener", config.schemasListener());
            }
            warnIfControllerIsExposed(config);
            broker.markReady();
            printReady(listeners, broker.console(), data);
            printSchemaRegistry(broker.schemaRegistry());
            CompletableFuture<String> failure =
                    controlPlane == null ? new CompletableFuture<>() : controlPlane.failure();
            if (worker != null) {
                Listener first = listeners.get(0);
                String host = first.host().matches("|0\\.0\\.0\\.0|[0:]+") ? "localhost" : first.host();
                runWorker(
                        worker,
                        WorkerPlace.inBroker(broker, data, () -> address(host, first.port())),
                        broker,
                        CompletableFuture.anyOf(stopped, failure));
            }
            awaitStop(stopped, failure);
        } catch (CompletionException e) {
            throw failure("", Objects.requireNonNullElse(e.getCause(), e));
        }
        return !broker.isAbandoned();
    }

    /** The worker stops before the broker, while it can still commit. Only its settings and its port can end the broker. */
    private void runWorker(
            WorkerSettings settings, WorkerPlace place, Broker broker, CompletableFuture<Object> stopped) {
        for (boolean isFirst = true; !stopped.isDone(); isFirst = false) {
            try (var running = new ConnectWorker(settings, place, List.of())) {
                running.shown().showOn(broker.site());
                running.serve(terminal.out(), stopped);
            } catch (CommandFailure e) {
                // Later, a worker that has not stopped in time may still hold the port.
                if (isFirst && e.exitCode() != ExitCode.FAILED) {
                    throw e;
                }
                terminal.err().println("warning: " + e.line() + ". It starts again in " + WORKER_RESTART_S + " s");
                stopped.copy()
                        .completeOnTimeout("", WORKER_RESTART_S, TimeUnit.SECONDS)
                        .join();
            }
        }
    }

    private static @Nullable ControlPlane joinCluster(BrokerConfig config, Path data, CompletableFuture<Void> stopped) {
        try {
            return Broker.joinCluster(config, disk(data), InstantSource.system(), stopped);
        } catch (IOException e) {
            throw failure("", e);
        }
    }

    private void runController(BrokerConfig config, Path data, CompletableFuture<Void> stopped) {
        if (worker != null) {
            throw CommandFailure.usage("--connect requires the role broker", "run `splashdam connect` instead");
        }
        if (config.schemasListener() != null) {
            throw CommandFailure.usage("--schemas requires the role broker", "give this option to the brokers");
        }
        try (var node =
                ControlPlaneFactory.load().startController(config, disk(data), InstantSource.system(), stopped)) {
            if (!config.authentication().isEnabled()) {
                warnIfExposed("console.listener", config.console().listen());
            }
            warnIfControllerIsExposed(config);
            printReady(
                    "controller="
                            + Objects.requireNonNull(controllerListener(config))
                                    .advertised()
                                    .address(),
                    node.console().server(),
                    data);
            awaitStop(stopped, node.failure());
        } catch (IOException e) {
            throw failure("", e);
        }
    }

    private void awaitStop(CompletableFuture<Void> stopped, CompletableFuture<String> failure) {
        if (CompletableFuture.anyOf(stopped, failure).join() instanceof String reason) {
            throw new CommandFailure(ExitCode.FAILED, reason, "");
        }
        terminal.err().println("stopping");
    }

    private static FileDisk disk(Path data) {
        return new FileDisk(data.toAbsolutePath().normalize());
    }

    private static Broker start(BrokerConfig config, Path data, @Nullable ControlPlane controlPlane) {
        try {
            return Broker.start(
                    config, disk(data), Broker.Threads.OWN, InstantSource.system(), new SecureRandom(), controlPlane);
        } catch (IOException | UncheckedIOException e) {
            if (String.valueOf(e.getMessage()).startsWith("schemas.listener=")) {
                throw failure("", e);
            }
            Endpoint at = config.console().listen();
            throw failure(
                    at != null && hasCause(e, java.net.BindException.class)
                            ? "--console " + at.host() + ":" + at.port()
                            : "--data " + data,
                    e);
        }
    }

    /** Opens the listeners. They are closed with the broker. */
    private static List<Listener> listen(Broker broker, BrokerConfig config) {
        List<Listener> opened = new ArrayList<>();
        for (ListenerConfig listener : config.network().listeners()) {
            try {
                opened.add(broker.listen(listener));
            } catch (IOException e) {
                throw failure("listeners=" + listener.bind(), e);
            }
        }
        return opened;
    }

    /**
     * Converts an exception of the broker, whose message already contains what happened and what to do. An address or
     * directory that is in use is a conflict.
     */
    static CommandFailure failure(String flag, Throwable e) {
        String message = String.valueOf(e.getMessage());
        boolean isTaken = hasCause(e, java.net.BindException.class) || message.contains("in use");
        return new CommandFailure(
                isTaken ? ExitCode.CONFLICT : ExitCode.FAILED, flag.isEmpty() ? message : flag + ": " + message, "");
    }

    private static boolean hasCause(Throwable thrown, Class<? extends Throwable> type) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Prints a warning if other machines can reach the port, which has no authentication: they could read,
     * write and delete all records.
     */
    private void warnIfExposed(String setting, @Nullable Endpoint endpoint) {
        if (endpoint != null && !isLoopback(endpoint.host())) {
            terminal.err()
                    .println("warning: " + setting + "=" + endpoint
                            + " is reachable from other machines without authentication;"
                            + " run `splashdam secure`, listen on 127.0.0.1, or restrict access with a firewall");
        }
    }

    private void warnIfExposed(BrokerConfig config, ListenerConfig listener) {
        if (!config.authentication().requiresLogin(listener.name())) {
            warnIfExposed("listeners", listener.bind());
        }
    }

    private void warnIfControllerIsExposed(BrokerConfig config) {
        ListenerConfig listener = controllerListener(config);
        if (listener != null) {
            warnIfExposed(config, listener);
        }
    }

    private static @Nullable ListenerConfig controllerListener(BrokerConfig config) {
        ClusterConfig cluster = config.cluster();
        return cluster == null ? null : cluster.controllerListener();
    }

    private static boolean isLoopback(String host) {
        try {
            return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private void printReady(List<Listener> listeners, ConsoleFactory.@Nullable Server atConsole, Path data) {

        String kafka = listeners.stream()
                .map(listener -> address(listener.host(), listener.port()))
                .collect(Collectors.joining(","));
        printReady("kafka=" + kafka, atConsole, data);
    }

    private void printReady(String addresses, ConsoleFactory.@Nullable Server atConsole, Path data) {
        String console = atConsole == null ? "" : " console=" + atConsole.url();
        long ms = msSinceStart(System.currentTimeMillis());
        terminal.out().println("ready " + addresses + console + " data=" + data + " ms=" + ms);
        terminal.out().flush();
    }

    private void printSchemaRegistry(ConsoleFactory.@Nullable Server registry) {
        if (registry != null) {
            terminal.out().println("schemas url=" + registry.url());
            terminal.out().flush();
        }
    }

    private static String address(String host, int port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Returns the milliseconds since the launcher script began, or since the JVM started if there was no launcher. The
     * start time that the kernel reports is not precise enough.
     */
    private static long msSinceStart(long nowMs) {
        long launchedUs = Long.getLong("splashdam.started.us", 0);
        return nowMs
                - (launchedUs > 0
                        ? launchedUs / 1000
                        : ManagementFactory.getRuntimeMXBean().getStartTime());
    }
}

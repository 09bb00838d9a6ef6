package io.splashdam.app.run;

import io.splashdam.broker.Splashdam;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.streams.Application;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.runtime.LogAccessFailure;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.ConnectorRef;
import io.splashdam.streams.picture.TopologyPicture;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Runs an application and its connectors until they end, fail, or get SIGTERM. */
final class Runner {
    /** Practically unlimited, because a restore can take long. The log shows its progress. */
    private static final Duration START_TIMEOUT = Duration.ofDays(365);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final long STOP_TIMEOUT_S = 35;

    private final PrintStream out;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private volatile @Nullable KafkaStreams running;
    private volatile boolean isClean;

    Runner(PrintStream out) {
        this.out = out;
    }

    /** Runs the application until it ends, and returns the exit code. */
    int run(RunOptions options) {
        String app = options.app();
        if (app == null) {
            ApplicationClass.use(options.classpath());
        }
        @Nullable Application application = app == null ? null : ApplicationClass.load(app, options.classpath());
        Thread stop = new Thread(this::stop, "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            StreamsConfig parsed = new StreamsConfig(options.settings());
            StreamsConfig config = application == null ? parsed : application.configure(parsed);
            // Invalid settings are reported before anything is opened, also without a topology.
            var unused = new AppSettings(config);
            String format = options.print();
            if (format != null && application != null) {
                print(application.topology(config), format);
                return 0;
            }
            Path data = options.embedded();
            int code = data == null
                    ? run(
                            application,
                            config,
                            KafkaCluster.at(bootstrap(options), options.clientSettings()),
                            "kafka=" + bootstrap(options),
                            options)
                    : embedded(application, config, data, options);
            isClean = code == 0;
            return code;
        } catch (IllegalArgumentException | ConfigException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
        } catch (TopologyException e) {
            throw new CommandFailure(ExitCode.FAILED, "the topology of " + options.app() + ": " + e.getMessage(), "");
        } finally {
            out.flush();
            stopped.countDown();
        }
    }

    private void print(ProcessorTopology topology, String format) {
        out.print(
                switch (format) {
                    case "svg" -> TopologyPicture.of(topology).toSvg();
                    case "mermaid" -> TopologyPicture.of(topology).toMermaid();
                    default -> topology.describe().toString();
                });
        out.flush();
    }

    private static String bootstrap(RunOptions options) {
        return String.valueOf(options.bootstrap());
    }

    private int embedded(@Nullable Application application, StreamsConfig config, Path data, RunOptions options) {
        try (Splashdam splashdam = Splashdam.open(data)) {
            Integer port = options.listen();
            String where = port == null ? "data=" + data : "kafka=" + splashdam.listen(port) + " data=" + data;
            return run(application, config, Embedded.on(splashdam), where, options);
        } catch (UncheckedIOException e) {
            throw new CommandFailure(ExitCode.CONFLICT, String.valueOf(e.getMessage()), "");
        }
    }

    private int run(
            @Nullable Application application,
            StreamsConfig config,
            LogClient logClient,
            String where,
            RunOptions options) {
        long beginNs = System.nanoTime();
        String id = config.applicationId();
        @Nullable ProcessorTopology topology = application == null ? null : application.topology(config);
        List<ConnectorRef> connectorRefs = topology == null ? List.of() : topology.connectors();
        ActiveConnectors activeConnectors = ActiveConnectors.start(
                id, logClient, connectorRefs, options.connectors(), options.isEnding(), this::end);
        RunMonitor runMonitor =
                new RunMonitor(out, activeConnectors, options.isEnding(), !options.isKeepingWindows(), beginNs);
        try {
            if (topology == null) {
                printStarted(id, where, beginNs);
                runMonitor.follow(null, stopRequested);
            } else {
                run(topology.withoutConnectors(), config, logClient, where, options.http(), beginNs, runMonitor);
            }
            activeConnectors.throwFailure();
            runMonitor.printSummary();
            return 0;
        } catch (StartFailure | LogAccessFailure e) {
            throw new CommandFailure(codeOf(e), String.valueOf(e.getMessage()), "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        } finally {
            activeConnectors.close();
            // The components that closed after the application may have opened the connections again.
            logClient.close();
        }
    }

    private void run(
            ProcessorTopology topology,
            StreamsConfig config,
            LogClient logClient,
            String where,
            @Nullable String http,
            long beginNs,
            RunMonitor runMonitor)
            throws InterruptedException {
        KafkaStreams app = new KafkaStreams(topology, config, logClient);
        boolean isClosed;
        try (@Nullable StateServer server = http == null ? null : StateServer.start(app, http)) {
            running = app;
            app.start();
            if (stopRequested.getCount() > 0 && app.await(State.RUNNING, START_TIMEOUT)) {
                printStarted(config.applicationId(), server == null ? where : where + " http=" + server, beginNs);
                runMonitor.follow(app, stopRequested);
            }
        } finally {
            isClosed = app.close(CLOSE_TIMEOUT);
        }
        Throwable failure = app.failure();
        if (failure != null) {
            throw new CommandFailure(codeOf(failure), String.valueOf(failure.getMessage()), "");
        }
        if (!isClosed) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the application has not stopped within " + CLOSE_TIMEOUT.toSeconds()
                            + " s; the next run continues from its last commit",
                    "");
        }
    }

    private void printStarted(String id, String where, long beginNs) {
        out.println("running application.id=" + id + " " + where + " ms=" + (System.nanoTime() - beginNs) / 1_000_000);
        out.flush();
    }

    /** Stops the application and the connectors. Thread-safe. */
    private void end() {
        stopRequested.countDown();
        KafkaStreams app = running;
        if (app != null) {
            app.close(CLOSE_TIMEOUT);
        }
    }

    private static ExitCode codeOf(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof LogAccessFailure && message.contains("has not answered")) {
            return ExitCode.UNREACHABLE;
        }
        if (failure instanceof StartFailure && message.contains("does not exist")) {
            return ExitCode.NOT_FOUND;
        }
        return message.startsWith("Another instance") ? ExitCode.CONFLICT : ExitCode.FAILED;
    }

    /**
     * The shutdown hook, which runs on SIGTERM and SIGINT and at a regular exit. Commits, waits until all resources are
     * released, and only then lets the process exit.
     */
    private void stop() {
        end();
        try {
            if (stopped.await(STOP_TIMEOUT_S, TimeUnit.SECONDS) && isClean) {
                // The exit code would otherwise be that of the signal, 143.
                Runtime.getRuntime().halt(0);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.splashdam.pipeline.command;

import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.local.LocalException;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.runtime.Launcher;
import io.splashdam.pipeline.runtime.PipelineRun;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Table;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.TopologyException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a pipeline until it ends, fails, or gets SIGTERM. Owned by the main thread, except for {@link #stop}. */
public final class Runner {
    private static final Logger log = LoggerFactory.getLogger(Runner.class);
    private static final long STOP_TIMEOUT_S = 55;
    private static final long PROBE_INTERVAL_S = 2;

    private final PrintStream out;
    private final PipelineDefinition definition;
    private final boolean isEnding;
    private final boolean closesWindows;
    private final @Nullable PlanReport planReport;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean isStopRequested;
    private volatile boolean isClean;

    /**
     * @param isEnding true if the run ends when all existing data has been read, processed and written
     * @param closesWindows true if the last windows are closed in that case
     * @param planReport if not null, it gets what a run would do with the state, and nothing runs
     */
    public Runner(
            PrintStream out,
            PipelineDefinition definition,
            boolean isEnding,
            boolean closesWindows,
            @Nullable PlanReport planReport) {
        this.planReport = planReport;
        this.out = out;
        this.definition = definition;
        this.isEnding = isEnding;
        this.closesWindows = closesWindows;
    }

    /** Runs the pipeline until it ends, and returns the exit code. */
    public int run() {
        Thread hook = new Thread(this::stop, "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            // A source without an end is refused before the broker is opened.
            var unused = isEnding ? definition.parts().once() : null;
            warnOfUnusedSettings();
            Path data = definition.settings().embedded();
            if (data == null) {
                String bootstrap = String.valueOf(definition.settings().bootstrap());
                run(LogConnection.to(bootstrap, Map.of()), "kafka=" + bootstrap);
            } else {
                runEmbedded(data);
            }
            isClean = true;
            return 0;
        } catch (IllegalArgumentException | ConfigException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
        } catch (io.splashdam.broker.config.ConfigException e) {
            throw new CommandFailure(ExitCode.USAGE, "the embedded broker: " + e.getMessage(), "");
        } catch (StartFailure | TopologyException | LocalException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        } catch (UncheckedIOException e) {
            throw new CommandFailure(ExitCode.CONFLICT, String.valueOf(e.getMessage()), "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        } finally {
            out.flush();
            stopped.countDown();
            remove(hook);
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // A signal has started the hook, which ends the process.
        }
    }

    private void warnOfUnusedSettings() {
        if (definition.settings().embedded() == null) {
            definition
                    .settings()
                    .broker()
                    .keySet()
                    .forEach(key -> log.warn("broker.{} has no effect without --embedded", key));
        }
    }

    private void runEmbedded(Path data) throws InterruptedException {
        try (Splashdam splashdam = open(data)) {
            Broker.of(splashdam).config().warnings().forEach(log::warn);
            Integer port = definition.settings().listen();
            String kafka = port == null ? null : splashdam.listen(port);
            String where = kafka == null ? "data=" + data : "kafka=" + kafka + " data=" + data;
            ConsoleFactory.Server console = Broker.of(splashdam).console();
            ConsoleFactory.Server registry = Broker.of(splashdam).schemaRegistry();
            run(
                    Embedded.on(splashdam),
                    where
                            + (console == null ? "" : " console=" + console.url())
                            + (registry == null ? "" : " schemas=" + registry.url()));
        }
    }

    private Splashdam open(Path data) {
        Map<String, String> settings = new TreeMap<>(definition.settings().broker());
        settings.put(
                "console.listener", planReport == null ? definition.settings().console() : "off");
        // A plan creates no directory.
        if (planReport != null && !Files.exists(data)) {
            return Splashdam.inMemory(
                    settings.containsKey("schemas.listener") ? Map.of("schemas.listener", "127.0.0.1:0") : Map.of());
        }
        if (!settings.containsKey("listeners")) {
            return Splashdam.open(data, settings);
        }
        // Only this way opens the listeners of a single node.
        NodeBuilder node = Splashdam.node(data);
        settings.forEach(node::set);
        return node.open();
    }

    private void run(LogConnection connection, String where) throws InterruptedException {
        Launch launch = new Launch(connection, where);
        PipelineRun pipeline = launch.pipeline;
        PipelineException incomplete = null;
        try (pipeline) {
            if (planReport != null) {
                planReport.print(pipeline.plan());
                return;
            } else if (!isEnding) {
                pipeline.start();
                pipeline.awaitTermination();
            } else {
                pipeline.runToEnd(closesWindows);
            }
        } catch (PipelineException e) {
            if (e.reason() == Reason.INCOMPLETE) {
                incomplete = e;
            } else if (e.reason() != Reason.STOPPED || Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
        // The last commit may have failed.
        pipeline.awaitTermination();
        printSummary(pipeline);
        print(launch.progress.summary(pipeline.instance().connectors().status(), System.nanoTime()));
        if (incomplete != null) {
            throw incomplete;
        }
    }

    /** Adds the output and the signals of the command to a pipeline. */
    private final class Launch implements Launcher {
        private final long beginNs = System.nanoTime();
        private final ConnectorProgress progress = new ConnectorProgress(beginNs);
        private final String where;
        private final PipelineRun pipeline;
        private boolean isOpen;

        Launch(LogConnection connection, String where) {
            this.where = where;
            this.pipeline = new PipelineRun(definition, connection, this);
        }

        @Override
        public void onOpen(String addresses) {
            isOpen = true;
            print("running application.id=" + definition.id() + " " + where + addresses + " ms="
                    + (System.nanoTime() - beginNs) / 1_000_000);
        }

        @Override
        public boolean keepsRunning() {
            print(isOpen ? progress.line(pipeline.instance().connectors().status(), System.nanoTime()) : null);
            return !isStopRequested;
        }
    }

    private void printSummary(PipelineRun pipeline) {
        List<PipelineSummary.Counts> apps = pipeline.summary().applications();
        if (isEnding && !apps.isEmpty()) {
            Table table = new Table("APPLICATION", "READ", "WRITTEN", "SAVED", "DROPPED");
            apps.forEach(app -> table.row(app.applicationId(), app.read(), app.written(), app.saved(), app.dropped()));
            table.print(out);
        }
        // The log has the first example and a remedy for each of these lines.
        for (PipelineSummary.Counts app : apps) {
            String name = apps.size() == 1 ? "" : "app." + app.name() + ": ";
            for (DroppedRecords dropped :
                    pipeline.instance().apps().get(apps.indexOf(app)).droppedRecords()) {
                print(name + "dropped records=" + dropped.count() + " cause="
                        + dropped.cause().id() + " operator=" + dropped.label());
            }
        }
    }

    private void print(@Nullable String line) {
        if (line != null) {
            out.println(line);
            out.flush();
        }
    }

    /**
     * The shutdown hook, which runs on SIGTERM and SIGINT. Waits until the main thread has
     * committed and released all resources, and only then lets the process exit.
     */
    private void stop() {
        isStopRequested = true;
        try {
            if (awaitStopped() && isClean) {
                // The exit code would otherwise be that of the signal, 143.
                Runtime.getRuntime().halt(0);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Gives up early without a broker, because nothing can be committed then. A single probe may fail by chance. */
    private boolean awaitStopped() throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_TIMEOUT_S);
        while (!stopped.await(PROBE_INTERVAL_S, TimeUnit.SECONDS) && System.nanoTime() - deadlineNs < 0) {
            if (definition.settings().embedded() == null && Stream.of(1, 2).noneMatch(attempt -> isReachable())) {
                log.warn(
                        "Stopping without a commit, because no broker responds. The next run continues from the last commit");
                break;
            }
        }
        return stopped.getCount() == 0;
    }

    private boolean isReachable() {
        String bootstrap = String.valueOf(definition.settings().bootstrap());
        try (LogClient probe = LogConnection.to(bootstrap, Map.of())
                .unwrap(LogClient.class)
                .withSettings(definition.clientSettings())) {
            return probe.isReachable();
        } catch (LogAccessFailure e) {
            return false;
        }
    }
}

package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.recalculate.RenamedApplications;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Defines the options that {@code savepoint}, {@code rollback}, {@code rescale}, {@code move} and {@code reset} share, and opens the log of a stopped pipeline for them. */
public final class Maintenance {
    private static final int MIN_CLUSTER_TIMEOUT_MS = 1_000;

    @Mixin
    private LogOptions logOptions = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    LogOptions log() {
        return logOptions;
    }

    /** Runs an operation on a pipeline, and prints its report. */
    ResetReport onPipeline(Terminal terminal, Operation operation, PipelineDefinition definition) {
        PipelineSettings keys = definition.settings();
        var connect = ConnectOptions.to(String.valueOf(keys.bootstrap()), definition.clientSettings());
        Function<PipelineInstance, ResetReport> onInstance =
                instance -> operation.onPipeline(instance, Duration.ofMillis(timeout.ms()), terminal.err()::println);
        ResetReport report = onLog(
                keys.embedded(),
                keys.broker(),
                connect.withFile(logOptions.clientFile()),
                log -> new RenamedApplications(definition).withInstance(log, onInstance));
        print(terminal, report, !operation.isDryRun());
        return report;
    }

    /** Runs an operation on an application whose topology is unknown, and prints its report. */
    public ResetReport onApplication(Terminal terminal, Operation operation, String id) {
        String embedded = logOptions.embedded();
        String bootstrap = logOptions.bootstrap();
        if (embedded != null ? bootstrap != null : bootstrap == null && logOptions.clientFile() == null) {
            throw CommandFailure.usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed", "");
        }
        Path stateDirectory = stateDirectory();
        var connect = new ConnectOptions().withFile(logOptions.clientFile());
        Optional.ofNullable(bootstrap).ifPresent(connect::bootstrap);
        ResetReport report = onLog(
                embedded == null ? null : PipelineSettings.diskPath("embedded", embedded),
                Map.of(),
                connect,
                log -> operation.onApplication(
                        log, id, stateDirectory, Duration.ofMillis(timeout.ms()), terminal.err()::println));
        print(terminal, report, !operation.isDryRun());
        return report;
    }

    private Path stateDirectory() {
        Path directory = LogOptions.stateDirectory(logOptions.embedded());
        for (String setting : logOptions.settings()) {
            if (!setting.startsWith("state.dir=")) {
                throw CommandFailure.usage("--set " + setting + " has no effect without FILE", "only state.dir has");
            }
            directory = PipelineSettings.diskPath("state.dir", setting.substring("state.dir=".length()));
        }
        return directory;
    }

    /** Runs an operation on the directory {@code data}, or on the cluster {@code remote} if there is no directory. */
    private ResetReport onLog(
            @Nullable Path data,
            Map<String, String> ofBroker,
            ConnectOptions remote,
            Function<LogClient, ResetReport> command) {
        try {
            return data == null ? onCluster(remote, command) : onDirectory(data, ofBroker, command);
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    private static ResetReport onDirectory(
            Path data, Map<String, String> ofBroker, Function<LogClient, ResetReport> command) {
        try (StoppedBroker broker = StoppedBroker.open(data, ofBroker)) {
            return command.apply(broker.connection().unwrap(LogClient.class));
        }
    }

    /** Connects to a cluster, and runs a command on it. */
    ResetReport onCluster(ConnectOptions remote, Function<LogClient, ResetReport> command) {
        remote.requireListener();
        int timeoutMs = Math.max(MIN_CLUSTER_TIMEOUT_MS, timeout.ms());
        Map<String, Object> config = remote.clientConfig(
                Map.of("cluster.timeout.ms", timeoutMs, "fetch.max.wait.ms", 10, "enable.metrics.push", false));
        try (LogClient log = LogConnection.to(remote.bootstrap(), config).unwrap(LogClient.class)) {
            return command.apply(log);
        } catch (PipelineException | LogAccessFailure e) {
            // A refusal has the same exit code as in the other commands.
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof ApiException) {
                    CommandFailure usual = KafkaFailures.of(cause, "resetting", remote.bootstrap());
                    throw new CommandFailure(usual.exitCode(), String.valueOf(e.getMessage()), "");
                }
            }
            throw e;
        }
    }

    private void print(Terminal terminal, ResetReport report, boolean isExecuted) {
        if (output.isJson()) {
            terminal.out().println(Json.line(new Printed(isExecuted, report.steps(), report.notes())));
        } else {
            var table = new Table("ACTION", "NAME", "DETAIL");
            report.steps().forEach(step -> table.row(step.action(), step.name(), step.detail()));
            table.print(terminal.out());
            report.notes().forEach(note -> terminal.out().println("note: " + note));
        }
        terminal.out().flush();
    }

    private record Printed(boolean executed, List<ResetReport.Step> steps, List<String> notes) {}
}

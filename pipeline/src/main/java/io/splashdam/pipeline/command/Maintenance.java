package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.pipeline.reset.StoppedPipeline;
import io.splashdam.pipeline.runtime.Launcher;
import io.splashdam.pipeline.runtime.PipelineRun;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Defines the options that {@code reset}, {@code savepoint} and {@code rescale} share, and opens the log of a stopped pipeline for them. */
public final class Maintenance {
    private static final int MIN_CLUSTER_TIMEOUT_MS = 1_000;

    @Mixin
    private LogOptions logOptions = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    public LogOptions log() {
        return logOptions;
    }

    /** Adds the timeout and the receiver of progress to the options of an operation, and returns them. */
    public ResetOptions complete(ResetOptions options, Terminal terminal) {
        return options.timeout(Duration.ofMillis(timeout.ms())).onProgress(terminal.err()::println);
    }

    /** Runs an operation on a pipeline. */
    public ResetReport onPipeline(PipelineDefinition definition, Function<StoppedPipeline, ResetReport> command) {
        PipelineSettings keys = definition.settings();
        var connect = ConnectOptions.to(String.valueOf(keys.bootstrap()), definition.clientSettings());
        return onLog(keys.embedded(), keys.broker(), connect.withFile(logOptions.clientFile()), log -> {
            try (var run = new PipelineRun(definition, log, Launcher.NONE)) {
                return command.apply(new StoppedPipeline(run));
            }
        });
    }

    /** Runs an operation on the directory {@code data}, or on the cluster {@code remote} if there is no directory. */
    public ResetReport onLog(
            @Nullable Path data,
            Map<String, String> ofBroker,
            ConnectOptions remote,
            Function<LogClient, ResetReport> command) {
        if (data != null) {
            try (StoppedBroker broker = StoppedBroker.open(data, ofBroker)) {
                return command.apply(broker.connection().unwrap(LogClient.class));
            }
        }
        remote.requireListener();
        int timeoutMs = Math.max(MIN_CLUSTER_TIMEOUT_MS, timeout.ms());
        Map<String, Object> config = remote.clientConfig(
                Map.of("cluster.timeout.ms", timeoutMs, "fetch.max.wait.ms", 10, "enable.metrics.push", false));
        try (LogClient log = KafkaCluster.at(remote.bootstrap(), config)) {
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

    /** Prints the steps and the notes of an operation. */
    public void print(Terminal terminal, ResetReport report, boolean isExecuted) {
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

    /** Prints what a savepoint contains. */
    public void printSavepoint(Terminal terminal, ResetReport report, Path directory) {
        print(terminal, report, true);
        terminal.err().println("the savepoint in " + directory + " is complete");
    }

    private record Printed(boolean executed, List<ResetReport.Step> steps, List<String> notes) {}
}

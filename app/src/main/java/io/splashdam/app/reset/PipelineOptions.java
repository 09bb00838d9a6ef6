package io.splashdam.app.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.StoppedBroker;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.pipeline.reset.Request;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.pipeline.reset.ResetStage;
import io.splashdam.pipeline.reset.StoppedPipeline;
import io.splashdam.pipeline.runtime.Launcher;
import io.splashdam.pipeline.runtime.PipelineRun;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code reset}, {@code savepoint} and {@code rescale} find a pipeline or an application. */
final class PipelineOptions {
    private static final int MIN_CLUSTER_TIMEOUT_MS = 1_000;

    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "An application. With FILE, its id or name; repeatable (default: all).")
    private List<String> applicationIds = new ArrayList<>();

    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "The data directory of a broker that is not running.")
    private @Nullable String embedded;

    @Option(
            names = {"--bootstrap", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "A cluster of Splashdam or Apache Kafka.")
    private @Nullable String bootstrap;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "A client.properties with the address, TLS settings and credentials for the cluster.")
    private @Nullable Path clientFile;

    @Option(names = "--classpath", paramLabel = "JAR", description = "With FILE: as for `splashdam run`.")
    private List<String> classpath = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "As for `splashdam run`. Without FILE, only state.dir. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** Runs a command for an application whose topology is unknown. */
    interface WithoutFile {
        ResetReport run(LogClient log, Request request, List<ResetStage> stages);
    }

    ResetReport run(
            Terminal terminal,
            @Nullable Path file,
            ResetOptions chosen,
            BiFunction<StoppedPipeline, ResetOptions, ResetReport> withFile,
            @Nullable WithoutFile withoutFile) {
        chosen.timeout(Duration.ofMillis(timeout.ms())).onProgress(terminal.err()::println);
        try {
            return file == null
                    ? onApplication(chosen, Objects.requireNonNull(withoutFile))
                    : onPipeline(file, chosen, withFile);
        } catch (PipelineException e) {
            throw CommandKeys.failure(e);
        } catch (LogAccessFailure | StartFailure e) {
            throw new CommandFailure(
                    LogAccessFailure.isTimeout(e) ? ExitCode.UNREACHABLE : ExitCode.FAILED,
                    String.valueOf(e.getMessage()),
                    "");
        }
    }

    private ResetReport onPipeline(
            Path file, ResetOptions chosen, BiFunction<StoppedPipeline, ResetOptions, ResetReport> command) {
        Map<String, String> options = new HashMap<>();
        Optional.ofNullable(embedded).ifPresent(value -> options.put("embedded", value));
        Optional.ofNullable(bootstrap).ifPresent(value -> options.put("bootstrap", value));
        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        PipelineDefinition definition = PipelineDefinition.of(
                CommandKeys.settings(() -> PipelineFile.keys(clientFile, file, settings, options), true));
        applicationIds.forEach(chosen::application);
        PipelineSettings keys = definition.settings();
        var connect = ConnectOptions.to(String.valueOf(keys.bootstrap()), definition.clientSettings());
        return onLog(keys.embedded(), keys.broker(), connect.withFile(clientFile), log -> {
            try (var run = new PipelineRun(definition, log, Launcher.NONE)) {
                return command.apply(new StoppedPipeline(run), chosen);
            }
        });
    }

    private ResetReport onApplication(ResetOptions chosen, WithoutFile command) {
        if (applicationIds.size() != 1) {
            throw CommandFailure.usage("FILE or one --application-id is needed", "see --help");
        }
        if (embedded != null ? bootstrap != null : bootstrap == null && clientFile == null) {
            throw CommandFailure.usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed", "");
        }
        if (!classpath.isEmpty()) {
            throw CommandFailure.usage("--classpath requires FILE", "name the pipeline file");
        }
        Path state = CommandKeys.stateDirectory(embedded);
        for (String setting : settings) {
            if (!setting.startsWith("state.dir=")) {
                throw CommandFailure.usage("--set " + setting + " has no effect without FILE", "only state.dir has");
            }
            state = Path.of(setting.substring("state.dir=".length()));
        }
        String id = applicationIds.get(0);
        Path stateDirectory = state;
        Request request = new Request(id, List.of(), name -> name, chosen);
        var connect = new ConnectOptions().withFile(clientFile);
        Optional.ofNullable(bootstrap).ifPresent(connect::bootstrap);
        return onLog(
                embedded == null ? null : Path.of(embedded),
                Map.of(),
                connect,
                log -> command.run(log, request, List.of(ResetStage.of(id, stateDirectory, log))));
    }

    private ResetReport onLog(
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

    void print(Terminal terminal, ResetReport report, boolean isExecuted) {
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

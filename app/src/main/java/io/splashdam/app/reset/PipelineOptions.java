package io.splashdam.app.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.FailureReport;
import io.splashdam.pipeline.command.Maintenance;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.pipeline.reset.Request;
import io.splashdam.pipeline.reset.ResetOptions;
import io.splashdam.pipeline.reset.ResetStage;
import io.splashdam.pipeline.reset.StoppedPipeline;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code reset}, {@code savepoint} and {@code rescale} find a pipeline or an application. */
final class PipelineOptions {

    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "An application. With FILE, its id or name; repeatable (default: all).")
    private List<String> applicationIds = new ArrayList<>();

    @Option(names = "--classpath", paramLabel = "JAR", description = "With FILE: as for `splashdam run`.")
    private List<String> classpath = new ArrayList<>();

    @Mixin
    private Maintenance maintenance = new Maintenance();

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
        maintenance.complete(chosen, terminal);
        try {
            return file == null
                    ? onApplication(chosen, Objects.requireNonNull(withoutFile))
                    : onPipeline(file, chosen, withFile);
        } catch (PipelineException e) {
            throw FailureReport.of(e);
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

        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        PipelineDefinition definition = PipelineDefinition.of(
                CommandKeys.ofFile(() -> maintenance.log().keys(PipelineFile.read(file), options), true));
        applicationIds.forEach(chosen::application);
        return maintenance.onPipeline(definition, pipeline -> command.apply(pipeline, chosen));
    }

    private ResetReport onApplication(ResetOptions chosen, WithoutFile command) {
        String embedded = maintenance.log().embedded();
        String bootstrap = maintenance.log().bootstrap();
        Path clientFile = maintenance.log().clientFile();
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
        for (String setting : maintenance.log().settings()) {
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
        return maintenance.onLog(
                embedded == null ? null : Path.of(embedded),
                Map.of(),
                connect,
                log -> command.run(log, request, List.of(ResetStage.of(id, stateDirectory, log))));
    }

    Maintenance maintenance() {
        return maintenance;
    }
}

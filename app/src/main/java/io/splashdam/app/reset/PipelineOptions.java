package io.splashdam.app.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.ApplicationOption;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.FailureReport;
import io.splashdam.pipeline.command.Maintenance;
import io.splashdam.pipeline.command.OperationFlags;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code savepoint}, {@code rollback} and {@code rescale} find a pipeline or an application. */
final class PipelineOptions {

    @Mixin
    private ApplicationOption applications = new ApplicationOption();

    @Option(names = "--classpath", paramLabel = "JAR", description = "With FILE: as for `splashdam run`.")
    private List<String> classpath = new ArrayList<>();

    @Mixin
    private Maintenance maintenance = new Maintenance();

    /** Runs an operation on the pipeline of a file, or on one application if there is no file. */
    void run(Terminal terminal, @Nullable Path file, OperationFlags flags) {
        try {
            if (file == null) {
                onApplication(terminal, flags);
            } else {
                maintenance.onPipeline(terminal, flags, definition(file), applications.names());
            }
        } catch (PipelineException e) {
            throw FailureReport.of(e);
        }
    }

    private PipelineDefinition definition(Path file) {
        Map<String, String> options = new HashMap<>();

        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        return PipelineDefinition.of(
                CommandKeys.ofFile(() -> maintenance.log().keys(PipelineFile.read(file), options), true));
    }

    private void onApplication(Terminal terminal, OperationFlags flags) {
        if (applications.names().size() != 1) {
            throw CommandFailure.usage("FILE or one --application-id is needed", "see --help");
        }
        if (!classpath.isEmpty()) {
            throw CommandFailure.usage("--classpath requires FILE", "name the pipeline file");
        }
        onApplication(terminal, maintenance, applications.names().iterator().next(), flags);
    }

    /** Runs an operation on an application of which only the id is known. */
    static void onApplication(Terminal terminal, Maintenance maintenance, String id, OperationFlags flags) {
        String embedded = maintenance.log().embedded();
        String bootstrap = maintenance.log().bootstrap();
        Path clientFile = maintenance.log().clientFile();
        if (embedded != null ? bootstrap != null : bootstrap == null && clientFile == null) {
            throw CommandFailure.usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed", "");
        }
        Path state = CommandKeys.stateDirectory(embedded);
        for (String setting : maintenance.log().settings()) {
            if (!setting.startsWith("state.dir=")) {
                throw CommandFailure.usage("--set " + setting + " has no effect without FILE", "only state.dir has");
            }
            state = Path.of(setting.substring("state.dir=".length()));
        }
        maintenance.onApplication(terminal, flags, id, state);
    }
}

package io.splashdam.app.run;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.FailureOptions;
import io.splashdam.pipeline.command.LogOptions;
import io.splashdam.pipeline.command.Runner;
import io.splashdam.pipeline.definition.ApplicationLoader;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options with which {@code recalculate} and {@code accept} find a pipeline. */
final class FileOptions {
    @Parameters(paramLabel = "FILE", description = "The pipeline file of `splashdam run`.")
    private Path file = Path.of("");

    @Option(names = "--classpath", paramLabel = "JAR", description = "As for `splashdam run`.")
    private List<String> classpath = new ArrayList<>();

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private FailureOptions failures = new FailureOptions();

    /** Runs an action with the pipeline, and reports its failure as {@code splashdam run} does. */
    void run(Terminal terminal, Consumer<Runner> action) {
        Map<String, String> options = new HashMap<>(Map.of("console", "off"));
        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        try {
            action.accept(new Runner(
                    PipelineDefinition.of(CommandKeys.ofFile(() -> log.keys(PipelineFile.read(file), options), true))));
        } catch (PipelineException e) {
            throw failures.report(e, frame -> ApplicationLoader.NAME.equals(frame.getClassLoaderName()), terminal);
        }
    }
}

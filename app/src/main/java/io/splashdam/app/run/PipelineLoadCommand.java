package io.splashdam.app.run;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.FailureOptions;
import io.splashdam.pipeline.command.LoadFlags;
import io.splashdam.pipeline.definition.ApplicationLoader;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code splashdam perf pipeline}. */
@Command(
        name = "pipeline",
        sortOptions = false,
        customSynopsis = "splashdam perf pipeline FILE --sample NAME=FILE [OPTIONS]",
        description = {LoadFlags.SUMMARY, LoadFlags.DESCRIPTION, ""},
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf pipeline shop.properties --sample orders=orders.csv",
            "  splashdam perf pipeline shop.properties --sample orders=orders.csv --unique orders=id --report load.html",
            "  splashdam perf pipeline shop.properties --sample orders=orders.csv --rate 5000 --seconds 60 -o json"
        })
public final class PipelineLoadCommand implements Runnable {
    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The pipeline file of `splashdam run`.")
    private Path file = Path.of("");

    @Mixin
    private LoadFlags flags = new LoadFlags();

    @Option(names = "--classpath", paramLabel = "JAR", description = "As for `splashdam run`.")
    private List<String> classpath = new ArrayList<>();

    @Mixin
    private FailureOptions failures = new FailureOptions();

    public PipelineLoadCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        Map<String, String> options =
                classpath.isEmpty() ? Map.of() : Map.of("classpath", String.join(File.pathSeparator, classpath));
        try {
            flags.run(
                    PipelineDefinition.of(
                            CommandKeys.ofFile(() -> flags.keys(PipelineFile.read(file), options), false)),
                    terminal);
        } catch (PipelineException e) {
            throw failures.report(e, frame -> ApplicationLoader.NAME.equals(frame.getClassLoaderName()), terminal);
        }
    }
}

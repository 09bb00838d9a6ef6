package io.splashdam.app.run;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.FailureOptions;
import io.splashdam.pipeline.command.LogOptions;
import io.splashdam.pipeline.command.PlanReport;
import io.splashdam.pipeline.command.RecalculateOption;
import io.splashdam.pipeline.command.Runner;
import io.splashdam.pipeline.command.ServerOptions;
import io.splashdam.pipeline.definition.ApplicationLoader;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.pipeline.definition.PipelinePicture;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code splashdam run}. {@link PipelineDefinition} interprets it, {@link Runner} executes it. */
@Command(
        name = "run",
        sortOptions = false,
        customSynopsis = {
            "splashdam run --app CLASS --classpath JAR (--embedded DIR | --bootstrap HOST:PORT | --print FORMAT)"
                    + " [OPTIONS]",
            "       splashdam run FILE [OPTIONS]"
        },
        description = {
            "Run a topology of yours until SIGTERM, then commit and exit.",
            "With FILE, run a whole pipeline: applications, the topics between them, and connectors.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam run flights.properties --embedded data --exit-at-end",
            "  splashdam run flights.properties --embedded data --set broker.num.partitions=4",
            "  splashdam run flights.properties --embedded data --plan",
            "  splashdam run flights.properties --print svg > flights.svg",
            "  splashdam run --app org.example.Pages --classpath pages.jar --embedded data --listen 9092 --http 7070",
            "  splashdam run --app org.example.Pages --classpath pages.jar --bootstrap 127.0.0.1:9092",
            "  splashdam run --app org.example.Pages --classpath pages.jar --print svg > pages.svg",
            "  splashdam run --app org.example.Pages --classpath pages.jar --bootstrap broker:9092 \\",
            "      --set application.id=pages --set state.dir=/var/lib/pages --set processing.guarantee=at_least_once"
        })
public final class RunCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A properties file with settings. The keys app, classpath, embedded, bootstrap, listen, http, console and"
                            + " schemas have the same meaning as the options. app.NAME.class defines one of several applications,"
                            + " topic.NAME.partitions a topic, and source.NAME.type=files|log|jdbc|topic and"
                            + " sink.NAME.type=file|jdbc|http connectors. With connector.class instead of type, a connector is a"
                            + " plugin of Kafka Connect. docs/reference/pipelines.md describes all keys.")
    @Nullable
    Path file;

    @Option(
            names = "--app",
            paramLabel = "CLASS",
            description = "A class with `public static Topology topology()`, or one that implements "
                    + "io.splashdam.streams.Application. Its name is the default of application.id.")
    @Nullable
    String app;

    @Option(
            names = "--classpath",
            paramLabel = "JAR",
            description = "Jars and directories with classes, separated by ':'; DIR/* means its jars. Repeatable.")
    List<String> classpath = new ArrayList<>();

    @Mixin
    LogOptions log = new LogOptions();

    @Mixin
    ServerOptions servers = new ServerOptions();

    @Option(
            names = "--exit-at-end",
            description =
                    "Exit when all existing data has been read, processed and written. The last windows are closed, "
                            + "and their results are written. The exit code is 1 if too many records were dropped as late.")
    boolean isEnding;

    @Option(
            names = "--keep-windows",
            description = "With --exit-at-end: keep open windows open, so that the next run continues them.")
    boolean isKeepingWindows;

    @Option(
            names = "--backfill",
            description =
                    "Like --exit-at-end, but no window closes before the end. Use it while a producer loads unsorted"
                            + " history. Existing input and sources need no backfill.")
    boolean isBackfill;

    @Mixin
    RecalculateOption recalculation = new RecalculateOption();

    @Option(
            names = "--print",
            paramLabel = "FORMAT",
            description = "Print the pipeline as text, mermaid or svg, and exit. No broker is needed.")
    @Nullable
    String print;

    @Option(
            names = "--plan",
            description =
                    "Print the stages and tasks, and which state would be kept, new, filled, changed and given up. Fails if a"
                            + " start would be refused: with 5 if that is because of the state. Changes nothing.")
    boolean isPlanning;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    FailureOptions failures = new FailureOptions();

    /** Creates the command. */
    public RunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (app != null && classpath.isEmpty() && file == null) {
            throw CommandKeys.usage(CommandKeys.NO_APPLICATION);
        }
        if (print != null && !PipelinePicture.FORMATS.contains(print)) {
            throw CommandKeys.usage("--print " + print + ": expected one of " + PipelinePicture.FORMATS);
        }
        isEnding |= isBackfill;
        if (isKeepingWindows && !isEnding) {
            throw CommandKeys.usage("--keep-windows requires --exit-at-end");
        }
        if (isPlanning ? print != null : output.isJson()) {
            throw CommandKeys.usage(isPlanning ? "--plan and --print exclude each other" : "-o json requires --plan");
        }
        try {
            return run(PipelineDefinition.of(settings()));
        } catch (PipelineException e) {
            throw failures.report(e, frame -> ApplicationLoader.NAME.equals(frame.getClassLoaderName()), terminal);
        }
    }

    private int run(PipelineDefinition definition) {
        PrintStream out = terminal.out();
        if (print != null) {
            out.print(PipelinePicture.of(definition.graph(), print));
            out.flush();
            return 0;
        }
        if (isPlanning) {
            new Runner(definition).plan(new PlanReport(out, output.isJson()));
        } else {
            recalculation.run(new Runner(definition), goal(), new RunLines(out, isEnding));
        }
        return 0;
    }

    private Runner.Goal goal() {
        if (!isEnding) {
            return Runner.Goal.SERVICE;
        }
        return isKeepingWindows ? Runner.Goal.END_KEEPING_WINDOWS : Runner.Goal.END;
    }

    PipelineSettings settings() {
        Map<String, String> options = servers.keys();
        // A null value adds no entry.
        options.computeIfAbsent("app", key -> app);

        if (isBackfill) {
            options.put("backfill", "true");
        }
        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        return CommandKeys.ofFile(
                () -> log.keys(file == null ? Map.of() : PipelineFile.read(file), options), print == null);
    }
}

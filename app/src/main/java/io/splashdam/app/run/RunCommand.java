package io.splashdam.app.run;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.CommandKeys;
import io.splashdam.pipeline.command.PlanReport;
import io.splashdam.pipeline.command.Runner;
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
import java.util.LinkedHashMap;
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
    private final PrintStream out;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A properties file with settings. The keys app, classpath, embedded, bootstrap, listen, http, console and"
                            + " schemas have the same meaning as the options. app.NAME.class defines one of several applications,"
                            + " topic.NAME.partitions a topic, and source.NAME.type=file|directory|jdbc|topic and"
                            + " sink.NAME.type=file|jdbc|http connectors. With connector.class instead of type, a connector is a"
                            + " plugin of Kafka Connect. docs/reference/pipelines.md describes all keys.")
    @Nullable
    Path file;

    @Option(
            names = "--app",
            paramLabel = "CLASS",
            description = "A class with `public static Topology topology()`, or one that implements "
                    + "io.splashdam.streams.Application.")
    @Nullable
    String app;

    @Option(
            names = "--classpath",
            paramLabel = "JAR",
            description = "Jars and directories with classes, separated by ':'; DIR/* means its jars. Repeatable.")
    List<String> classpath = new ArrayList<>();

    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "Start a broker in this process, with its data in DIR.")
    @Nullable
    String embedded;

    @Option(
            names = "--listen",
            paramLabel = "PORT",
            description = "With --embedded: accept Kafka clients at 127.0.0.1:PORT (0: any free port).")
    @Nullable
    String listen;

    @Option(
            names = {"--bootstrap", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            description = "Use a cluster that supports Kafka's protocol: Splashdam or Apache Kafka.")
    @Nullable
    String bootstrap;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "A client.properties with the address, TLS settings and credentials for the cluster."
                    + " All other settings take precedence.")
    @Nullable
    Path clientFile;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "Serve /health, /ready, /metrics, /topology and the stores: curl 127.0.0.1:PORT/stores/counts/river")
    @Nullable
    String http;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT|off",
            description = "Address of the web console (default: 127.0.0.1:9644, or a free port if that is in use).")
    @Nullable
    String console;

    @Option(
            names = "--schemas",
            paramLabel = "HOST:PORT",
            description = "With --embedded: serve a schema registry at this address, such as 127.0.0.1:8081.")
    @Nullable
    String schemas;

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
                    "Like --exit-at-end, but no window closes before the end. Use it for input that is not ordered by"
                            + " time, such as a snapshot of a database.")
    boolean isBackfill;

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

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "A setting of the application, such as application.id (default: the name of the class), state.dir"
                            + " (default: DIR/streams with --embedded, otherwise ./splashdam-streams) or"
                            + " processing.guarantee. With --bootstrap also a setting of Kafka's clients: security.*,"
                            + " sasl.*, ssl.*, consumer.*, producer.*, admin.*, cluster.timeout.ms, replication.factor."
                            + " Also any other key of FILE, such as topic.NAME.partitions, or broker.KEY for a"
                            + " setting of the embedded broker. Repeatable.")
    List<String> settings = new ArrayList<>();

    /** Creates the command. */
    public RunCommand(Terminal terminal) {
        this.out = terminal.out();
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
            throw CommandKeys.failure(e);
        }
    }

    private int run(PipelineDefinition definition) {
        if (print != null) {
            out.print(PipelinePicture.of(definition.parts(), print));
            out.flush();
            return 0;
        }
        return new Runner(
                        out,
                        definition,
                        isEnding,
                        isBackfill || !isKeepingWindows,
                        isPlanning ? new PlanReport(out, output.isJson()) : null)
                .run();
    }

    PipelineSettings settings() {
        Map<String, String> options = new LinkedHashMap<>();
        // A null value adds no entry.
        options.computeIfAbsent("app", key -> app);
        options.computeIfAbsent("embedded", key -> embedded);
        options.computeIfAbsent("bootstrap", key -> bootstrap);
        options.computeIfAbsent("listen", key -> listen);
        options.computeIfAbsent("http", key -> http);
        options.computeIfAbsent("console", key -> console);
        options.computeIfAbsent("schemas", key -> schemas);
        if (isBackfill) {
            options.put("backfill", "true");
            options.put("backfill.keep.windows", String.valueOf(isKeepingWindows));
        }
        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        return CommandKeys.settings(() -> PipelineFile.keys(clientFile, file, settings, options), print == null);
    }
}

package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.benchmark.BenchmarkDriver;
import io.splashdam.pipeline.internal.benchmark.BenchmarkRequest;
import io.splashdam.pipeline.internal.benchmark.BenchmarkResult;
import io.splashdam.pipeline.internal.benchmark.Sandbox;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineFile;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code perf} of a program, and {@code splashdam perf pipeline}. */
@Command(
        description = {
            "Find out how much load a pipeline can take, and what limits it.",
            "Repeats the samples with advancing event times, and finds the highest rate at which the lag"
                    + " does not grow. Uses a temporary log, moves no input, and discards the results. Your functions do run.",
            ""
        })
public final class BenchmarkCommand extends PipelineCommand {
    private static final int SEARCH_SECONDS = 6;
    private static final int RATE_SECONDS = 30;
    private static final double MAX_RATE = 1e8;

    @Option(
            names = "--sample",
            paramLabel = "NAME=FILE",
            description =
                    "Records for a source or an input topic. The file has the format of the source, or else is CSV, Parquet or JSON"
                            + " Lines. A lookup table is read once, by default from its own file or database. Repeatable.")
    private Map<String, Path> samples = new LinkedHashMap<>();

    @Option(
            names = "--unique",
            paramLabel = "NAME=FIELD",
            description = "A field that gets new values in each repetition, such as an id. Repeatable.")
    private List<String> uniqueFields = new ArrayList<>();

    @Option(
            names = "--time",
            paramLabel = "NAME=FIELD",
            description = "The field with the event time (default: the first with a date and a time).")
    private Map<String, String> timeFields = new LinkedHashMap<>();

    @Option(
            names = "--key",
            paramLabel = "NAME=FIELD",
            description = "The field with the key (default: that of the source).")
    private Map<String, String> keyFields = new LinkedHashMap<>();

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Run only this many records per second, for all samples together.")
    private @Nullable Double rate;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description =
                    "The time for each rate (default: " + SEARCH_SECONDS + ", or " + RATE_SECONDS + " with --rate).")
    private @Nullable Integer seconds;

    @Option(
            names = "--include-sink",
            paramLabel = "NAME",
            description =
                    "Measure this sink too. A sink for a database or for files writes to a temporary copy of its target."
                            + " Any other sink writes the generated results to its real target. Repeatable.")
    private List<String> includedSinks = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A key of the pipeline, such as num.stream.threads. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where the temporary log is created and deleted (default: the current directory).")
    private Path parent = Path.of("");

    @Option(names = "--report", paramLabel = "FILE", description = "Write the report with plots as one HTML file.")
    private @Nullable Path html;

    @Mixin
    private OutputOptions output = new OutputOptions();

    public BenchmarkCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "--sample orders=orders.csv",
                "--sample orders=orders.csv --unique orders=id --report benchmark.html",
                "--sample orders=orders.csv --rate 5000 --seconds 60 -o json");
    }

    @Override
    void execute() {
        PipelineDefinition real = define(declared -> PipelineFile.keys(null, declared, settings, Map.of()), false);
        checkFiles();
        try {
            var report = new BenchmarkReport(measure(real, request(), terminal.err()));
            report.print(terminal.out(), output.isJson());
            if (html != null) {
                Files.writeString(html, report.html());
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "cannot write a file (" + e + ")", "check --dir, --report and the disk");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        } catch (RuntimeException e) {
            throw Runner.withExitCode(e);
        }
    }

    private BenchmarkResult measure(PipelineDefinition real, BenchmarkRequest request, PrintStream progress)
            throws IOException, InterruptedException {
        try (var directory = new BenchmarkDirectory(parent.toAbsolutePath())) {
            var sandbox = new Sandbox(real, request, directory.path());
            sandbox.notes().forEach(progress::println);
            progress.println("warning: your functions do run, including their calls to other systems");
            PipelineDefinition definition = sandbox.definition();
            // A signal waits for the stop request to be closed, so the targets are removed before it.
            try (var stop = new StopRequest(definition);
                    var sinks = sandbox.sinks();
                    var log = OpenedLog.of(definition.settings(), false);
                    var run = new PipelineRun(definition, log.connection(), stop.signals())) {
                sinks.createTargets();
                run.leaveFailureToCaller();
                return new BenchmarkDriver(sandbox, run, directory.path(), progress::println).measure();
            }
        }
    }

    private void checkFiles() {
        samples.forEach((name, file) -> {
            if (!Files.exists(file)) {
                throw CommandFailure.notFound("the sample " + file + " does not exist", "correct --sample " + name);
            }
        });
        Path folder = html == null ? null : html.toAbsolutePath().getParent();
        if (folder != null && !Files.isWritable(folder)) {
            throw CommandFailure.usage(
                    "--report " + html + " cannot be written", "name a file in a writable directory that exists");
        }
    }

    private BenchmarkRequest request() {
        if (rate != null && !(rate >= 1 && rate <= MAX_RATE)) {
            throw CommandFailure.usage("--rate is out of range", "expected 1 to 100000000");
        }
        int each = Objects.requireNonNullElse(seconds, rate == null ? SEARCH_SECONDS : RATE_SECONDS);
        if (each < 1) {
            throw CommandFailure.usage("--seconds " + each + " is too short", "expected at least 1");
        }
        return new BenchmarkRequest(
                samples,
                keyFields,
                uniqueByName(),
                timeFields,
                Set.copyOf(includedSinks),
                rate == null ? 0 : rate,
                Duration.ofSeconds(each));
    }

    private Map<String, List<String>> uniqueByName() {
        Map<String, List<String>> byName = new TreeMap<>();
        for (String option : uniqueFields) {
            String[] words = option.split("=", 2);
            if (words.length < 2) {
                throw CommandFailure.usage("--unique " + option + " names no source", "expected NAME=FIELD");
            }
            byName.computeIfAbsent(words[0], any -> new ArrayList<>()).add(words[1]);
        }
        return byName;
    }
}

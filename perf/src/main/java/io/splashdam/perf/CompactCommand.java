package io.splashdam.perf;

import io.splashdam.perf.embedded.CompactionFigures;
import io.splashdam.perf.embedded.CompactionLoad;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf compact}. */
@Command(
        name = "compact",
        description = "Measure the compaction of a topic with few keys, and its effect on appends to another topic.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf compact --embedded data",
            "  splashdam perf compact --embedded data --updates 1000000 --set log.cleaner.io.max.bytes.per.second=50000000 -o json"
        })
final class CompactCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--embedded",
            required = true,
            paramLabel = "DIR",
            description = "Run the broker in this process, with its data in DIR.")
    private Path directory = Path.of("");

    @Option(
            names = "--updates",
            paramLabel = "COUNT",
            description = "Number of records to compact (default: ${DEFAULT-VALUE}).")
    private long updates = 10_000_000;

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            description = "Number of different keys (default: ${DEFAULT-VALUE}).")
    private long keys = 100_000;

    @Option(
            names = "--record-size",
            paramLabel = "BYTES",
            description = "Size of each value (default: ${DEFAULT-VALUE}).")
    private int recordBytes = 100;

    @Option(
            names = "--segment-bytes",
            paramLabel = "BYTES",
            description = "Maximum segment size of the compacted topic (default: ${DEFAULT-VALUE}).")
    private int segmentBytes = 128 << 20;

    @Option(
            names = "--rate",
            paramLabel = "PER_SECOND",
            description = "Appends per second to the other topic (default: ${DEFAULT-VALUE}).")
    private double rate = 1000;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long to measure the other topic before the compaction starts (default:"
                    + " ${DEFAULT-VALUE}).")
    private double seconds = 5;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the embedded broker. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for random keys and values (default: ${DEFAULT-VALUE}).")
    private long seed = 42;

    @Mixin
    private OutputOptions output = new OutputOptions();

    CompactCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (updates < 1 || keys < 1 || recordBytes < 0 || segmentBytes < 1 << 20 || rate <= 0 || seconds <= 0) {
            throw CommandFailure.usage(
                    "a number is too small",
                    "counts, --rate and --seconds must be greater than 0, and --segment-bytes at least 1048576");
        }
        var plan = new CompactionLoad.CompactionPlan(updates, keys, recordBytes, segmentBytes, rate, seconds);
        try (var load = new CompactionLoad(directory, settings, plan, new Random(seed))) {
            print(load.run());
        } catch (LoadFailure | UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        }
        return ExitCode.OK.number();
    }

    private void print(CompactionFigures f) {
        if (output.isJson()) {
            terminal.out().println(Json.line(f));
            return;
        }
        var table = new Table(
                "UPDATES",
                "KEYS",
                "MB BEFORE",
                "MB AFTER",
                "SECONDS",
                "CLEANER CPU S",
                "MB/S",
                "P50 US",
                "P99 US",
                "P50 DURING",
                "P99 DURING",
                "MAX DURING");
        table.row(
                f.updates(),
                f.keys(),
                rounded(f.bytesBefore() / 1e6),
                rounded(f.bytesAfter() / 1e6),
                rounded(f.seconds()),
                rounded(f.cleanerCpuS()),
                rounded(f.mbPerS()),
                f.p50BeforeUs(),
                f.p99BeforeUs(),
                f.p50DuringUs(),
                f.p99DuringUs(),
                f.maxDuringUs());
        table.print(terminal.out());
    }

    private static double rounded(double value) {
        return Math.round(value * 10) / 10.0;
    }
}

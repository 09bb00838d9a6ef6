package io.splashdam.perf;

import io.splashdam.perf.embedded.streams.StreamsFigures;
import io.splashdam.perf.embedded.streams.StreamsLoad;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf streams}. */
@Command(
        name = "streams",
        description = "Measure topologies on a broker in this process, and check that their output is complete.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf streams --embedded data",
            "  splashdam perf streams --embedded data --workload wordcount --warmup-runs 3 --runs 5 --app num.stream.threads=2",
            "  splashdam perf streams --embedded data --workload latency --rate 2000 --app commit.interval.ms=5"
        })
final class StreamsLoadCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--embedded",
            required = true,
            paramLabel = "DIR",
            description = "Run broker and topology in this process, with their data in DIR.")
    private Path directory = Path.of("");

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "One of ${COMPLETION-CANDIDATES} (default: all).",
            completionCandidates = WorkloadNames.class)
    private String workload = "all";

    @Option(
            names = {"--records", "--num-records"},
            paramLabel = "COUNT",
            description = "Number of input records (default: enough for several seconds).")
    private long records;

    @Option(
            names = "--rate",
            paramLabel = "PER_SECOND",
            description = "Records per second of the latency workload (default: ${DEFAULT-VALUE}).")
    private double rate = 2000;

    @Option(names = "--runs", paramLabel = "COUNT", description = "Number of runs. The result is the median run.")
    private int runs = 1;

    @Option(
            names = "--warmup-runs",
            paramLabel = "COUNT",
            description = "Number of runs before those that count (default: ${DEFAULT-VALUE}). The very first run is"
                    + " reported as cold.")
    private int warmUpRuns;

    @Option(names = "--app", paramLabel = "KEY=VALUE", description = "Setting of the application. Repeatable.")
    private Map<String, String> application = new LinkedHashMap<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the embedded broker. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the random inputs (default: ${DEFAULT-VALUE}).")
    private long seed = 42;

    @Mixin
    private OutputOptions output = new OutputOptions();

    StreamsLoadCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The values of {@code --workload}. */
    static final class WorkloadNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return StreamsLoad.names().iterator();
        }
    }

    @Override
    public Integer call() throws Exception {
        if (!workload.equals("all") && !StreamsLoad.names().contains(workload)) {
            throw CommandFailure.usage(
                    "--workload " + workload + " is unknown",
                    "expected one of " + String.join(", ", StreamsLoad.names()));
        }
        if (records < 0 || rate <= 0 || runs < 1) {
            throw CommandFailure.usage("a number is too small", "--records, --rate and --runs must be greater than 0");
        }
        if (warmUpRuns < 0) {
            throw CommandFailure.usage("--warmup-runs " + warmUpRuns + " is negative", "use 0 for no warm-up");
        }
        Table table = new Table(
                "WORKLOAD",
                "GUARANTEE",
                "COMMIT MS",
                "INPUTS",
                "INPUTS/S",
                "CPU S/M",
                "COLD INPUTS/S",
                "COLD CPU S/M",
                "RSS MB",
                "P50 US",
                "P99 US",
                "HAND LOOP/S",
                "LOOP CPU S/M",
                "RATE/LOOP",
                "CPU/LOOP");
        try (var load = new StreamsLoad(directory, settings, application, seed)) {
            for (String name : workload.equals("all") ? StreamsLoad.names() : List.of(workload)) {
                StreamsFigures f = load.run(name, records, rate, warmUpRuns, runs, terminal.err());
                if (output.isJson()) {
                    terminal.out().println(Json.line(f));
                } else {
                    table.row(
                            f.name(),
                            f.guarantee(),
                            f.commitMs(),
                            f.records(),
                            Math.round(f.recordsPerS()),
                            decimal(f.cpuSPerMillion()),
                            Math.round(f.coldRecordsPerS()),
                            decimal(f.coldCpuSPerMillion()),
                            Math.round(f.rssMb()),
                            f.p50Us(),
                            f.p99Us(),
                            Math.round(f.loop().perS()),
                            decimal(f.loop().cpuSPerMillion()),
                            decimal(f.loop().rateRatio()),
                            decimal(f.loop().cpuRatio()));
                }
            }
        } catch (LoadFailure | UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        }
        if (!output.isJson()) {
            table.print(terminal.out());
        }
        return ExitCode.OK.number();
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}

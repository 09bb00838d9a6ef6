package io.splashdam.perf;

import io.splashdam.perf.soak.Growth;
import io.splashdam.perf.soak.Growth.Verdict;
import io.splashdam.perf.soak.SoakFiles;
import io.splashdam.perf.soak.SoakRun;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.plot.Numbers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf soak}. */
@Command(
        name = "soak",
        description = "Run a mixed load for a long time, and check that memory, files and latency do not grow.",
        footerHeading = "%n",
        footer = {
            "The exit code is 1 if a record was lost or duplicated, or if something grows.",
            "A verdict requires six samples after a warm-up of three minutes.",
            "",
            "Examples:",
            "  splashdam perf soak --minutes 60 --results results",
            "  splashdam perf soak --minutes 6 --interval-s 15 --ignore-times -o json"
        })
final class SoakCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--minutes", paramLabel = "N", description = "Length of the run (default: ${DEFAULT-VALUE}).")
    private double minutes = 60;

    @Option(
            names = "--interval-s",
            paramLabel = "SECONDS",
            description = "Time between two samples (default: ${DEFAULT-VALUE}).")
    private int intervalS = 60;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Where soak.csv and soak.svg are written after each sample (default: the current directory).")
    private Path results = Path.of(".");

    @Option(
            names = "--ignore-times",
            description = "Report latency and CPU time, but do not judge them. For a machine that has other work.")
    private boolean ignoresTimes;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where temporary data is kept, about 200 MB (default: the current directory).")
    private Path directory = Path.of("");

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the broker. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Mixin
    private OutputOptions output = new OutputOptions();

    SoakCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    private record Report(String name, double minutes, long records, List<Growth> growth) {}

    @Override
    public Integer call() throws Exception {
        if (intervalS < 1 || !(minutes * 60 >= intervalS)) {
            throw CommandFailure.usage(
                    "--minutes " + minutes + " with --interval-s " + intervalS + " gives no sample",
                    "use an interval of at least 1 s that is not longer than the run");
        }
        int intervals = (int) Math.round(minutes * 60 / intervalS);
        SoakRun.Result result = Workspaces.run(
                directory,
                workspace -> new SoakRun(workspace, new SoakFiles(results), terminal.err())
                        .run(intervals, Duration.ofSeconds(intervalS), settings));
        var report = new Report("soak", minutes, result.records(), Growth.of(result.samples(), !ignoresTimes));
        if (output.isJson()) {
            terminal.out().println(Json.line(report));
        } else {
            print(report);
        }
        return judge(report.growth());
    }

    private void print(Report report) {
        var table = new Table("PROCESS", "QUANTITY", "EARLY", "LATE", "LIMIT", "VERDICT");
        for (Growth row : report.growth()) {
            String verdict = row.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            table.row(
                    row.process(),
                    row.quantity(),
                    Numbers.brief(row.early()),
                    Numbers.brief(row.late()),
                    Numbers.brief(row.limit()),
                    verdict);
        }
        table.print(terminal.out());
        terminal.out().printf(Locale.ROOT, "%nNone of %,d records was lost or duplicated.%n", report.records());
    }

    private int judge(List<Growth> growth) {
        List<String> growing = growth.stream()
                .filter(row -> row.verdict() == Verdict.GROWS)
                .map(row -> row.process() + " " + row.quantity())
                .toList();
        if (!growing.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "growth of " + String.join(", ", growing), "see " + results.resolve("soak.svg"));
        }
        if (growth.stream().allMatch(row -> row.verdict() == Verdict.NOT_JUDGED)) {
            terminal.err().println("The run was too short for a verdict on growth; use --minutes 10 or more.");
        }
        return ExitCode.OK.number();
    }
}

package io.splashdam.perf;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Comparison;
import io.splashdam.perf.compare.Machine;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.broker.BrokerWorkloads;
import io.splashdam.perf.compare.features.FeatureComparison;
import io.splashdam.perf.compare.pipeline.PipelineComparison;
import io.splashdam.perf.compare.report.TextReport;
import io.splashdam.perf.measure.ShownSettings;
import io.splashdam.perf.topology.ApplicationOptions;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code perf compare}. */
@Command(
        name = "compare",
        description =
                "Run the same workloads on Splashdam and on Apache Kafka or Flink in turns, and print the ratios.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf compare --quick --report report.html",
            "  splashdam perf compare --workloads produce,latency --pairs 5 --json report.json",
            "  splashdam perf compare --quick --workloads variation,flink",
            "  splashdam perf compare --workloads pipeline --rows 1000000 --pairs 3",
            "  splashdam perf compare --cluster 3",
            "  splashdam perf compare --quick --against kafka.example.com:9092",
            "  splashdam perf compare --from report.json --report report.html --markdown report.md",
            "",
            "Workloads: produce-100b, produce-1kb, produce-durable, consume-1kb, consume-prefetch, batch-1, batch-50,",
            "latency-single, latency-durable, latency-rate, transactions, memory, partitions, startup, failover-leader,",
            "failover-controller, orders, enrichment, cleanup, wordcount, map, window, tablejoin, streamjoin,",
            "foreignkey, count-latency, variation (15 workloads), nexmark-q0 to nexmark-q11, and flink.",
            "'streams' includes none of the last three, and 'all' does not include flink. perf/README.md describes them.",
            "'pipeline' runs the first pipeline and the demo beside Flink, and cannot be combined with other workloads.",
            "Its parts are pipeline-sums, pipeline-revenue and pipeline-delays, each also with -heap or -rocksdb for Flink's state.",
            "`general` runs three further pipelines in the same way: general-visits, general-payments and general-accounts.",
            "`patterns` compares a pattern of events with Flink's CEP library.",
            "`features` compares each operator and connector with a plain baseline; features-NAME selects some of them.",
            "The exit code is 1 if a workload has failed. The results of all others are still reported."
        })
final class CompareCommand implements Callable<Integer> {
    private static final long QUICK_WARM_UP_RECORDS = 10_000_000;
    private static final long FULL_WARM_UP_RECORDS = 20_000_000;

    /** For journals, internal topics and state stores. */
    private static final long DISK_RESERVE_BYTES = 1_000_000_000;

    private final Terminal terminal;
    private final PerfCommand.Downloader downloader;

    @Option(
            names = "--quick",
            description = "Use fewer workloads, shorter turns and half the warm-up: 5 to 7 minutes on two cores.")
    private boolean isQuick;

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            split = ",",
            description = "Names of workloads, their parts before the hyphen, 'streams' or 'all'.")
    private List<String> workloads = new ArrayList<>();

    @Option(names = "--pairs", paramLabel = "COUNT", description = "Turns of each side (default: 5; 3 with --quick).")
    private @Nullable Integer pairs;

    @Option(
            names = "--max-warm-ups",
            paramLabel = "COUNT",
            description = "A topology runs until its CPU time stops falling, but at most so often, before its first"
                    + " turn (default: 10; 1 with --quick).")
    private @Nullable Integer maxWarmUps;

    @Option(
            names = "--scale",
            paramLabel = "FACTOR",
            description = "Multiplies the number of records of each turn and each warm-up (default: 1).")
    private double scale = 1;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for temporary data, on the disk that is to be measured (default: the current).")
    private Path directory = Path.of("");

    @Option(names = "--from", paramLabel = "FILE", description = "Measure nothing, and report what --json has saved.")
    private @Nullable Path saved;

    @Mixin
    private ContenderOptions contenders = new ContenderOptions();

    @Mixin
    private PipelineWorkloadOptions pipelines = new PipelineWorkloadOptions();

    @Mixin
    private ReportFiles files = new ReportFiles();

    @Mixin
    private ApplicationOptions applications = new ApplicationOptions();

    @Mixin
    private FetchOptions fetch = new FetchOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompareCommand(Terminal terminal, PerfCommand.Downloader downloader) {
        this.downloader = downloader;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (pairs != null && pairs < 1) {
            throw CommandFailure.usage("--pairs " + pairs + " is too small", "use at least 1");
        }
        if (maxWarmUps != null && maxWarmUps < 1) {
            throw CommandFailure.usage("--max-warm-ups " + maxWarmUps + " is too small", "use at least 1");
        }
        if (!(scale > 0 && scale <= 1_000)) {
            throw CommandFailure.usage("--scale " + scale + " is out of range", "use more than 0, and at most 1000");
        }
        contenders.validate();
        pipelines.validate(workloads, spec.commandLine().getParseResult());
        files.validate();
        Report report = saved != null ? Report.read(saved) : measure();
        if (output.isJson()) {
            terminal.out().println(Json.line(report));
        } else {
            TextReport.print(report, terminal.out());
        }
        files.write(report);
        boolean hasFailed = saved == null && report.results().stream().anyMatch(result -> result.failure() != null);
        return (hasFailed ? ExitCode.FAILED : ExitCode.OK).number();
    }

    private Report measure() throws Exception {
        // The clients log each retry, which would hide the progress and slow down the side that causes it.
        // Their failures reach the report as exceptions.
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.org.apache.kafka", "off");
        int warmUps = maxWarmUps != null ? maxWarmUps : isQuick ? 1 : 10;
        return Workspaces.run(
                directory,
                workspace ->
                        compare(new Bench(isQuick, scale, warmUps, workspace, fetch.jars(downloader), terminal.err())));
    }

    private Report compare(Bench bench) throws Exception {
        if (PipelineWorkloadOptions.selectsFeatures(workloads)) {
            Report.Run run = run(0, 0, bench.workspace().directory());
            return new FeatureComparison(run, pipelines.givenRows(), bench).run(workloads, files::write);
        }
        return PipelineWorkloadOptions.selectsPipelines(workloads) ? comparePipelines(bench) : compareBrokers(bench);
    }

    private Report comparePipelines(Bench bench) throws Exception {
        long rows = pipelines.rows(bench);
        Path data = bench.workspace().directory();
        requireSpace(data, PipelineComparison.diskBytes(rows));
        return new PipelineComparison(run(0, 0, data), rows, bench).run(workloads, files::write);
    }

    private Report compareBrokers(Bench bench) throws Exception {
        int nodes = contenders.nodes();
        var selection = WorkloadSelection.of(workloads, bench, nodes, applications);
        long warmUpRecords = bench.amount(QUICK_WARM_UP_RECORDS, FULL_WARM_UP_RECORDS);
        ComparedWorkload warmUp = new BrokerWorkloads(bench, nodes).warmUp(warmUpRecords);
        Path data = bench.workspace().directory();
        requireSpace(data, Stream.concat(Stream.of(warmUp), selection.workloads().stream()));
        Report.Run run = run(nodes, warmUpRecords, data);
        return new Comparison(run, contenders.splashdam(bench), contenders.other(bench), bench)
                .run(new Comparison.Plan(selection::workloads, selection.hasStartup(), warmUp), files::write);
    }

    private Report.Run run(int nodes, long warmUpRecords, Path data) throws IOException {
        return new Report.Run(
                commandLine(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                isQuick,
                pairs != null ? pairs : isQuick ? 3 : 5,
                nodes,
                warmUpRecords,
                Machine.current(data));
    }

    /** Both sides may hold the data of a workload at the same time. */
    private void requireSpace(Path data, Stream<ComparedWorkload> selected) throws IOException {
        long largest = selected.mapToLong(ComparedWorkload::diskBytes).max().orElse(0);
        requireSpace(data, 2 * contenders.nodes() * largest);
    }

    private static void requireSpace(Path data, long bytes) throws IOException {
        long needed = bytes + DISK_RESERVE_BYTES;
        long free = Files.getFileStore(data).getUsableSpace();
        if (free < needed) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    data.getParent() + " has " + Words.bytes(free) + " free, but " + Words.bytes(needed)
                            + " are needed",
                    "choose another directory with --dir, or a smaller --scale");
        }
    }

    /** Returns the command line without secret settings and without the credentials of a repository. */
    private String commandLine() {
        String arguments = spec.root().commandLine().getParseResult().originalArgs().stream()
                .dropWhile(word -> !word.equals(spec.name()))
                .map(ShownSettings::ofWord)
                .collect(Collectors.joining(" "));
        return "bin/splashdam perf " + arguments.replaceAll("//[^/ ]*@", "//");
    }
}

package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Quiet;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.compare.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs whole pipelines beside Flink. In each round, Splashdam runs once, and Flink once for each kind of state.
 * The workloads of a pipeline therefore share Splashdam's values. Used once, by one thread.
 */
public final class PipelineComparison {
    /** For the input, and for the log and the state of one run before they are cut. */
    private static final int DISK_BYTES_PER_ROW = 500;

    private static final String SPLASHDAM = "Splashdam";
    private static final String FLINK = Peer.FLINK_WITH_FILES.title();

    private final Report.Run run;
    private final long rows;
    private final Bench bench;
    private final Quiet quiet;
    private final List<Result> results = new ArrayList<>();
    private final long startNs = System.nanoTime();

    /** Creates a comparison whose pipelines read this many rows of events. */
    public PipelineComparison(Report.Run run, long rows, Bench bench) {
        this.run = run;
        this.rows = rows;
        this.bench = bench;
        this.quiet = new Quiet(bench.workspace());
    }

    /** Returns true if a word of {@code --workloads} selects a pipeline. */
    public static boolean isSelectedBy(String word) {
        return PipelineWorkload.ALL.stream().anyMatch(workload -> workload.isSelectedBy(word));
    }

    /** Returns the disk space that a comparison needs. */
    public static long diskBytes(long rows) {
        return rows * DISK_BYTES_PER_ROW;
    }

    /**
     * Runs the workloads that the words select, and returns the report. The failure of a workload is part of the report.
     *
     * @param listener receives an incomplete report after each pipeline
     */
    public Report run(List<String> words, Consumer<Report> listener) throws IOException, InterruptedException {

        Map<PipelineJob, List<PipelineWorkload>> byJob = PipelineWorkload.ALL.stream()
                .filter(workload -> words.stream().anyMatch(workload::isSelectedBy))
                .collect(Collectors.groupingBy(PipelineWorkload::job, LinkedHashMap::new, Collectors.toList()));
        for (var selected : byJob.entrySet()) {
            PipelineJob job = selected.getKey();
            Programs programs = Programs.prepare(job, bench);
            bench.progress().printf(Locale.ROOT, "generating %,d rows for %s%n", rows, job.id());
            JobInput input = JobInput.generate(job, rows, bench.workspace().newDirectory("input"));
            if (job.needsConversion()) {
                ProgramRun.runIn(input.directory(), programs.conversion(), bench.workspace());
            }
            compare(input, selected.getValue(), programs);
            Workspace.delete(input.directory());
            listener.accept(report(false));
        }
        return report(true);
    }

    private void compare(JobInput input, List<PipelineWorkload> workloads, Programs programs)
            throws IOException, InterruptedException {
        Map<PipelineWorkload, Tally> tallies = new LinkedHashMap<>();
        workloads.forEach(each -> tallies.put(each, new Tally(each.name(), each.title(), "rows", true, true)));
        String size = input.size();
        var ours = new Contestant(SPLASHDAM, true, programs.splashdam(), size + ", default settings");
        for (int round = 1; round <= run.pairs(); round++) {
            String label = input.job().id() + " " + round + "/" + run.pairs();
            turn(ours, input, tallies.values(), label);
            for (var each : tallies.entrySet()) {
                String state = each.getKey().state().backend;
                String settings = size + ", state.backend.type=" + state + ", a checkpoint each second";
                var flink = new Contestant(
                        FLINK + " with " + state,
                        false,
                        programs.flink(each.getKey().state()),
                        settings);
                turn(flink, input, List.of(each.getValue()), label);
            }
        }
        tallies.values().forEach(tally -> results.add(tally.result()));
    }

    private record Contestant(String name, boolean isSplashdam, List<String> arguments, String settings) {}

    private void turn(Contestant contestant, JobInput input, Collection<Tally> tallies, String label)
            throws IOException, InterruptedException {
        if (tallies.stream().noneMatch(Tally::isOpen)) {
            return;
        }
        quiet.await(List.of());
        try {
            Map<Metric, Double> figures = ProgramRun.measure(List.of(contestant.arguments), input, bench.workspace());
            var setup = new Result.Setup(contestant.settings, "", 0);
            tallies.forEach(tally -> tally.add(contestant.isSplashdam, setup, figures));
            bench.progress().println(label + ", " + contestant.name + ": " + Metric.describe(figures));
        } catch (IOException e) {
            // Ctrl-C kills the program, which is not a failure of the workload.
            if (bench.workspace().isClosed()) {
                throw e;
            }
            String failure = contestant.name + ": " + e.getMessage();
            bench.progress().println("failed on " + failure);
            tallies.forEach(tally -> tally.fail(failure));
        }
    }

    private Report report(boolean isComplete) {
        return new Report(
                Report.FORMAT,
                run,
                isComplete,
                (System.nanoTime() - startNs) / 1_000_000_000L,
                quiet.busyShare(),
                new Report.Program(SPLASHDAM, "", Map.of()),
                new Report.Program(FLINK, "", Map.of()),
                List.copyOf(results));
    }
}

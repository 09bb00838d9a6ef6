package io.splashdam.perf.compare;

import io.splashdam.perf.compare.Contender.Started;
import io.splashdam.perf.compare.Result.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole comparison: first the warm workloads on two clusters that keep running, then the cold ones on new
 * clusters for each pair. In this order, the client and the page cache are already warm when the brokers are cold. Used
 * once, by one thread.
 */
public final class Comparison {
    /** The name under which the start of the brokers is selected and reported. */
    public static final String STARTUP = "startup";

    private static final Metric FIRST_START = new Metric("first_start", "with the format step", "ms", false);

    private final Report.Run run;
    private final List<Contender> contenders;
    private final Bench bench;
    private final Quiet quiet;
    private final TurnRunner turns;
    private final List<Result> results = new ArrayList<>();
    private final long startNs = System.nanoTime();

    /**
     * Selects what runs.
     *
     * @param workloads returns new instances each time
     * @param brokerWarmUp its {@code warmUp} runs on each side before all others; it has no turns. Null if the workloads warm the brokers
     */
    public record Plan(
            Supplier<List<ComparedWorkload>> workloads,
            boolean hasStartup,
            @Nullable ComparedWorkload brokerWarmUp) {}

    /** Creates a comparison. */
    public Comparison(Report.Run run, Contender splashdam, Contender other, Bench bench) {
        this.run = run;
        this.contenders = List.of(splashdam, other);
        this.bench = bench;
        this.quiet = new Quiet(bench.workspace());
        this.turns = new TurnRunner(bench, quiet::await);
    }

    /**
     * Runs the comparison, and returns its report.
     *
     * @param listener receives an incomplete report after each warm workload
     * @throws Exception if the brokers cannot be started or warmed up; the failure of a workload is part of the report
     */
    public Report run(Plan plan, Consumer<Report> listener) throws Exception {
        runWarm(plan, listener);
        if (contenders.stream().allMatch(Contender::canStart)) {
            runCold(plan);
        } else if (plan.hasStartup()) {
            Tally startup = newStartupTally();
            startup.skip("it requires brokers that this command starts");
            results.add(startup.result());
        }
        return report(true);
    }

    /** The brokers are also started if there are no warm workloads, so that their files are in the page cache. */
    private void runWarm(Plan plan, Consumer<Report> listener) throws Exception {
        bench.progress().println("starting the brokers");
        try (Started splashdam = contenders.get(0).start();
                Started other = contenders.get(1).start()) {
            List<Side> sides = List.of(splashdam.side(), other.side());
            List<ComparedWorkload> workloads = plan.workloads().get();
            ComparedWorkload brokerWarmUp = plan.brokerWarmUp();
            if (brokerWarmUp != null && !workloads.isEmpty() && run.warmUpRecords() > 0) {
                for (Side side : sides) {
                    bench.progress().printf("warming up %s with %,d records%n", side.name(), run.warmUpRecords());
                    brokerWarmUp.warmUp(side);
                }
            }
            for (ComparedWorkload workload : workloads) {
                results.add(turns.runWarm(workload, sides, run.pairs()));
                listener.accept(report(false));
            }
        }
    }

    private void runCold(Plan plan) {
        Tally startup = newStartupTally();
        Map<String, Tally> tallies = new LinkedHashMap<>();
        coldWorkloads(plan).forEach(workload -> tallies.put(workload.name(), new Tally(workload, true)));
        if (tallies.isEmpty() && !plan.hasStartup()) {
            return;
        }
        for (int pair = 1; pair <= run.pairs() && startup.isOpen(); pair++) {
            for (Contender contender : contenders) {
                try {
                    runColdTurns(contender, plan, startup, tallies, " " + pair + "/" + run.pairs());
                } catch (IOException | InterruptedException e) {
                    String failure = turns.reportFailure(contender.program().name(), e);
                    startup.fail(failure);
                    tallies.values().forEach(tally -> tally.fail(failure));
                }
            }
        }
        tallies.values().forEach(tally -> results.add(tally.result()));
        if (plan.hasStartup()) {
            results.add(startup.result());
        }
    }

    private void runColdTurns(Contender contender, Plan plan, Tally startup, Map<String, Tally> tallies, String pair)
            throws IOException, InterruptedException {
        quiet.await(List.of());
        try (Started started = contender.start()) {
            Side side = started.side();
            Map<Metric, Double> figures = new LinkedHashMap<>();
            figures.put(Metric.START, started.startNs() / 1e6);
            figures.put(FIRST_START, (started.formatNs() + started.startNs()) / 1e6);
            side.residentMb().ifPresent(mb -> figures.put(Metric.BROKER_MEMORY, mb));
            String settings = "empty directory, until each node answers a Metadata request with all brokers; ";
            startup.add(side.isSplashdam(), new Setup(settings + side.heapOptions(), "", 0), figures);
            turns.print(STARTUP + pair, side, figures);
            for (ComparedWorkload workload : coldWorkloads(plan)) {
                Tally tally = tallies.computeIfAbsent(workload.name(), name -> new Tally(workload, true));
                turns.runCold(workload, side, tally, workload.name() + " cold" + pair);
            }
        }
    }

    private static List<ComparedWorkload> coldWorkloads(Plan plan) {
        return plan.workloads().get().stream()
                .filter(ComparedWorkload::isMeasuredCold)
                .toList();
    }

    private static Tally newStartupTally() {
        return new Tally(STARTUP, "Start of the brokers", "starts", false, true);
    }

    private Report report(boolean isComplete) {
        return new Report(
                Report.FORMAT,
                run,
                isComplete,
                (System.nanoTime() - startNs) / 1_000_000_000L,
                quiet.busyShare(),
                contenders.get(0).program(),
                contenders.get(1).program(),
                List.copyOf(results));
    }
}

package io.splashdam.perf.compare.streams;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.RunFigures;
import io.splashdam.perf.workload.Job;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast a topology processes a backlog. The first run in a new JVM gives the cold figures. Further runs warm
 * the JVM up until its CPU time stops falling. Each run is a new application.
 */
final class ThroughputWorkload implements ComparedWorkload {
    private static final Metric COLD_RATE = new Metric("cold_rate", "throughput, new JVM", "1/s", true);
    private static final Metric COLD_CPU =
            new Metric("cold_application_cpu", "application CPU, new JVM", "s per million", false);
    private static final Metric COLD_MEMORY =
            new Metric("cold_application_memory", "application memory, new JVM", "MB", false);
    private static final Metric FIRST_RESULT = new Metric("first_result", "first result, new JVM", "ms", false);

    /** Covers input, internal topics, stores and output. The word count needs most, with ten words in each line. */
    private static final long DISK_BYTES_PER_RECORD = 600;

    /** A run has become cheaper if it needs less than this share of the CPU time of the best earlier run. */
    private static final double FALLING_SHARE = 0.95;

    /** A single run may fail to become cheaper by chance. */
    private static final int STEADY_RUNS = 2;

    /** The CPU time also stays level while the compilers have a whole core. */
    private static final double MAX_COMPILER_SHARE = 0.25;

    private final Bench bench;
    private final Set<Side> warmSides = new HashSet<>();
    private final String title;
    private final String unit;
    private final Job job;
    private final Applications applications;
    private final Map<Side, RunFigures> unreportedColdRuns = new HashMap<>();

    ThroughputWorkload(String title, String unit, Job job, Applications applications, Bench bench) {
        this.bench = bench;
        this.title = title;
        this.unit = unit;
        this.job = job;
        this.applications = applications;
    }

    @Override
    public String name() {
        return job.name();
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String unit() {
        return unit;
    }

    @Override
    public boolean isStreams() {
        return true;
    }

    @Override
    public long diskBytes() {
        return job.records() * DISK_BYTES_PER_RECORD;
    }

    @Override
    public long warmUp(Side side) throws IOException, LoadFailure {
        Applications.Application application = applications.on(side);
        List<Double> cpu = new ArrayList<>();
        while (cpu.size() < bench.maxWarmUps() && !warmSides.contains(side)) {
            long compiledNs = application.host().compilerCpuNs();
            RunFigures run = application.driver().throughput(job, application.host());
            double compilerShare =
                    (double) (application.host().compilerCpuNs() - compiledNs) / Math.max(1, run.applicationCpuNs());
            unreportedColdRuns.putIfAbsent(side, run);
            cpu.add(run.applicationCpuSPerMillion());
            bench.progress()
                    .printf(
                            "%s warm-up, %s: application CPU %.1f, of which compilers %.0f %%%n",
                            name(), side.name(), run.applicationCpuSPerMillion(), 100 * compilerShare);
            if (isWarm(cpu, compilerShare)) {
                warmSides.add(side);
            }
        }
        return job.records() * cpu.size();
    }

    /** Returns true if the CPU times of successive runs have stopped falling. */
    static boolean isWarm(List<Double> cpu, double lastCompilerShare) {
        int earlier = cpu.size() - STEADY_RUNS;
        return earlier > 0
                && lastCompilerShare < MAX_COMPILER_SHARE
                && Collections.min(cpu) >= FALLING_SHARE * Collections.min(cpu.subList(0, earlier));
    }

    @Override
    public Turn prepare(Side side) throws IOException {
        return applications.turn(
                side,
                String.format(
                        Locale.ROOT,
                        "%,d %s, %s",
                        job.records(),
                        unit,
                        warmSides.contains(side) ? "warm JVM" : Result.NOT_WARM),
                (driver, host) -> figures(driver.throughput(job, host), unreportedColdRuns.remove(side)));
    }

    /** There is only one cold run on each side, so only the first turn has its figures. */
    private static Map<Metric, Double> figures(RunFigures warm, @Nullable RunFigures cold) {
        Map<Metric, Double> figures = new LinkedHashMap<>();
        figures.put(Metric.RATE, warm.inputsPerS());
        figures.put(Metric.APPLICATION_CPU, warm.applicationCpuSPerMillion());
        figures.put(Metric.BROKER_CPU, warm.brokerCpuSPerMillion());
        figures.put(Metric.APPLICATION_MEMORY, warm.residentBytes() / 1e6);
        if (cold != null) {
            figures.put(COLD_RATE, cold.inputsPerS());
            figures.put(COLD_CPU, cold.applicationCpuSPerMillion());
            figures.put(COLD_MEMORY, cold.residentBytes() / 1e6);
            figures.put(FIRST_RESULT, cold.firstResultMs());
        }
        // The usage of a process is zero if it is unknown.
        figures.values().removeIf(value -> value == 0);
        return figures;
    }

    @Override
    public void close() {
        applications.close();
    }
}

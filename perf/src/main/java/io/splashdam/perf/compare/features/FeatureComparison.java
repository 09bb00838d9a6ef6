package io.splashdam.perf.compare.features;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.compare.Tally;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.measure.Spread;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs features and their baselines in turns, and orders the results by their ratios. Used once, by one thread. */
public final class FeatureComparison {
    /** The factor between the small input and the large one. */
    private static final int SMALL_DIVISOR = 10;

    /** The factor between the large inputs of a full run and of a quick one. */
    private static final int FULL_FACTOR = 5;

    /** A feature is warm when the compilers take less than this share of its time. */
    private static final double WARM_COMPILING_SHARE = 0.25;

    private final Report.Run run;
    private final @Nullable Long rows;
    private final Bench bench;
    private final List<Result> results = new ArrayList<>();
    private final long startNs = System.nanoTime();

    /**
     * Creates a comparison.
     *
     * @param rows the size of the large inputs; null selects that of each feature
     */
    public FeatureComparison(Report.Run run, @Nullable Long rows, Bench bench) {
        this.run = run;
        this.rows = rows;
        this.bench = bench;
    }

    private static Stream<Feature> all() {
        return Stream.concat(OperatorFeatures.ALL.stream(), ConnectorFeatures.ALL.stream());
    }

    /** Returns true if a word of {@code --workloads} belongs to this comparison, even if it names no feature. */
    public static boolean isMeantBy(String word) {
        return (word + "-").startsWith(Feature.WORKLOAD + "-");
    }

    /** Returns true if a word of {@code --workloads} selects a feature. */
    public static boolean isSelectedBy(String word) {
        return all().anyMatch(feature -> feature.isSelectedBy(word));
    }

    /** Returns the names of all workloads. */
    public static List<String> workloads() {
        return all().map(Feature::workload).toList();
    }

    /**
     * Runs the features that the words select, and returns the report. The failure of a feature is part of the report.
     *
     * @param listener receives an incomplete report after each feature
     */
    public Report run(List<String> words, Consumer<Report> listener) throws Exception {
        return compare(
                all().filter(feature -> words.stream().anyMatch(feature::isSelectedBy))
                        .toList(),
                listener);
    }

    Report compare(List<Feature> features, Consumer<Report> listener) throws Exception {
        for (Feature feature : features) {
            results.add(compare(feature));
            listener.accept(report(false));
        }
        return report(true);
    }

    private Result compare(Feature feature) throws Exception {
        var tally = new Tally(feature.workload(), feature.title(), "records", true, false);
        long records = rows != null ? rows : bench.amount(feature.records(), FULL_FACTOR * feature.records());
        try (var large = new Input(feature, records, bench);
                var small = new Input(feature, Math.max(1, records / SMALL_DIVISOR), bench)) {
            measure(feature, small, large, tally);
        } catch (Exception e) {
            if (bench.workspace().isClosed()) {
                throw e;
            }
            tally.fail(feature.workload() + ": " + (e instanceof LoadFailure ? e.getMessage() : e));
            bench.progress().println("failed on " + tally.result().failure());
        }
        return tally.result();
    }

    private void measure(Feature feature, Input small, Input large, Tally tally) throws Exception {
        int warmUps = 1;
        while (!large.runPair().isWarm() && warmUps < bench.maxWarmUps()) {
            warmUps++;
        }
        String sizes = String.format(Locale.ROOT, "%,d and %,d records", small.records, large.records);
        var setup = new Result.Setup(sizes + "; the baseline is " + feature.baseline(), "", warmUps * large.records);
        for (int round = 1; round <= run.pairs(); round++) {
            Pair ofSmall = small.runPair();
            Pair ofLarge = large.runPair();
            Map<Metric, Double> ours = figures(small.perRecord(ofSmall.feature), large.perRecord(ofLarge.feature));
            Map<Metric, Double> other = figures(small.perRecord(ofSmall.baseline), large.perRecord(ofLarge.baseline));
            tally.add(true, setup, ours);
            tally.add(false, setup, other);
            bench.progress()
                    .println(feature.workload() + " " + round + "/" + run.pairs() + ": " + Metric.describe(ours)
                            + "; baseline: " + Metric.describe(other));
        }
    }

    private static Map<Metric, Double> figures(double smallNs, double largeNs) {
        Map<Metric, Double> figures = new LinkedHashMap<>();
        figures.put(Metric.SMALL_CPU, smallNs);
        figures.put(Metric.LARGE_CPU, largeNs);
        return figures;
    }

    private record Pair(CpuClock feature, CpuClock baseline) {
        boolean isWarm() {
            return Stream.of(feature, baseline)
                    .allMatch(clock -> clock.compilingNs() <= WARM_COMPILING_SHARE * clock.workNs());
        }
    }

    /** Owns a trial and its directory. */
    private static final class Input implements AutoCloseable {
        private final long records;
        private final Path directory;
        private final Trial trial;

        Input(Feature feature, long records, Bench bench) throws Exception {
            this.records = records;
            this.directory = bench.workspace().newDirectory(feature.name());
            this.trial = feature.preparation().prepare(records, directory, bench);
        }

        Pair runPair() throws Exception {
            var pair = new Pair(new CpuClock(), new CpuClock());
            Object actual = trial.runFeature(pair.feature);
            Object expected = trial.runBaseline(pair.baseline);
            if (!actual.equals(expected)) {
                throw new LoadFailure("the results are " + actual + ", but those of the baseline " + expected, null);
            }
            return pair;
        }

        double perRecord(CpuClock clock) {
            return (double) clock.workNs() / records;
        }

        @Override
        public void close() {
            trial.close();
            Workspace.delete(directory);
        }
    }

    private Report report(boolean isComplete) {
        return new Report(
                Report.FORMAT,
                run,
                isComplete,
                (System.nanoTime() - startNs) / 1_000_000_000L,
                0,
                new Report.Program("Splashdam", "", Map.of()),
                Report.Program.BASELINE,
                results.stream()
                        .sorted(Comparator.comparingDouble(FeatureComparison::worstRatio)
                                .reversed())
                        .toList());
    }

    /** A feature that has failed is the worst. */
    private static double worstRatio(Result result) {
        return result.figures().stream()
                .map(Figure::ratio)
                .filter(Objects::nonNull)
                .mapToDouble(Spread::median)
                .max()
                .orElse(Double.POSITIVE_INFINITY);
    }
}

package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.measure.Spread;
import io.splashdam.shell.plot.Axis;
import io.splashdam.shell.plot.BarChart;
import io.splashdam.shell.plot.BarChart.Bar;
import io.splashdam.shell.plot.BarChart.Scaling;
import io.splashdam.shell.plot.Chart;
import io.splashdam.shell.plot.LineChart;
import io.splashdam.shell.plot.Picture;
import io.splashdam.shell.plot.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Draws the pictures of a report. A chart without figures is left out. */
record Plots(Report report) {
    private static final Map<Metric, Double> PERCENTILES =
            Map.of(Metric.P50, 50.0, Metric.P90, 90.0, Metric.P99, 99.0, Metric.P999, 99.9);

    List<Picture> pictures() {
        Predicate<Result> warm = result -> !result.isStreams() && !result.isCold();
        Predicate<Result> cold = result -> !result.isStreams() && result.isCold();
        List<Picture> pictures = new ArrayList<>();
        add(pictures, "Whole pipelines", pipelines());
        add(pictures, "Warm brokers", rateAndCpu(warm, Metric.BROKER_CPU, "Broker"));
        add(pictures, "Latency from producer to consumer", latencies());
        add(pictures, "Stream processing", rateAndCpu(Result::isStreams, Metric.APPLICATION_CPU, "Application"));
        add(pictures, "Cold brokers, just after their start", rateAndCpu(cold, Metric.BROKER_CPU, "Broker"));
        List<Chart> others = new ArrayList<>();
        addBars(others, "Resident memory (MB), less is better", Metric.BROKER_MEMORY, warm.or(cold), Scaling.SHARED);
        addBars(others, "Time to the first answer (ms), less is better", Metric.START, cold, Scaling.SHARED);
        addBars(others, "Longest gap without acknowledgements (ms), less is better", Metric.GAP, warm, Scaling.SHARED);
        add(pictures, "Memory and availability", others);
        return pictures;
    }

    private static void add(List<Picture> pictures, String title, List<Chart> charts) {
        if (!charts.isEmpty()) {
            pictures.add(Picture.of(title, 2, charts));
        }
    }

    private List<Chart> pipelines() {
        List<Chart> charts = new ArrayList<>();
        addBars(charts, "Time (s), less is better", Metric.TIME, Result::isStreams, Scaling.SHARED);
        addBars(charts, "CPU time (s), less is better", Metric.CPU_TIME, Result::isStreams, Scaling.SHARED);
        addBars(charts, "Peak memory (MB), less is better", Metric.PEAK_MEMORY, Result::isStreams, Scaling.SHARED);
        addBars(charts, "Left on disk (MB), less is better", Metric.DISK_LEFT, Result::isStreams, Scaling.SHARED);
        addBars(
                charts,
                "CPU time of the broker (s), less is better",
                Metric.BROKER_CPU_TIME,
                Result::isStreams,
                Scaling.SHARED);
        addBars(
                charts,
                "Left on the broker (MB), less is better",
                Metric.BROKER_LEFT,
                Result::isStreams,
                Scaling.SHARED);
        return charts;
    }

    private List<Chart> rateAndCpu(Predicate<Result> selected, Metric cpu, String process) {
        List<Chart> charts = new ArrayList<>();
        addBars(charts, "Throughput (per second), more is better", Metric.RATE, selected, Scaling.BY_ROW);
        addBars(charts, process + " CPU (seconds per million), less is better", cpu, selected, Scaling.BY_ROW);
        return charts;
    }

    private void addBars(List<Chart> charts, String title, Metric metric, Predicate<Result> selected, Scaling scaling) {
        List<BarChart.Row> rows = report.results().stream()
                .filter(selected)
                .flatMap(result -> result.figure(metric).stream()
                        .map(figure -> new BarChart.Row(
                                label(result, figure), List.of(bar(figure.splashdam()), bar(figure.other())))))
                .toList();
        if (!rows.isEmpty()) {
            List<String> names =
                    List.of(report.splashdam().name(), report.other().name());
            charts.add(new BarChart(title, names, rows, scaling));
        }
    }

    private static String label(Result result, Figure figure) {
        String ratio = Wording.ratio(figure);
        String doubt = figure.verdict() == Figure.Verdict.UNCLEAR ? ", unclear" : "";
        String ours = result.splashdam().durability();
        String durability =
                ours.isEmpty() ? "" : " (" + ours + " / " + result.other().durability() + ")";
        return result.title() + durability + (ratio.isEmpty() ? "" : ": " + ratio + doubt);
    }

    private static Bar bar(List<Double> values) {
        if (values.isEmpty()) {
            return Bar.MISSING;
        }
        Spread spread = Spread.of(values);
        return new Bar(spread.median(), spread.min(), spread.max());
    }

    private List<Chart> latencies() {
        return report.results().stream()
                .filter(result -> result.figure(Metric.P999).isPresent())
                .<Chart>map(result -> new LineChart(
                        result.title(),
                        Axis.percentile(),
                        Axis.logarithmic("latency (ms), less is better"),
                        List.of(
                                percentiles(result, report.splashdam(), result.splashdam(), Figure::splashdam),
                                percentiles(result, report.other(), result.other(), Figure::other))))
                .toList();
    }

    private static Series percentiles(
            Result result, Report.Program program, Result.Setup setup, Function<Figure, List<Double>> side) {
        List<Series.Point> points = PERCENTILES.entrySet().stream()
                .flatMap(percentile -> result.figure(percentile.getKey()).map(side).stream()
                        .map(values -> new Series.Point(
                                percentile.getValue(), bar(values).value())))
                .sorted(Comparator.comparingDouble(Series.Point::x))
                .toList();
        return new Series(program.name() + ", " + setup.durability(), points);
    }
}

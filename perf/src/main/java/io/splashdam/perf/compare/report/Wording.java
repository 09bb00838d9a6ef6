package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Figure.Verdict;
import io.splashdam.perf.compare.Machine;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.measure.Spread;
import io.splashdam.shell.plot.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Provides the texts that all forms of a report share. */
record Wording(Report report) {

    String ourName() {
        return report.splashdam().name();
    }

    String otherName() {
        return report.other().name();
    }

    String heading() {
        return ourName() + " compared with " + otherName();
    }

    String conditions() {
        Report.Run run = report.run();
        String nodes = (run.nodes() == 1 ? "one node" : run.nodes() + " nodes") + " on each side, ";
        String programs = report.comparesFeatures() ? "single features in one JVM, " : "whole pipelines in new JVMs, ";
        return (run.isQuick() ? "Quick run, " : "Full run, ")
                + (run.hasBrokers() ? nodes : programs)
                + (run.pairs() == 1 ? "one pair" : run.pairs() + " pairs") + " of turns, "
                + run.machine().cores() + " cores, " + run.startedAt().replaceFirst("T.*", "")
                + (report.isComplete() ? "." : ". The run did not finish.");
    }

    String machine() {
        Machine machine = report.run().machine();
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %.0f GiB of memory, %s, %s, %s",
                machine.processor(),
                machine.cores(),
                machine.memoryBytes() / (double) (1L << 30),
                machine.system(),
                machine.fileSystem(),
                machine.java());
    }

    String summary() {
        long repeated = count(Verdict.BETTER) + count(Verdict.WORSE) + count(Verdict.UNCLEAR);
        long failed = report.results().stream()
                .filter(result -> result.failure() != null)
                .count();
        String failures = failed == 0 ? "" : " Failed workloads: " + failed + ".";
        if (repeated == 0) {
            return "No figure was measured in more than one pair, so the spread is unknown." + failures;
        }
        return ourName() + " is ahead in " + count(Verdict.BETTER) + " of " + repeated + " figures, and " + otherName()
                + " in " + count(Verdict.WORSE) + ". In " + count(Verdict.UNCLEAR) + ", the difference is not clear."
                + failures;
    }

    private long count(Verdict verdict) {
        return report.results().stream()
                .flatMap(result -> result.figures().stream())
                .filter(figure -> figure.verdict() == verdict)
                .count();
    }

    /** Returns the title of a result, which says whether it is cold. */
    static String title(Result result) {
        boolean isStart = result.figure(Metric.START).isPresent() && !result.isStreams();
        boolean isAlwaysCold = isStart || result.figure(Metric.TIME).isPresent();
        return result.title() + (result.isCold() && !isAlwaysCold ? " (cold)" : "");
    }

    /** Returns lines with the durability, the settings and the warm-up of both sides. */
    List<String> setup(Result result) {
        List<String> lines = new ArrayList<>();
        addLines(lines, "Durability", result, Result.Setup::durability);
        addLines(lines, "Settings", result, Result.Setup::settings);
        addLines(
                lines,
                "Warm-up",
                result,
                setup -> setup.warmUp() == 0
                        ? ""
                        : Numbers.brief((double) setup.warmUp()) + " " + result.unit() + " of this workload");
        return lines;
    }

    private void addLines(List<String> lines, String label, Result result, Function<Result.Setup, String> text) {
        String ours = text.apply(result.splashdam());
        String other = text.apply(result.other());
        if (!ours.equals(other)) {
            lines.add(label + ": " + ourName() + ": " + orNone(ours) + ". " + otherName() + ": " + orNone(other) + ".");
        } else if (!ours.isEmpty()) {
            lines.add(label + " of both: " + ours + ".");
        }
    }

    private static String orNone(String text) {
        return text.isEmpty() ? "none" : text;
    }

    /** Returns why a result has no figures. */
    static Optional<String> problem(Result result) {
        if (result.failure() != null) {
            return Optional.of("Failed on " + result.failure());
        }
        return Optional.ofNullable(result.skipped()).map(reason -> "Skipped, because " + reason + ".");
    }

    static String figure(Result result, Figure figure) {
        Metric metric = figure.metric();
        return metric.label() + ", " + (metric.unit().equals("1/s") ? result.unit() + "/s" : metric.unit());
    }

    static String median(List<Double> values) {
        if (values.isEmpty()) {
            return "unknown";
        }
        double median = Spread.of(values).median();
        return median >= 1_000 && median < 100_000
                ? String.format(Locale.ROOT, "%,.0f", rounded(median, 3))
                : Numbers.brief(median);
    }

    /** Returns the median of the ratios, or an empty string. */
    static String ratio(Figure figure) {
        Spread ratio = figure.ratio();
        return ratio == null ? "" : factor(ratio.median()) + " ×";
    }

    /** Returns the range of the ratios in parentheses, or an empty string. */
    static String range(Figure figure) {
        Spread ratio = figure.ratio();
        return ratio == null || figure.verdict() == Verdict.SINGLE
                ? ""
                : "(" + factor(ratio.min()) + "–" + factor(ratio.max()) + ")";
    }

    private static String factor(double value) {
        return String.format(Locale.ROOT, value < 0.1 ? "%.3f" : value < 10 ? "%.2f" : "%.1f", value);
    }

    private static BigDecimal rounded(double value, int digits) {
        return BigDecimal.valueOf(value).round(new MathContext(digits));
    }

    String verdict(Figure figure) {
        return switch (figure.verdict()) {
            case BETTER -> ourName();
            case WORSE -> otherName();
            case UNCLEAR -> "unclear: the range includes 1";
            case SINGLE -> "measured once";
            case NONE -> "no ratio";
        };
    }
}

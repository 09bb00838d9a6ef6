package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.CallLoad;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Series.Metric;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Explains why a step holds up its application, by comparing it with the time before the lag began. Pure.
 *
 * @param sinceMs the last time without lag, or the beginning of the history
 */
record Diagnosis(long sinceMs, String cause) {
    private static final long NO_LAG_MS = 300;
    private static final long BASELINE_MS = 120_000;

    /** Rates cover some seconds, so the last values before the lag may contain its cause. */
    private static final long MARGIN_MS = 2_000;

    private static final double SIGNIFICANT = 1.5;

    static Diagnosis of(History history, long nowMs, ApplicationState application, Step step) {
        ApplicationState.Load load = application.load(step);
        long sinceMs = beginning(history.of(Metric.APPLICATION_LAG_MS.of(application.id())), nowMs);
        if (!load.stuck().isEmpty()) {
            return new Diagnosis(sinceMs, "The " + load.stuck() + ".");
        }
        if (load.calls().makesCalls() && load.busyThreads() < ApplicationState.BOTTLENECK_THREADS) {
            return new Diagnosis(Math.min(sinceMs, nowMs - load.calls().now().oldestMs()), describe(load.calls()));
        }
        if (Double.isNaN(load.msPerRecord())) {
            return new Diagnosis(sinceMs, "It is busy without receiving records.");
        }
        History.Points rates = history.of(Metric.STEP_RATE.of(application.id(), step.id()), sinceMs - BASELINE_MS);
        double usualRate = usual(rates, rates, sinceMs);
        double usualMs = usual(
                history.of(Metric.STEP_MS.of(application.id(), step.id()), sinceMs - BASELINE_MS), rates, sinceMs);
        String time = Words.duration(load.msPerRecord()) + " per record";
        if (load.msPerRecord() > SIGNIFICANT * usualMs) {
            return new Diagnosis(
                    sinceMs,
                    "Processing time rose " + (usualMs > 0 ? "from " + Words.duration(usualMs) + " " : "") + "to "
                            + time + ".");
        }
        String more =
                load.rate() > SIGNIFICANT * usualRate ? " Before, only " + Words.number(usualRate) + "/s arrived." : "";
        return new Diagnosis(
                sinceMs,
                "Processing takes " + time + ", which allows " + Words.number(load.rate()) + " records/s." + more);
    }

    /** Describes the service, and names the call for which records wait. */
    static String describe(CallLoad load) {
        Calls now = load.now();
        List<String> sentences = new ArrayList<>();
        if (load.failureShare() > 0) {
            sentences.add(Words.number(100 * load.failureShare()) + " % of the attempts fail.");
        }
        if ((load.failureShare() > 0 || now.retries() > 0) && !now.lastFailure().isEmpty()) {
            sentences.add("The last failure was " + now.lastFailure() + ".");
        }
        if (Double.isFinite(load.responseMs())) {
            sentences.add("Calls take " + Words.duration(load.responseMs()) + ".");
        }
        if (load.makesCalls()) {
            sentences.add("Calls in flight: " + now.inFlight() + " of at most " + now.limit()
                    + " (maxInFlight of all tasks).");
        }
        if (now.retries() > 0) {
            sentences.add("Waiting for a retry: " + Words.count(now.retries(), "record") + ".");
        }
        if (!now.oldest().isEmpty()) {
            sentences.add("The oldest call has been open for " + Words.duration((double) now.oldestMs()) + ": "
                    + now.oldest() + ".");
        }
        if (now.waiting() > 0) {
            sentences.add("Waiting for calls: " + Words.count(now.waiting(), "record") + ".");
        }
        return String.join(" ", sentences);
    }

    private static long beginning(History.Points lagMs, long nowMs) {
        int at = lagMs.values().size() - 1;
        while (at > 0 && lagMs.values().get(at) > NO_LAG_MS) {
            at--;
        }
        return at < 0 ? nowMs : lagMs.timesMs().get(at);
    }

    /** Returns the median of the earlier values at which the step had work, or NaN. */
    private static double usual(History.Points points, History.Points rates, long sinceMs) {
        double[] sorted = IntStream.range(
                        0, Math.min(points.values().size(), rates.values().size()))
                .filter(i -> points.timesMs().get(i) <= sinceMs - MARGIN_MS
                        && rates.values().get(i) > 0)
                .mapToDouble(points.values()::get)
                .sorted()
                .toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
    }
}

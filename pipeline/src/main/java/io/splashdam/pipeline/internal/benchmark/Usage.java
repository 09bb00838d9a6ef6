package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.shell.measure.Footprint;
import io.splashdam.shell.measure.ProcessFigures;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Holds the counters of the process and of its applications at one moment.
 *
 * @param reports by the names of the applications
 */
record Usage(long timeNs, long passed, ProcessFigures process, double diskMb, Map<String, InstanceReport> reports) {
    static Usage of(long passed, Path directory, Map<String, Supplier<InstanceReport>> reporters) {
        long nowNs = System.nanoTime();
        ProcessFigures process = ProcessFigures.ofThisProcess();
        Map<String, InstanceReport> reports = new TreeMap<>();
        reporters.forEach((name, reporter) -> reports.put(name, reporter.get()));
        // The journal is left out, because it is allocated in large steps, and is reused.
        double diskMb = Footprint.diskMb(directory.resolve("logs")) + Footprint.diskMb(directory.resolve("streams"));
        return new Usage(nowNs, passed, process, diskMb, reports);
    }

    double stateEntries() {
        return sumOfStores(InstanceReport.Store::entries);
    }

    double stateMb() {
        return sumOfStores(InstanceReport.Store::bytes) / 1e6;
    }

    private double sumOfStores(ToDoubleFunction<InstanceReport.Store> figure) {
        return reports.values().stream()
                .flatMap(report -> report.tasks().stream())
                .flatMap(task -> task.stores().stream())
                .mapToDouble(figure)
                .filter(value -> value > 0)
                .sum();
    }

    /** Returns how much a figure has grown in each second since an earlier moment. */
    double perSecond(Usage before, ToDoubleFunction<Usage> figure) {
        return (figure.applyAsDouble(this) - figure.applyAsDouble(before)) * 1e9 / (timeNs - before.timeNs);
    }

    /** Returns the steps that have taken time since an earlier moment, the busiest first. */
    List<BusyStep> busySteps(Usage before) {
        return reports.entrySet().stream()
                .flatMap(app -> BusyStep.between(
                        app.getKey(), Objects.requireNonNull(before.reports.get(app.getKey())), app.getValue())
                        .stream())
                .sorted(Comparator.comparingDouble(BusyStep::busyPercent).reversed())
                .toList();
    }
}

package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.PipelineSummary;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the outcome of a benchmark of a pipeline.
 *
 * @param steadyRate the highest rate at which the lag has not grown, or 0
 * @param limit the part before which the lag has grown at the highest rate, or an empty text if it has not grown
 * @param busiestStep the busiest step of that part, or of all applications if there is no limit. Null if the part has no steps
 * @param trials in the order of their rates
 * @param totals those of the whole run, including the warm-up
 */
public record BenchmarkResult(
        String pipeline,
        double steadyRate,
        String limit,
        @Nullable BusyStep busiestStep,
        List<Trial> trials,
        List<String> notes,
        PipelineSummary totals) {
    static BenchmarkResult of(String pipeline, List<Trial> trials, List<String> notes, PipelineSummary totals) {
        List<Trial> sorted =
                trials.stream().sorted(Comparator.comparingDouble(Trial::rate)).toList();
        Trial highest = sorted.getLast();
        String limit = highest.steady() ? "" : highest.longestBacklog();
        BusyStep busiest = highest.busySteps().stream()
                .filter(step -> limit.isEmpty() || step.part().equals(limit))
                .findFirst()
                .orElse(null);
        return new BenchmarkResult(
                pipeline, RateSearch.best(trials).map(Trial::rate).orElse(0.0), limit, busiest, sorted, notes, totals);
    }

    /** Returns the trial with the highest rate. */
    public Trial highest() {
        return trials.getLast();
    }
}

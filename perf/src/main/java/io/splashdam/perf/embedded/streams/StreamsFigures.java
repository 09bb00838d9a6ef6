package io.splashdam.perf.embedded.streams;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.splashdam.perf.measure.Spread;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Holds the result of one run of a workload. {@code -o json} prints these names in snake_case.
 *
 * @param commitMs the application's commit interval
 * @param records number of input records
 * @param outputs number of output records
 * @param startMs from {@code start()} until the application is running
 * @param seconds from then until a reader of the output has found exactly the expected results
 * @param cpuSPerMillion CPU seconds per million inputs of this process, which contains the broker, the application and
 *     the output check
 * @param p50Us latency of a record from when it was due until it was visible in the output; 0 if not measured. The same
 *     applies to {@code p95Us} to {@code maxUs}
 * @param longestGapMs longest time between two outputs that became visible one after the other; 0 if not measured
 * @param stateMb size of the state stores on disk when the output is complete
 * @param loop the comparison with one thread that has a HashMap and no log
 * @param coldRecordsPerS {@code recordsPerS} of the first run of the workload, during which its code is compiled
 * @param coldCpuSPerMillion {@code cpuSPerMillion} of that run
 */
public record StreamsFigures(
        String name,
        String guarantee,
        String durability,
        long commitMs,
        long records,
        long outputs,
        double startMs,
        double seconds,
        double recordsPerS,
        @JsonProperty("cpu_s_per_million") double cpuSPerMillion,
        double rssMb,
        long p50Us,
        long p95Us,
        long p99Us,
        long p999Us,
        long maxUs,
        double longestGapMs,
        double stateMb,
        @JsonUnwrapped Loop loop,
        double coldRecordsPerS,
        @JsonProperty("cold_cpu_s_per_million") double coldCpuSPerMillion) {
    /**
     * Holds the figures of the loop by hand, which runs after each run. All are medians, or 0 if there is no loop.
     *
     * @param rateRatio the rate of a run divided by that of its loop
     * @param cpuRatio the CPU time for each input of a run divided by that of its loop
     */
    public record Loop(
            @JsonProperty("hand_loop_per_s") double perS,
            @JsonProperty("hand_loop_cpu_s_per_million") double cpuSPerMillion,
            @JsonProperty("rate_to_loop") double rateRatio,
            @JsonProperty("cpu_to_loop") double cpuRatio) {
        static final Loop NONE = new Loop(0, 0, 0, 0);

        static Loop of(StreamsFigures run, HandWrittenLoop.Round loop) {
            return new Loop(
                    loop.perS(),
                    loop.cpuSPerMillion(),
                    run.recordsPerS / loop.perS(),
                    run.cpuSPerMillion / loop.cpuSPerMillion());
        }

        static Loop median(List<Loop> turns) {
            return new Loop(
                    median(turns, Loop::perS),
                    median(turns, Loop::cpuSPerMillion),
                    median(turns, Loop::rateRatio),
                    median(turns, Loop::cpuRatio));
        }

        private static double median(List<Loop> turns, ToDoubleFunction<Loop> figure) {
            return Spread.of(turns.stream().map(figure::applyAsDouble).toList()).median();
        }
    }

    /** Returns a copy with the figures with which this run is compared. */
    StreamsFigures comparedWith(StreamsFigures cold, Loop byHand) {
        return new StreamsFigures(
                name,
                guarantee,
                durability,
                commitMs,
                records,
                outputs,
                startMs,
                seconds,
                recordsPerS,
                cpuSPerMillion,
                rssMb,
                p50Us,
                p95Us,
                p99Us,
                p999Us,
                maxUs,
                longestGapMs,
                stateMb,
                byHand,
                cold.recordsPerS,
                cold.cpuSPerMillion);
    }

    /** Returns the run with the median throughput. */
    static StreamsFigures median(List<StreamsFigures> runs) {
        return runs.stream()
                .sorted(Comparator.comparingDouble(StreamsFigures::seconds))
                .toList()
                .get(runs.size() / 2);
    }
}

package io.splashdam.perf.embedded.streams;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;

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
 * @param handLoopPerS inputs per second of one thread with a HashMap and no log; 0 if not measured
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
        double handLoopPerS,
        double coldRecordsPerS,
        @JsonProperty("cold_cpu_s_per_million") double coldCpuSPerMillion) {
    /** Returns a copy with the figures with which this run is compared. */
    StreamsFigures comparedWith(StreamsFigures cold, double perS) {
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
                perS,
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

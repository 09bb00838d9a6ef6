package io.splashdam.pipeline.internal.benchmark;

import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Holds the figures of one rate. They omit the first third of its time, in which the pipeline adapts.
 *
 * @param recordsPerS the records that have passed all parts
 * @param lagGrowthMsPerS how fast the age of the oldest unfinished record has grown
 * @param cpuCores the CPU time of the process in each second, including the broker and the generator
 * @param longestBacklog the part for which most records have waited
 */
public record Trial(
        double rate,
        double recordsPerS,
        boolean steady,
        double lagGrowthMsPerS,
        double p50Ms,
        double p99Ms,
        double maxMs,
        double cpuCores,
        double rssMb,
        double stateMb,
        double stateEntriesPerS,
        double diskMbPerS,
        String longestBacklog,
        List<BusyStep> busySteps) {
    /** A rate that is 4 % too high has this growth. A lower limit would mistake the rhythm of commits for growth. */
    private static final double MAX_LAG_GROWTH_MS_PER_S = 40;

    static Trial of(double rate, Usage before, Usage after, Observation seen) {
        Histogram latenciesUs = seen.latenciesUs();
        return new Trial(
                rate,
                after.perSecond(before, Usage::passed),
                seen.lagGrowthMsPerS() <= MAX_LAG_GROWTH_MS_PER_S,
                seen.lagGrowthMsPerS(),
                latenciesUs.getValueAtPercentile(50) / 1e3,
                latenciesUs.getValueAtPercentile(99) / 1e3,
                latenciesUs.getMaxValue() / 1e3,
                after.perSecond(before, usage -> usage.process().cpuNs() / 1e9),
                after.process().residentBytes() / 1e6,
                after.stateMb(),
                after.perSecond(before, Usage::stateEntries),
                after.perSecond(before, Usage::diskMb),
                seen.longestBacklog(),
                after.busySteps(before));
    }
}

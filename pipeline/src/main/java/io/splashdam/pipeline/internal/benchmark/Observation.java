package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.shell.measure.Meter;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Collects the latencies and lags of a phase with a rate, except those of its first third. Has no clock. Owned by one thread. */
final class Observation {
    /** The records that finish together are counted in this many groups, each with the latency of its oldest record. */
    private static final int GROUPS = 64;

    private final Phase phase;
    private final long thirdNs;
    private final Meter meter = new Meter();
    private final Meter middleLags = new Meter();
    private final Meter lastLags = new Meter();
    private final Map<String, Long> backlogs = new TreeMap<>();
    private long counted;

    Observation(Phase phase, long durationNs) {
        this.phase = phase;
        this.thirdNs = durationNs / 3;
        this.counted = phase.first() + (phase.end() - phase.first()) / 3;
    }

    /** Called regularly with the result of {@link Frontier#advance}. */
    void onProgress(long passed, Map<String, Long> waiting, long nowNs) {
        countUpTo(passed, nowNs);
        long third = (nowNs - phase.pace().startNs()) / thirdNs;
        if (third == 1 || third == 2) {
            (third == 1 ? middleLags : lastLags).onCompleted(1, nowNs - phase.dueNs(passed));
            waiting.forEach((part, records) -> backlogs.merge(part, records, Long::sum));
        }
    }

    /** Counts the records before an index as finished. */
    void countUpTo(long end, long nowNs) {
        long groupSize = (end - counted) / GROUPS + 1;
        while (counted < end) {
            long count = Math.min(groupSize, end - counted);
            meter.onCompleted(count, nowNs - phase.dueNs(counted));
            counted += count;
        }
    }

    Histogram latenciesUs() {
        return meter.latenciesUs();
    }

    /** Compares the medians of the last two thirds, so that a single stall does not count as growth. */
    double lagGrowthMsPerS() {
        long growthUs = lastLags.latenciesUs().getValueAtPercentile(50)
                - middleLags.latenciesUs().getValueAtPercentile(50);
        return growthUs * 1e6 / thirdNs;
    }

    String longestBacklog() {
        return backlogs.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Frontier.GENERATOR);
    }
}

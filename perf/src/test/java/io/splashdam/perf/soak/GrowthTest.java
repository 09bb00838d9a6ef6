package io.splashdam.perf.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.soak.Growth.Verdict;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
    @Test
    void aSlowLeakGrows() {
        assertThat(verdict(Quantity.LIVE_HEAP_MB, 60, minute -> 12 + minute * 0.1))
                .isEqualTo(Verdict.GROWS);
        assertThat(verdict(Quantity.FILE_DESCRIPTORS, 60, minute -> 200 + minute))
                .isEqualTo(Verdict.GROWS);
    }

    @Test
    void theWarmUpAndSingleSpikesAreNoGrowth() {
        assertThat(verdict(Quantity.RESIDENT_MB, 60, minute -> 20 * Math.min(10, minute)))
                .isEqualTo(Verdict.STEADY);
        assertThat(verdict(Quantity.P99_MS, 60, minute -> minute > 57 ? 900 : 5))
                .isEqualTo(Verdict.STEADY);
    }

    @Test
    void aShortRunAndAMissingQuantityAreNotJudged() {
        assertThat(verdict(Quantity.THREADS, 8, minute -> minute * 10)).isEqualTo(Verdict.NOT_JUDGED);
        assertThat(verdict(Quantity.THREADS, 60, minute -> Double.NaN)).isEqualTo(Verdict.NOT_JUDGED);
    }

    @Test
    void latencyIsJudgedUnlessTimesAreIgnored() {
        assertThat(verdict(Quantity.P50_MS, 60, minute -> minute)).isEqualTo(Verdict.GROWS);
        assertThat(Growth.of(samples(Quantity.P50_MS, 60, minute -> minute), false))
                .allMatch(growth -> growth.verdict() == Verdict.NOT_JUDGED);
    }

    private static Verdict verdict(Quantity quantity, int minutes, IntToDoubleFunction value) {
        return Growth.of(samples(quantity, minutes, value), true).stream()
                .filter(growth ->
                        growth.process().equals("broker") && growth.quantity().equals(quantity.toString()))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static List<Sample> samples(Quantity quantity, int minutes, IntToDoubleFunction value) {
        return IntStream.rangeClosed(1, minutes)
                .mapToObj(minute -> new Sample(minute, 0, 0, Map.of(quantity, value.applyAsDouble(minute)), Map.of()))
                .toList();
    }
}

package io.splashdam.pipeline.internal.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.splashdam.shell.measure.Pace;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the rate of a simulated pipeline, which commits every 100 ms. */
class RateSearchTest {
    private static final double CAPACITY = 1_000;
    private static final long MS = 1_000_000;
    private static final long DURATION_MS = 6_000;

    @ParameterizedTest
    @ValueSource(doubles = {30, 400, 1_000, 1_300, 20_000})
    void findsTheCapacityFromAnyEstimate(double estimate) {
        List<Trial> trials = new ArrayList<>();
        for (var rate = RateSearch.next(estimate, trials); rate.isPresent(); rate = RateSearch.next(estimate, trials)) {
            trials.add(trial(rate.getAsDouble(), 0));
        }

        assertThat(RateSearch.best(trials).orElseThrow().rate()).isCloseTo(CAPACITY, within(CAPACITY / 10));
    }

    @Test
    void aStallDelaysAllRecordsThatWereDueButIsNoGrowth() {
        Trial trial = trial(100, 500);

        assertThat(trial.steady()).isTrue();
        assertThat(trial.p50Ms()).isLessThan(100);
        assertThat(trial.p99Ms()).isBetween(500.0, 600.0);
    }

    private static Trial trial(double rate, long stallMs) {
        var phase = new Phase(0, (long) (rate * DURATION_MS / 1_000), new Pace(0, rate));
        var seen = new Observation(phase, DURATION_MS * MS);
        long passed = 0;
        for (long ms = 5; ms <= DURATION_MS; ms += 5) {
            if (ms % 100 == 0 && (ms <= 5_000 || ms > 5_000 + stallMs)) {
                passed = Math.min(phase.due(ms * MS), passed + (long) (CAPACITY / 10));
            }
            seen.onProgress(passed, Map.of(), ms * MS);
        }
        var process = new ProcessFigures(0, 0, 0);
        return Trial.of(
                rate,
                new Usage(0, 0, process, 0, Map.of()),
                new Usage(DURATION_MS * MS, passed, process, 0, Map.of()),
                seen);
    }
}

package io.splashdam.streams.engine.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerLagTest {
    private static final long NOW_MS = 100_000_000_000L;

    /** A round begins every 100 ms. The other records have the age {@code otherAgeS}, and arrive up to {@code lastRound}. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "busy live input,   true,  0,         0,        -1, 9000, 999,  1000",
        "slow replay,       true,  0,      9000,      8999,   10, 999,  1000",
        "table at time 0,   true,  0, 100000000, 100000000, 9000, 999,  1000",
        "lagging partition, true,  0,         0,         1,    1,  51,  6000",
        "lag within grace,  true, 60,         0,        30,    1, 999,  1000",
        "load of history,   true,  0,      9000,      8999, 9000,  50,  6000",
        "wrong clock,       true,  0,         0,      9000,    1, 999, 20000",
        "endless load,      true,  0,      9000,      8999, 9000, 999, 20000",
        "regrouped live,    false, 0,         0,      9000, 9000, 999,     0",
        "regrouped steps,   false, 0,  99999999,  99999998,    1, 999,   100",
        "generator in 1970, false, 0,  99999999,  99999998,   50, 999,  1000",
        "generator ahead,   false, 0,       -90,       -91,   10, 999,  1000",
        "clock ahead,       false, 0,        -3,         0, 9000, 999,  2000",
        "regrouped backlog, false, 0,      9000,      9001,    0, 999,   100",
        "regrouped replay,  false, 0,      9000,      8999,   10, 999,  1000",
        "regrouped load,    false, 0,      9000,      8999, 9000,  50,  6000"
    })
    void recordWaitsOnlyWhileProducersAreBehind(
            String name,
            boolean isInserted,
            long graceS,
            long ageS,
            long otherAgeS,
            long recordsPerRound,
            long lastRound,
            long expectedMs) {
        long timeMs = NOW_MS - 1_000 * ageS;
        long otherMs = NOW_MS - 1_000 * otherAgeS;
        var shortest = new LaterRounds(ProducerLag.MIN_WAIT_MS);
        var longest = new LaterRounds(ProducerLag.MAX_WAIT_MS);
        var atStart = new LaterRounds(ProducerLag.START_WAIT_MS);
        var lag = new ProducerLag(shortest, longest, atStart, 1_000 * graceS, isInserted);
        lag.onRead(1, timeMs, NOW_MS);
        long round = 0;
        while (lag.neededRound(1, timeMs) > round) {
            long nowMs = NOW_MS + 100 * round++;
            shortest.onBegin(round, nowMs);
            longest.onBegin(round, nowMs);
            atStart.onBegin(round, nowMs);
            lag.onRound(round, Math.min(round, lastRound) * recordsPerRound, nowMs);
            if (otherMs <= timeMs && round <= lastRound) {
                lag.onProcessed(round, otherMs);
            }
        }

        assertThat(100 * (round - 1)).isEqualTo(expectedMs);
        if (graceS > 0 || expectedMs == ProducerLag.MAX_WAIT_MS) {
            // An earlier record that arrives now must not prolong the wait.
            assertThat(lag.neededRound(round, timeMs - 1)).isEqualTo(round);
        }
    }
}

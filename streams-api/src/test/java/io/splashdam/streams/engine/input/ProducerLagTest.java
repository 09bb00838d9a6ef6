package io.splashdam.streams.engine.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerLagTest {
    private static final long NOW_MS = 100_000_000;

    /** A round begins every 100 ms. The other records have the time {@code otherMs}, and arrive up to {@code lastRound}. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "busy live input,       100000000, 100000001, 9000, 999,  1000",
        "slow replay,                   5,         6,   10, 999,  1000",
        "table at time 0,               0,         0, 9000, 999,  1000",
        "lagging partition,     100000000,  99999999,    1,  51,  6000",
        "load of history,               5,         6, 9000,  50,  6000",
        "wrong clock,           100000000,         5,    1, 999, 20000",
        "endless load,                  5,         6, 9000, 999, 20000"
    })
    void recordWaitsOnlyWhileProducersAreBehind(
            String name, long timeMs, long otherMs, long recordsPerRound, long lastRound, long expectedMs) {
        var shortest = new LaterRounds(ProducerLag.MIN_WAIT_MS);
        var longest = new LaterRounds(ProducerLag.MAX_WAIT_MS);
        var lag = new ProducerLag(shortest, longest);
        long round = 0;
        while (lag.neededRound(1, timeMs) > round) {
            long nowMs = NOW_MS + 100 * round++;
            shortest.onBegin(round, nowMs);
            longest.onBegin(round, nowMs);
            lag.onRound(round, Math.min(round, lastRound) * recordsPerRound, nowMs);
            if (otherMs <= timeMs && round <= lastRound) {
                lag.onProcessed(round, otherMs);
            }
        }

        assertThat(100 * (round - 1)).isEqualTo(expectedMs);
    }
}

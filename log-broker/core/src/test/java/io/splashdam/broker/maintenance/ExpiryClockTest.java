package io.splashdam.broker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.coordinator.ClockReading;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiryClockTest {
    private static final long START_MS = 1_700_000_000_000L;
    private static final long YEAR_MS = 365 * 86_400_000L;

    private long nowMs;
    private long errorMs;

    private ExpiryClock start(boolean isSingleNode) {
        return new ExpiryClock(() -> Instant.ofEpochMilli(START_MS + nowMs + errorMs), () -> nowMs, isSingleNode);
    }

    @Test
    void aSingleNodeIgnoresAJumpButFollowsSmallCorrections() {
        ExpiryClock clock = start(true);
        for (int i = 0; i < 10; i++) {
            errorMs += 30_000;
            clock.check();
        }
        errorMs += YEAR_MS;
        nowMs += 5;
        clock.check();

        assertThat(clock.earliestMs()).isEqualTo(START_MS + 300_005);
    }

    @Test
    void aCoordinatorThatStartsWithAWrongClockDoesNotOverestimateAges() {
        errorMs = YEAR_MS;
        ExpiryClock clock = start(false);
        assertThat(clock.read().toLatestMonotonicMs(START_MS - 7)).isZero();

        clock.confirm(List.of(clock.originOf(START_MS)));

        assertThat(clock.read().toLatestMonotonicMs(START_MS - 7)).isEqualTo(-7);
    }

    @Test
    void aClockThatIsBehindDoesNotBackdateCommitsAndDeleteHorizons() {
        errorMs = -YEAR_MS;
        ExpiryClock clock = start(false);

        clock.confirm(List.of(clock.originOf(START_MS)));

        assertThat(clock.read().wallMs()).isEqualTo(START_MS);
        assertThat(clock.read().wallMs()).isEqualTo(START_MS);
    }

    @Test
    void anAssignmentWithATimestampInTheFutureDoesNotDeferTheNextOne() {
        assertThat(new ClockReading(0, START_MS).isWithin(START_MS + YEAR_MS, 1_000))
                .isFalse();
    }
}

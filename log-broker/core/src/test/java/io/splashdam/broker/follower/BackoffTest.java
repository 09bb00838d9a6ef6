package io.splashdam.broker.follower;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff();

    @Test
    void failuresAreReportedOnceAfterFiveSecondsWhateverTheirNumber() {
        assertThat(LongStream.range(0, 10_000).filter(backoff::onFailure)).containsExactly(5_000L);

        backoff.reset();
        assertThat(LongStream.of(20_000, 50_000, 80_000).filter(backoff::onFailure))
                .containsExactly(50_000L);
    }

    @Test
    void aSilentLeaderIsReportedBeforeItsRequestFails() {
        assertThat(LongStream.range(500, 30_000).filter(nowMs -> backoff.onWaiting(500, nowMs)))
                .containsExactly(5_500L);
        assertThat(LongStream.of(30_000, 60_000).filter(backoff::onFailure)).isEmpty();
    }
}

package io.splashdam.broker.follower;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FullCopyTest {
    private static final long MINUTE_MS = 60_000;

    private final FullCopy copy = new FullCopy(false);

    @Test
    void aCopyMayTakeAnyTime() {
        for (int minute = 0; minute < 100; minute++) {
            copy.onRequest(minute == 0, minute * MINUTE_MS);

            assertThat(copy.isRunning(minute * MINUTE_MS + 500)).isTrue();
        }
    }

    @Test
    void aCopyEndsBeforeTheLeaderForgetsTheFollower() {
        copy.onRequest(true, 0);
        copy.onRequest(false, 4 * MINUTE_MS);
        assertThat(copy.isRunning(6 * MINUTE_MS)).isFalse();

        copy.onRequest(false, 10 * MINUTE_MS);
        copy.onRequest(false, 10 * MINUTE_MS);

        assertThat(copy.isRunning(10 * MINUTE_MS)).isFalse();
    }
}

package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void delaysDoubleUpToTheMaximumAndAreResetBySuccess() {
        Backoff backoff = new Backoff(-1, 1000, new Random(1));
        long[] expected = {100, 200, 400, 800, 1000, 1000};
        for (long about : expected) {
            assertThat(backoff.onFailure(0)).isBetween(about * 9 / 10, about * 11 / 10);
        }
        backoff.onSuccess();
        assertThat(backoff.onFailure(0)).isBetween(90L, 110L);
    }

    @Test
    void afterTheTimeoutItGivesUp() {
        Backoff backoff = new Backoff(150, 1000, new Random(1));
        assertThat(backoff.onFailure(0)).isBetween(90L, 110L);
        assertThat(backoff.onFailure(100)).isEqualTo(50);
        assertThat(backoff.onFailure(150)).isEqualTo(Backoff.GIVE_UP);
    }

    @Test
    void withoutRetriesTheFirstFailureIsTheLast() {
        assertThat(new Backoff(0, 1000, new Random(1)).onFailure(7)).isEqualTo(Backoff.GIVE_UP);
    }

    @Test
    void aRequestedDelayIsLimitedOnlyByAnHourAndTheTimeout() {
        Backoff endless = new Backoff(-1, 1000, new Random(1));
        assertThat(endless.onFailure(0, 60_000)).isEqualTo(60_000);
        assertThat(endless.onFailure(0, 86_400_000)).isEqualTo(3_600_000);
        Backoff backoff = new Backoff(5000, 1000, new Random(1));
        assertThat(backoff.onFailure(0, 700)).isEqualTo(700);
        assertThat(backoff.onFailure(4800, 3_600_000)).isEqualTo(200);
    }
}

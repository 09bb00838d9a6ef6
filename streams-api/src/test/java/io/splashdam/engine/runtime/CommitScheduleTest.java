package io.splashdam.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitScheduleTest {
    private final CommitSchedule times = new CommitSchedule(100, 5, 1_000);

    @Test
    void commitIsDueAfterTheIntervalWhileThereIsInput() {
        assertThat(times.isDue(1_099, false, false)).isFalse();
        assertThat(times.isDue(1_100, false, false)).isTrue();
        assertThat(times.isDue(1_100, false, true))
                .as("the next commit begins even if the previous one is pending")
                .isTrue();
    }

    @Test
    void commitIsDueEarlierWhenAllInputHasBeenReadAndNoneIsPending() {
        assertThat(times.isDue(1_004, true, false)).isFalse();
        assertThat(times.isDue(1_005, true, false)).isTrue();
        assertThat(times.isDue(1_005, true, true)).isFalse();
        times.began(1_005);
        assertThat(times.isDue(1_009, true, false)).isFalse();
        assertThat(times.isDue(1_010, true, false)).isTrue();
    }

    @Test
    void withoutAnIdleIntervalOnlyAPendingCommitOrMoreInputDelaysACommit() {
        CommitSchedule atOnce = new CommitSchedule(100, 0, 1_000);
        assertThat(atOnce.isDue(1_000, true, false)).isTrue();
        assertThat(atOnce.isDue(1_000, false, false)).isFalse();
        assertThat(atOnce.isDue(1_000, true, true)).isFalse();
        assertThat(atOnce.waitMs(1_000, false)).isZero();
        assertThat(atOnce.waitMs(1_000, true)).isEqualTo(100);
    }

    @Test
    void waitForInputEndsWhenACommitIsDue() {
        assertThat(times.waitMs(1_002, false)).isEqualTo(3);
        assertThat(times.waitMs(1_002, true)).isEqualTo(98);
        assertThat(times.waitMs(1_200, true)).isZero();
    }

    @Test
    void clockSetBackDelaysACommitByAtMostOneInterval() {
        assertThat(times.isDue(10, false, false)).isFalse();
        assertThat(times.isDue(110, false, false)).isTrue();
    }

    @Test
    void idleIntervalIsNeverLongerThanTheCommitInterval() {
        assertThat(new CommitSchedule(3, 5, 0).isDue(3, true, false)).isTrue();
    }
}

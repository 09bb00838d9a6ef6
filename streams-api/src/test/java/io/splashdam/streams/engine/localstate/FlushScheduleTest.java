package io.splashdam.streams.engine.localstate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushScheduleTest {
    private final FlushSchedule schedule = new FlushSchedule(30_000, 0);

    @Test
    void slowChangesAreFlushedAfterTheInterval() {
        for (int second = 1; second < 30; second++) {
            assertThat(schedule.isDue(second * 1000L, second, false))
                    .as("second %d", second)
                    .isFalse();
        }
        assertThat(schedule.isDue(30_000, 30, false)).isTrue();
        assertThat(schedule.isDue(31_000, 1, false)).isFalse();
        assertThat(schedule.isDue(60_000, 30, false)).isTrue();
    }

    @Test
    void manyChangesAreFlushedBeforeTheInterval() {
        assertThat(schedule.isDue(1000, 4_999_999, false)).isFalse();
        assertThat(schedule.isDue(2000, 5_000_000, false)).isTrue();
    }

    @Test
    void flushIsDueWhenChangesHaveStopped() {
        assertThat(schedule.isDue(1000, 20_000, false)).isFalse();
        assertThat(schedule.isDue(2000, 20_000, false)).isTrue();
    }

    @Test
    void fewChangesWaitForTheIntervalEvenWhenTheyHaveStopped() {
        assertThat(schedule.isDue(1000, 7, false)).isFalse();
        assertThat(schedule.isDue(2000, 7, false)).isFalse();
    }

    @Test
    void flushIsNotDueWithoutChanges() {
        assertThat(schedule.isDue(1000, 0, false)).isFalse();
        assertThat(schedule.isDue(100_000, 0, false)).isFalse();
    }

    @Test
    void clockSetBackDelaysAFlushByAtMostOneInterval() {
        FlushSchedule late = new FlushSchedule(30_000, 1_000_000);
        assertThat(late.isDue(0, 1, false)).isFalse();
        assertThat(late.isDue(30_000, 2, false)).isTrue();
    }

    @Test
    void aMillionChangesAreFlushedAtMostEveryEightSeconds() {
        FlushSchedule busy = new FlushSchedule(60_000, 0);
        assertThat(busy.isDue(7_000, 1_000_000, false)).isFalse();
        assertThat(busy.isDue(8_000, 1_200_000, false)).isTrue();
        assertThat(busy.isDue(17_000, 999_999, false)).isFalse();
        assertThat(busy.isDue(18_000, 1_000_000, false)).isTrue();
    }

    @Test
    void aBoundedRunWaitsForTheIntervalOrForTheEndOfItsChanges() {
        assertThat(schedule.isDue(9_000, 1_000_000, true)).isFalse();
        assertThat(schedule.isDue(29_000, 9_000_000, true)).isFalse();
        assertThat(schedule.isDue(30_000, 9_100_000, true)).isTrue();
        assertThat(schedule.isDue(31_000, 20_000, true)).isFalse();
        assertThat(schedule.isDue(32_000, 20_000, true)).isTrue();
    }
}

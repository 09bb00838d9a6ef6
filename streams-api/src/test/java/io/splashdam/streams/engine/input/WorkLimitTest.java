package io.splashdam.streams.engine.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkLimitTest {
    private static final long MS = 1_000_000;

    private final WorkLimit work = new WorkLimit(1_000, 32, 100_000);

    @Test
    void limitGrowsOnlyAsFarAsMeasurementsReach() {
        work.record(1, 1);
        assertThat(work.limit()).isEqualTo(32);
        work.record(32, 1);
        assertThat(work.limit()).isEqualTo(512);
        work.record(50_000, 1);
        assertThat(work.limit()).isEqualTo(100_000);
    }

    @Test
    void limitShrinksAtOnceToWhatFitsIntoTheBudget() {
        work.record(32, 32 * 200 * MS);
        assertThat(work.limit()).isEqualTo(5);
        work.record(5, 60_000 * MS);
        assertThat(work.limit()).isEqualTo(1);
    }

    @Test
    void timeWithoutItemsChangesNothing() {
        work.record(0, 60_000 * MS);
        assertThat(work.limit()).isEqualTo(32);
    }
}

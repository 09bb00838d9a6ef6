package io.splashdam.streams.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.commit.CommitSchedule.Intervals;
import io.splashdam.streams.engine.commit.CommitSchedule.Pressure;
import io.splashdam.streams.engine.commit.CommitSchedule.Step;
import io.splashdam.streams.engine.commit.CommitSchedule.Work;
import io.splashdam.streams.engine.log.MinimumCommit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitScheduleTest {
    private static final Work NOTHING = new Work(false, false, false, false, Pressure.NONE);
    private static final Work DONE = new Work(true, false, false, false, Pressure.NONE);
    private static final Work COMMITTING = new Work(true, true, false, false, Pressure.NONE);
    private static final Work CALLING = new Work(true, false, true, false, Pressure.NONE);
    private static final Work QUEUED = new Work(true, false, false, true, Pressure.NONE);

    private final CommitSchedule times = new CommitSchedule(new Intervals(5, 100, 100, MinimumCommit.NONE), 1_000);
    private final CommitSchedule run =
            new CommitSchedule(new Intervals(0, 100, 1_000, MinimumCommit.within(10_000)), 0);

    @Test
    void commitIsDueAfterTheIntervalWhileThereIsInput() {
        assertThat(times.next(1_099, DONE, true)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_099, QUEUED, false)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_100, DONE, true)).isEqualTo(Step.BEGIN_COMMIT);
        assertThat(times.next(1_100, QUEUED, false)).isEqualTo(Step.BEGIN_COMMIT);

        assertThat(times.next(1_100, NOTHING, true)).isEqualTo(Step.CONTINUE);
    }

    @Test
    void commitIsDueEarlierWhenAllInputHasBeenProcessedAndNoneIsPending() {
        assertThat(times.next(1_004, DONE, false)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_005, DONE, false)).isEqualTo(Step.BEGIN_COMMIT);
        assertThat(times.next(1_005, COMMITTING, false)).isEqualTo(Step.CONTINUE);
        times.onCommit(1_005);
        assertThat(times.next(1_009, DONE, false)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_010, DONE, false)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void withoutAnIdleIntervalOnlyAPendingCommitOrMoreInputDelaysACommit() {
        CommitSchedule atOnce = new CommitSchedule(new Intervals(0, 100, 100, MinimumCommit.NONE), 1_000);

        assertThat(atOnce.next(1_000, DONE, false)).isEqualTo(Step.BEGIN_COMMIT);
        assertThat(atOnce.next(1_000, DONE, true)).isEqualTo(Step.CONTINUE);
        assertThat(atOnce.next(1_000, COMMITTING, false)).isEqualTo(Step.CONTINUE);
        assertThat(atOnce.waitMs(1_000, DONE)).isZero();
        assertThat(atOnce.waitMs(1_000, COMMITTING)).isEqualTo(100);
    }

    @Test
    void theIntervalBeginsWhenASlowCommitHasEnded() {
        assertThat(times.next(1_300, COMMITTING, true)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_399, QUEUED, true)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_400, QUEUED, true)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void limitsCommitAtOnce() {
        assertThat(times.next(1_000, new Work(true, false, false, true, Pressure.BEGIN_COMMIT), true))
                .isEqualTo(Step.BEGIN_COMMIT);
        assertThat(times.next(1_000, new Work(true, false, false, true, Pressure.COMMIT), true))
                .isEqualTo(Step.COMMIT);
    }

    @Test
    void openCallsPostponeACommitOnlyUntilTheEndOfTheInterval() {
        assertThat(times.next(1_099, CALLING, false)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(1_100, CALLING, false)).isEqualTo(Step.BEGIN_COMMIT);
        assertThat(times.next(1_000, new Work(true, false, true, false, Pressure.COMMIT), true))
                .isEqualTo(Step.COMMIT);
    }

    @Test
    void waitForInputEndsWhenACommitIsDue() {
        assertThat(times.waitMs(1_002, DONE)).isEqualTo(3);
        assertThat(times.waitMs(1_002, COMMITTING)).isEqualTo(98);
        assertThat(times.waitMs(1_200, COMMITTING)).isZero();
        assertThat(times.waitMs(1_200, NOTHING)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void clockSetBackDelaysACommitByAtMostOneInterval() {
        assertThat(times.next(10, DONE, true)).isEqualTo(Step.CONTINUE);
        assertThat(times.next(110, DONE, true)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void idleIntervalIsNeverLongerThanTheCommitInterval() {
        assertThat(new CommitSchedule(new Intervals(5, 3, 3, MinimumCommit.NONE), 0).next(3, DONE, false))
                .isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void theIntervalGrowsWhileTheThreadIsBehindAndShrinksAtOnce() {
        var schedule = new CommitSchedule(new Intervals(5, 100, 1_000, MinimumCommit.NONE), 0);
        var queued = new CommitSchedule.Work(true, false, false, true, CommitSchedule.Pressure.NONE);
        List<Long> commitsMs = new ArrayList<>();
        for (long nowMs = 0; nowMs <= 4_100; nowMs += 10) {
            schedule.onWorked(nowMs, nowMs != 4_000);
            if (schedule.next(nowMs, queued, true) != Step.CONTINUE) {
                schedule.onCommit(nowMs);
                commitsMs.add(nowMs);
            }
        }
        assertThat(commitsMs).containsExactly(100L, 200L, 400L, 800L, 1_600L, 2_600L, 3_600L, 4_000L, 4_100L);
    }

    @Test
    void slowSmallRunCommitsOnlyAtTheEndOfItsInput() {
        assertThat(run.next(60_000, NOTHING, false)).isEqualTo(Step.CONTINUE);
        for (long nowMs = 60_500; nowMs <= 62_000; nowMs += 500) {
            run.onProcessed(1, true);
            assertThat(run.next(nowMs, QUEUED, false)).isEqualTo(Step.CONTINUE);
        }

        run.onProcessed(0, false);

        assertThat(run.next(62_000, DONE, false)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void largeRunCommitsAtTheIntervalWhenItHasEnoughRecords() {
        run.onProcessed(10_000, true);
        assertThat(run.next(99, QUEUED, true)).isEqualTo(Step.CONTINUE);
        assertThat(run.next(100, QUEUED, true)).isEqualTo(Step.BEGIN_COMMIT);
        run.onCommit(100);

        run.onProcessed(9_999, true);
        assertThat(run.next(200, QUEUED, true)).isEqualTo(Step.CONTINUE);
        run.onProcessed(1, true);
        assertThat(run.next(200, QUEUED, true)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void runCommitsFewRecordsAfterAQuarterOfTheTransactionTimeout() {
        run.onProcessed(1, true);

        assertThat(run.next(2_499, QUEUED, true)).isEqualTo(Step.CONTINUE);
        assertThat(run.next(2_500, QUEUED, true)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void serviceOrWaitingRunCommitsFewRecordsAtTheInterval() {
        run.onProcessed(1, false);

        assertThat(run.waitMs(40, QUEUED)).isEqualTo(60);
        assertThat(run.next(100, QUEUED, false)).isEqualTo(Step.BEGIN_COMMIT);
    }

    @Test
    void limitsCommitFewRecordsOfARunAtOnce() {
        run.onProcessed(1, true);

        assertThat(run.next(0, new Work(true, false, false, true, Pressure.BEGIN_COMMIT), true))
                .isEqualTo(Step.BEGIN_COMMIT);
    }
}

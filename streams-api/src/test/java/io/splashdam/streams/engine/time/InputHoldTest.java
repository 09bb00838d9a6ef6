package io.splashdam.streams.engine.time;

import static io.splashdam.streams.engine.watermark.HeldTimes.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.time.Instant;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** One partition with a grace period of a second and a wait of two seconds. */
class InputHoldTest {
    private static final long START_MS = Instant.parse("2026-03-02T12:00:00Z").toEpochMilli();
    private static final long YESTERDAY_MS = START_MS - 86_400_000;
    private static final long POLL_MS = 100;

    /** The wait ends at most one step and one poll later. */
    private static final long AFTER_WAIT_MS = 2_400;

    private static final InputWait BEFORE_TIMERS = new InputWait(2_000, 1_000, true, true, false, false, false, true);

    private long nowMs = START_MS;
    private InputWait wait = new InputWait(2_000, 1_000, true, true, false, false, false, false);
    private Arrivals arrivals;
    private InputHold hold;
    private long offset;
    private long newestMs = -1;

    @Test
    void backlogWithinTheGracePeriodHoldsNothing() {
        start(CommitMetadata.NONE, YESTERDAY_MS, YESTERDAY_MS + 5_000, YESTERDAY_MS + 4_000);

        process(YESTERDAY_MS);

        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void recordBehindItsPartitionHoldsTimeUntilItIsProcessedAlsoAfterARestart() {
        start(CommitMetadata.NONE, YESTERDAY_MS + 9_000, YESTERDAY_MS, YESTERDAY_MS + 5_000);
        process(YESTERDAY_MS + 9_000);

        start(commit(), YESTERDAY_MS, YESTERDAY_MS + 5_000);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
        process(YESTERDAY_MS);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS + 5_000);
        process(YESTERDAY_MS + 5_000);
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void firstRecordAdvancesTimeOnlyAfterTheWait() {
        start(CommitMetadata.NONE);

        process(YESTERDAY_MS);

        run(1_900, any -> assertThat(hold.heldMs()).isNegative());
        run(500, any -> {});
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void laggingProducerHoldsTimeAgainAfterAPause() {
        start(CommitMetadata.NONE);
        run(30_000, this::process);

        run(5_000, timeMs -> {
            process(timeMs);
            process(timeMs - 10_000);
        });

        assertThat(hold.heldMs()).isBetween(nowMs - 10_000 - AFTER_WAIT_MS, nowMs - 10_000);
    }

    @Test
    void producerWithAStoppedClockHoldsTimeForTwoMinutes() {
        start(CommitMetadata.NONE);

        run(125_000 + AFTER_WAIT_MS, timeMs -> {
            process(timeMs);
            process(1_000);
        });

        assertThat(hold.heldMs()).isGreaterThan(nowMs - AFTER_WAIT_MS);
    }

    @Test
    void producerWhoseClockRunsIn1970HoldsTimeForTwoMinutes() {
        start(CommitMetadata.NONE);

        run(122_000 + AFTER_WAIT_MS, timeMs -> {
            process(timeMs);
            process(timeMs - START_MS);
        });

        assertThat(hold.heldMs()).isGreaterThan(nowMs - AFTER_WAIT_MS);
    }

    @Test
    void waitDoesNotPassWhileFetchedRecordsCannotBeRead() {
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);
        long queuedMs = nowMs;

        run(10_000, any -> hold.onQueued(queuedMs));

        assertThat(hold.heldMs()).isNegative();
    }

    @Test
    void waitPassesWhileTheQueueMoves() {
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);

        run(500 + AFTER_WAIT_MS, timeMs -> hold.onQueued(timeMs - 400));

        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void taskThatWorksThroughASnapshotFindsWhatArrivesBehindItWithinTheWait() {
        start(CommitMetadata.NONE);
        hold.onSnapshot();
        scan(LongStream.range(0, 100).map(i -> YESTERDAY_MS + 10_000 + i).toArray());

        run(1_000, any -> process(YESTERDAY_MS + 10_000 + offset));
        assertThat(hold.neededScan()).isEqualTo(InputHold.Scan.FURTHER);
        scan(YESTERDAY_MS);
        run(AFTER_WAIT_MS, any -> {});

        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
    }

    @Test
    void backlogOfTheStartAndInputThatIsReadAtOnceNeedNoFurtherScan() {
        start(
                CommitMetadata.NONE,
                LongStream.range(0, 50).map(i -> YESTERDAY_MS + i).toArray());

        run(10_000, any -> process(YESTERDAY_MS + offset));

        assertThat(hold.neededScan()).isEqualTo(InputHold.Scan.NONE);
    }

    @Test
    void firstRecordOfAnOlderBatchWaitsForTheOthersBeforeTimers() {
        wait = BEFORE_TIMERS;
        start(CommitMetadata.NONE, YESTERDAY_MS + 60_000);
        process(YESTERDAY_MS + 60_000);

        process(YESTERDAY_MS);

        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS - 1);
    }

    @Test
    void recordsWithTheSameTimestampWaitOnlyOnceBeforeTimers() {
        wait = BEFORE_TIMERS;
        start(CommitMetadata.NONE, YESTERDAY_MS);
        process(YESTERDAY_MS);

        process(YESTERDAY_MS);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS - 1);
        run(AFTER_WAIT_MS, any -> process(YESTERDAY_MS));

        run(10_000, any -> {
            process(YESTERDAY_MS);
            assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
        });
    }

    @Test
    void oldRecordsAfterARestartHoldTimersOnlyAtTheBeginningOfTheirSeries() {
        wait = BEFORE_TIMERS;
        start(CommitMetadata.NONE, YESTERDAY_MS);
        process(YESTERDAY_MS);
        start(commit());

        process(1_000);
        assertThat(hold.heldMs()).isEqualTo(999);
        run(2 * AFTER_WAIT_MS, any -> process(1_000));

        for (long pauseMs = 100; pauseMs < 120_000; pauseMs *= 2) {
            run(pauseMs, any -> {});
            process(1_000);
            assertThat(hold.heldMs()).isEqualTo(NOTHING);
        }
    }

    @Test
    void oldRecordAfterARestartHoldsNothing() {
        start(CommitMetadata.NONE);
        run(5_000, this::process);
        run(AFTER_WAIT_MS, any -> {});
        start(commit());

        process(1_000);

        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void holdLastsForAnotherWaitAfterARestart() {
        start(CommitMetadata.NONE, YESTERDAY_MS);
        process(YESTERDAY_MS);
        process(YESTERDAY_MS + 60_000);
        nowMs += 3_600_000;

        start(commit());

        run(1_900, any -> assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS));
        run(500, any -> {});
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void futureTimestampWaitsForTheClockAlsoAtTheEnd() {
        start(CommitMetadata.NONE);
        process(nowMs + 1_800_000);

        run(60_000, any -> {});
        assertThat(hold.heldMs()).isBetween(nowMs - AFTER_WAIT_MS, nowMs - 2_000);
        arrivals.end();
        assertThat(hold.heldMs()).isBetween(nowMs - 400, nowMs);
    }

    @Test
    void stalledThreadDoesNotUseUpTheWait() {
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);

        nowMs += 60_000;
        run(1_000, any -> {});

        assertThat(hold.heldMs()).isNegative();
    }

    @Test
    void timeWaitsForTheScanOfALaterBacklog() {
        start(CommitMetadata.NONE, YESTERDAY_MS);
        process(YESTERDAY_MS);

        hold.onBacklog(offset);
        process(YESTERDAY_MS + 60_000);
        run(10_000, any -> {});

        assertThat(hold.neededScan()).isEqualTo(InputHold.Scan.FURTHER);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
    }

    @Test
    void partitionBeforeAnInsertedExchangeHoldsItsNewestTimeForTwoMinutes() {
        wait = new InputWait(2_000, 1_000, true, true, false, true, false, false);
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);

        run(119_000, any -> {});
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
        run(1_000, any -> {});
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void emptyPartitionBeforeAnInsertedExchangeKeepsItsHoldForWhatArrivesDuringARestart() {
        wait = new InputWait(2_000, 1_000, true, true, false, true, false, false);
        start(CommitMetadata.NONE);

        start(commit(), YESTERDAY_MS);

        run(10_000, any -> assertThat(hold.heldMs()).isNegative());
        process(YESTERDAY_MS);
        run(1_900, any -> assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS));
        run(100, any -> {});
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void holdOutlastsTheWaitAndFurtherRestartsUntilTheBacklogIsProcessed() {
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);

        start(commit(), YESTERDAY_MS + 1, YESTERDAY_MS + 2, YESTERDAY_MS + 3);
        run(10_000, any -> {});
        process(YESTERDAY_MS + 1);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS + 1);

        start(commit(), YESTERDAY_MS + 2, YESTERDAY_MS + 3);
        process(YESTERDAY_MS + 2);
        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS + 2);
        process(YESTERDAY_MS + 3);
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void holdOutlastsTheWaitUntilTheBacklogOfAPauseIsProcessed() {
        start(CommitMetadata.NONE);
        process(YESTERDAY_MS);

        hold.onPaused();
        scan(YESTERDAY_MS + 1);
        run(10_000, any -> {});

        assertThat(hold.heldMs()).isEqualTo(YESTERDAY_MS);
        process(YESTERDAY_MS + 1);
        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    @Test
    void sortedBacklogHoldsNothingIfTheHoldHasEndedBeforeTheRestart() {
        wait = new InputWait(2_000, 1_000, true, true, false, true, false, false);
        start(CommitMetadata.NONE);
        start(commit());
        run(AFTER_WAIT_MS, any -> {});

        start(commit(), YESTERDAY_MS);

        assertThat(hold.heldMs()).isEqualTo(NOTHING);
    }

    private void start(CommitMetadata committed, long... backlogMs) {
        arrivals = new Arrivals(wait, nowMs);
        hold = new InputHold(wait, arrivals);
        hold.startAt(offset, committed);
        scan(backlogMs);
    }

    private void scan(long... backlogMs) {
        hold.onScanBegun();
        for (long timestampMs : backlogMs) {
            hold.onScanned(PositionHeader.NO_WRITER, hold.scanOffset(), timestampMs, -1);
            hold.onScannedTo(hold.scanOffset() + 1);
        }
        hold.onScanEnded();
    }

    private void process(long timestampMs) {
        newestMs = Math.max(newestMs, timestampMs);
        hold.onRecord(offset++, timestampMs);
        hold.onPosition(offset);
    }

    private void run(long durationMs, LongConsumer atEachPoll) {
        for (long left = durationMs; left > 0; left -= POLL_MS) {
            nowMs += POLL_MS;
            arrivals.onWallClock(nowMs);
            atEachPoll.accept(nowMs);
        }
    }

    private CommitMetadata commit() {
        hold.commitHold();
        CommitMetadata metadata = new CommitMetadata(newestMs, Map.of());
        return CommitMetadata.decode(hold.addEntry(metadata).encode());
    }
}

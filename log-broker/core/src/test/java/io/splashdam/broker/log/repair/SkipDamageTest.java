package io.splashdam.broker.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.simulation.SimulatedCrash;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Damages a log with transactions at random, and compares what the survey predicts with what the next start keeps. */
class SkipDamageTest {
    private static final int SEEDS = Integer.getInteger("skip.seeds", 40);

    @Test
    void onlyThePredictedOffsetsAreLostAndNoTransactionChangesItsOutcome() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                run(new Random(seed));
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static void run(Random random) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(random);
        LogFixture written = new LogFixture(disk, LogFixture.FSYNC);
        write(written, random);
        written.log.retention().advanceStartOffset(random.nextInt(2) * random.nextInt(60));
        NavigableMap<Long, String> expected = outcomes(written.log);
        boolean isClean = random.nextInt(3) > 0;
        if (isClean) {
            written.directory.close();
        } else {
            // Damage to the last journal entry cannot be told from a torn write, so the checkpoint covers it.
            written.directory.checkpointer().checkpointNow();
            written.kill();
            disk.losePower();
        }
        damage(disk, written.log, random);

        var survey = new DamageSurvey(disk, name -> true);
        survey.losses()
                .forEach(loss -> expected.subMap(loss.from(), loss.from() + loss.offsets())
                        .clear());
        survey.toRequest().write(disk);
        boolean isOutcomeKnown = rewrite(disk, random.nextInt(3) == 0 ? random.nextInt(200) : Integer.MAX_VALUE);

        LogFixture restarted = new LogFixture(disk, LogFixture.FSYNC);
        assertThat(outcomes(restarted.log).keySet()).as("%s", survey.losses()).hasSameElementsAs(expected.keySet());
        if (isOutcomeKnown) {
            assertThat(outcomes(restarted.log)).isEqualTo(expected);
        }
        assertThat(restarted.log.startOffset()).isEqualTo(written.log.startOffset());
        assertThat(restarted.log.endOffset()).isEqualTo(written.log.endOffset());
        assertThat(restarted.log.damage().isSound()).isTrue();
        restarted.directory.close();
        assertThat(new DamageSurvey(disk, name -> true).losses()).isEmpty();
    }

    /** Carries out the request, and again after a crash. Returns whether the outcomes of transactions were known. */
    private static boolean rewrite(SimulatedDisk disk, int operationsToCrash) throws IOException {
        LogFixture fixture = new LogFixture(disk, LogFixture.FSYNC);
        boolean isOutcomeKnown = !fixture.log.damage().isIncomplete();
        disk.crashAfter(operationsToCrash);
        try {
            LogRewrite.runRequested(fixture.directory, null, 1_000);
        } catch (SimulatedCrash crash) {
            disk.losePower();
            rewrite(disk, Integer.MAX_VALUE);
            return false;
        }
        disk.losePower();
        return isOutcomeKnown;
    }

    private static void write(LogFixture fixture, Random random) throws IOException {
        int[] sequences = new int[3];
        for (int i = 0; i < 120; i++) {
            int producer = random.nextInt(sequences.length);
            ByteBuffer batch;
            if (fixture.log.appender().producers().hasOpenTransaction(producer) && random.nextBoolean()) {
                batch = new EndTransactionMarker(random.nextBoolean(), 0).toBatch(producer, (short) 0, i);
            } else {
                var builder = new BatchBuilder()
                        .producer(producer, (short) 0, sequences[producer])
                        .transactional(true);
                builder.begin(ByteBuffer.allocate(256));
                for (int count = 1 + random.nextInt(3); count > 0; count--, sequences[producer]++) {
                    builder.append(i, null, new byte[20]);
                }
                batch = builder.build();
            }
            fixture.log.appender().stage(batch, 1 + i / 50, i);
            fixture.commit(fixture.log.appender().writeStaged(i));
        }
    }

    private static void damage(Disk disk, PartitionLog log, Random random) throws IOException {
        Segment[] segments = log.segments().all();
        String path = segments[random.nextInt(segments.length)].file().path();
        ByteBuffer bytes = LogFiles.read(disk, path);
        int at = random.nextInt(4) == 0 ? random.nextInt(16) : random.nextInt(bytes.limit());
        switch (random.nextInt(6)) {
            case 0 -> bytes.limit(at);
            case 1 -> bytes.put(at, new byte[Math.min(512, bytes.limit() - at)]);
            case 2 -> bytes.limit(0);
            default -> bytes.put(at, (byte) (bytes.get(at) ^ 1 << random.nextInt(8)));
        }
        LogFiles.writeAt(disk, path, 0, bytes, true);
        if (bytes.limit() == 0) {
            disk.delete(path);
        }
    }

    /** Returns the leader epoch and the outcome of each record, by its offset. */
    private static NavigableMap<Long, String> outcomes(PartitionLog log) throws IOException {
        NavigableMap<Long, String> outcomes = new TreeMap<>();
        Map<Long, List<Long>> open = new HashMap<>();
        for (long offset = log.startOffset(); offset < log.endOffset(); ) {
            LogSlice slice = log.read(offset, 1, Long.MAX_VALUE, true);
            BatchView batch = new BatchView().wrap(slice.read(), 0);
            slice.release();
            List<Long> offsets = open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>());
            if (batch.isControl()) {
                String outcome = EndTransactionMarker.of(batch).isCommit() ? " committed" : " aborted";
                offsets.forEach(each -> outcomes.merge(each, outcome, String::concat));
                offsets.clear();
            }
            for (; offset < batch.nextOffset(); offset++) {
                if (!batch.isControl() && batch.count() > 0) {
                    outcomes.put(offset, "epoch " + batch.leaderEpoch());
                    offsets.add(offset);
                }
            }
        }
        return outcomes;
    }
}

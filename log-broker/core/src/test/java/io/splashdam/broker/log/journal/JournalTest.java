package io.splashdam.broker.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.Batches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    @TempDir
    Path root;

    private long inlineBytes;
    private long referencedBytes;
    private int forces;

    private void listen(LogDirectory directory) {
        directory.journal().setListener((inline, referenced, count) -> {
            inlineBytes = inline;
            referencedBytes = referenced;
            forces = count;
        });
    }

    @Test
    void largeBatchesAreReferencedAndSmallOnesAreInline() throws IOException {
        LogFixture logFixture = new LogFixture(new FileDisk(root), LogFixture.FSYNC);
        listen(logFixture.directory);

        WrittenBatches small = logFixture.append(1, 1000, 1000);
        assertThat(inlineBytes).isEqualTo(small.bytes());
        assertThat(forces).isEqualTo(1);

        WrittenBatches large = logFixture.append(3, 9000, 1000);
        assertThat(referencedBytes).isEqualTo(large.bytes());
        assertThat(inlineBytes).isZero();
        assertThat(forces).isEqualTo(2);
        logFixture.directory.close();
    }

    @Test
    void anEntryWithManyPartitionsIsRestoredCompletely() throws IOException {
        Map<TopicIdPartition, LogConfig> expected = new HashMap<>();
        for (int i = 0; i < 20; i++) {
            expected.put(new TopicIdPartition(new UUID(1, 1), "t", i), LogFixture.FSYNC);
        }
        LogDirectory directory =
                LogDirectory.open(new FileDisk(root), LogFixture.SMALL, java.time.Instant::now, new Random(1));
        directory.recover(expected, deleted -> false);
        for (int round = 0; round < 30; round++) {
            List<WrittenBatches> group = new ArrayList<>();
            for (PartitionLog log : directory.logs()) {
                log.appender().stage(Batches.of(1 + round % 3, 50 + round * 100, 1000), 0, 1000);
                group.add(log.appender().writeStaged(1000));
            }
            while (!directory.journal().hasSpaceFor(group)) {
                directory.checkpointer().checkpointNow();
            }
            directory.journal().commit(group);
        }
        directory.fail(new IOException("killed"));
        directory.close();

        LogDirectory again =
                LogDirectory.open(new FileDisk(root), LogFixture.SMALL, java.time.Instant::now, new Random(1));
        again.recover(expected, deleted -> false);
        assertThat(again.logs()).allMatch(log -> log.endOffset() == 60);
        again.close();
    }

    @Test
    void anOsLogThatBecomesDurableContinuesWithoutAGap() throws IOException {
        LogFixture logFixture = new LogFixture(new FileDisk(root), LogFixture.OS);
        logFixture.append(5, 100, 1000);
        logFixture.log.reconfigure(LogFixture.FSYNC);
        logFixture.append(2, 100, 1001);
        logFixture.kill();

        LogFixture again = new LogFixture(new FileDisk(root), LogFixture.FSYNC);
        assertThat(again.readAll()).isEqualTo(7);
        again.directory.close();
    }

    /**
     * A checkpoint between a write and its journal entry covers the batches, but not yet the sequence number of the
     * entry. The next checkpoint must cover it even if the log is not written to again.
     */
    @Test
    void anEntryWrittenAfterItsCheckpointIsReleasedByTheNextOne() throws IOException {
        LogFixture logFixture = new LogFixture(new FileDisk(root), LogFixture.FSYNC);
        WrittenBatches writtenBatches = logFixture.write(2, 100, 1000);
        logFixture.directory.checkpointer().checkpointNow();
        logFixture.commit(writtenBatches);
        PartitionLog other =
                logFixture.directory.create(new TopicIdPartition(new UUID(5, 6), "u", 0), LogFixture.FSYNC);
        for (int i = 0; i < 500; i++) {
            other.appender().stage(Batches.of(1, 5000, 1000), 0, 1000);
            WrittenBatches next = other.appender().writeStaged(1000);
            for (int round = 0; round < 3 && !logFixture.directory.journal().hasSpaceFor(List.of(next)); round++) {
                logFixture.directory.checkpointer().doWork(1000);
            }
            logFixture.directory.journal().commit(List.of(next));
        }
        logFixture.directory.checkpointer().doWork(1000);
        logFixture.directory.checkpointer().doWork(1000);
        assertThat(logFixture.directory.checkpointer().isIdle()).isTrue();
        assertThat(logFixture.directory.journal().usedBytes()).isZero();
        logFixture.directory.close();
    }

    /**
     * A topology writes records with the timestamps of its input. If the current time of the transaction markers
     * counted, each commit would roll the segment.
     */
    @Test
    void aTransactionWithOldRecordsDoesNotRollTheSegment() throws IOException {
        LogFixture logFixture = new LogFixture(
                new FileDisk(root),
                LogConfigBuilder.fromDefaults().withDurability(Durability.FSYNC).build());
        long nowMs = logFixture.log.config().segmentMs() * 10;
        for (int i = 0; i < 5; i++) {
            ByteBuffer batch = Batches.of(1, 10, i);
            new BatchView().wrap(batch, 0).stampTransaction(7, (short) 0, i);
            logFixture.log.appender().stage(batch, 0, nowMs);
            logFixture.log.appender().stage(new EndTransactionMarker(true, 0).toBatch(7, (short) 0, nowMs), 0, nowMs);
            logFixture.commit(logFixture.log.appender().writeStaged(nowMs));
        }
        assertThat(logFixture.log.segments().all().length).isEqualTo(1);
        logFixture.log.appender().stage(Batches.of(1, 10, nowMs), 0, nowMs);
        logFixture.log.appender().writeStaged(nowMs);
        assertThat(logFixture.log.segments().all().length)
                .as("rolled by record time")
                .isEqualTo(2);
        logFixture.kill();
    }

    @Test
    void manyPartitionsWithFewOpenFiles() throws IOException {
        Map<TopicIdPartition, LogConfig> expected = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            expected.put(new TopicIdPartition(new UUID(1, 1), "t", i), LogFixture.OS);
        }
        LogDirectory directory =
                LogDirectory.open(new FileDisk(root), LogFixture.SMALL, java.time.Instant::now, new Random(1));
        directory.recover(expected, deleted -> false);
        for (int round = 0; round < 3; round++) {
            for (PartitionLog log : directory.logs()) {
                log.appender().stage(Batches.of(10, 300, 1000), 0, 1000);
                log.appender().writeStaged(1000);
            }
            directory.checkpointer().checkpointNow();
            for (PartitionLog log : directory.logs()) {
                LogSlice slice = log.read(0, 100, Long.MAX_VALUE, true);
                assertThat(slice.read().remaining()).isPositive();
                slice.release();
            }
            assertThat(directory.openFileCount()).isLessThanOrEqualTo(5);
        }
        directory.close();
    }
}

package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.CheckedText;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data directories on disks that are full or fail, and directories that belong to another node. */
class FaultTest {
    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(3));

    @TempDir
    Path root;

    @Test
    void aWriteThatFailsOnAFullDiskRestoresOffsetsAndProducers() throws Exception {
        LogFixture logFixture = new LogFixture(disk, LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        ProducerStates before = ProducerStates.fromSnapshot(
                logFixture.log.appender().producers().snapshot());
        disk.failSometimes(1000, 0);

        logFixture.log.appender().stage(Batches.of(3, 100, 1001, 9, 0), 3, 1001);
        assertThatThrownBy(() -> logFixture.log.appender().writeStaged(1001)).isInstanceOf(IOException.class);
        disk.failSometimes(0, 0);

        assertThat(logFixture.log.appender().producers()).isEqualTo(before);
        assertThat(logFixture.log.endOffset()).isEqualTo(2);
        assertThat(logFixture.log.appender().stagedBytes()).isZero();
        assertThat(logFixture.append(1, 50, 1002).baseOffset()).isEqualTo(2);
        assertThat(logFixture.readAll()).isEqualTo(3);
    }

    @Test
    void aFailedJournalForceIsFinal() throws IOException {
        LogFixture logFixture = new LogFixture(disk, LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        WrittenBatches writtenBatches = logFixture.write(2, 100, 1001);
        disk.failSometimes(0, 1000);

        assertThatThrownBy(() -> logFixture.commit(writtenBatches)).isInstanceOf(IOException.class);
        disk.failSometimes(0, 0);

        assertThat(logFixture.directory.isFailed()).isTrue();
        assertThatThrownBy(() -> logFixture.commit(writtenBatches)).hasMessageContaining("has failed");
        assertThat(logFixture.log.read(0, 1000, 2, true).bytes()).isPositive();
    }

    @Test
    void aFailedBackgroundForceStopsReadsAboveTheCheckpointAndKeepsTheJournal() throws IOException {
        LogFixture logFixture = new LogFixture(disk, LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        logFixture.directory.checkpointer().checkpointNow();
        logFixture.append(2, 100, 1001);
        disk.failSometimes(0, 1000);
        assertThatThrownBy(() -> logFixture.directory.checkpointer().checkpointNow())
                .isInstanceOf(IOException.class);
        disk.failSometimes(0, 0);
        logFixture.directory.checkpointer().checkpointNow();

        assertThat(logFixture.log.isFailed()).isTrue();
        LogSlice readable = logFixture.log.read(0, 10_000, Long.MAX_VALUE, true);
        assertThat(readable.bytes()).isEqualTo(logFixture.log.end().position() / 2);
        assertThatThrownBy(() -> logFixture.log.read(2, 1000, Long.MAX_VALUE, true))
                .hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> logFixture.write(1, 10, 1002)).hasMessageContaining("rejects writes");

        disk.losePower();
        assertThat(new LogFixture(disk, LogFixture.FSYNC).readAll()).isEqualTo(4);
    }

    @Test
    void aJournalThatAFailedLogFillsFailsTheDirectory() throws IOException {
        LogFixture logFixture = new LogFixture(disk, LogFixture.FSYNC);
        WrittenBatches first = logFixture.append(2, 100, 1000);
        logFixture.log.fail(new IOException("lost"));
        PartitionLog other =
                logFixture.directory.create(new TopicIdPartition(new java.util.UUID(5, 6), "u", 0), LogFixture.FSYNC);
        for (int i = 0; i < 1000 && !logFixture.directory.isFailed(); i++) {
            other.appender().stage(Batches.of(1, 5000, 1000), 0, 1000);
            WrittenBatches writtenBatches = other.appender().writeStaged(1000);
            if (logFixture.directory.journal().hasSpaceFor(List.of(writtenBatches))) {
                logFixture.directory.journal().commit(List.of(writtenBatches));
            } else {
                logFixture.directory.checkpointer().doWork(1000);
            }
        }
        assertThat(first.nextOffset()).isEqualTo(2);
        assertThat(logFixture.directory.failure()).hasMessageContaining("The journal is full");
    }

    @Test
    void aDirectoryOfAnotherNodeIsRejected() throws IOException {
        new LogFixture(new FileDisk(root), LogFixture.FSYNC).directory.close();
        assertThatThrownBy(
                        () -> new LogFixture(new FileDisk(root), LogFixture.FSYNC, new LogDirectoryConfig(2, 1 << 20)))
                .isInstanceOf(DirectoryUnusableException.class)
                .hasMessageContaining("node.id=1")
                .hasMessageContaining("node.id=2");
    }

    @Test
    void aDirectoryWithANewerFormatIsRejected() throws IOException {
        new LogFixture(new FileDisk(root), LogFixture.FSYNC).directory.close();
        Path identity = root.resolve("splashdam.properties");
        Files.writeString(identity, Files.readString(identity).replace("format.version=3", "format.version=9"));
        assertThatThrownBy(() -> new LogFixture(new FileDisk(root), LogFixture.FSYNC))
                .isInstanceOf(DirectoryUnusableException.class)
                .hasMessageContaining("format version 9");
    }

    @Test
    void aDirectoryWithAnOlderFormatIsRejected() throws IOException {
        new LogFixture(new FileDisk(root), LogFixture.FSYNC).directory.close();
        Files.write(
                root.resolve("splashdam.properties"),
                CheckedText.encode("format.version=1\n").array());
        assertThatThrownBy(() -> new LogFixture(new FileDisk(root), LogFixture.FSYNC))
                .isInstanceOf(DirectoryUnusableException.class)
                .hasMessageContainingAll("format version 1", "reads 2 or newer", "use the older version");
    }

    @Test
    void aLogDirectoryOfAnotherTopicIsNotUsed() throws IOException {
        new LogFixture(new FileDisk(root), LogFixture.FSYNC).directory.close();
        LogDirectory directory = LogDirectory.open(
                new FileDisk(root), LogFixture.SMALL, java.time.Instant::now, new java.util.Random(1));
        TopicIdPartition other = new TopicIdPartition(new java.util.UUID(9, 9), "t", 0);
        assertThatThrownBy(() -> directory.recover(java.util.Map.of(other, LogFixture.FSYNC), id -> false))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("partition.metadata");
        directory.close();
    }
}

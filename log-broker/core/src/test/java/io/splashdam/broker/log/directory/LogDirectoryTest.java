package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.DirectoryInUseException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogDirectoryTest {
    private static final LogConfig FSYNC = LogConfigBuilder.fromDefaults()
            .withSegmentBytes(4096)
            .withIndexIntervalBytes(200)
            .build();
    private static final LogConfig OS =
            LogConfigBuilder.from(FSYNC).withDurability(Durability.OS).build();
    private static final LogDirectoryConfig SMALL = new LogDirectoryConfig(1, null, 256 * 1024, 4, 8 * 1024, 10, 4, 2);

    private final TopicIdPartition id = new TopicIdPartition(new UUID(1, 2), "t", 0);

    @TempDir
    Path root;

    private static LogDirectory open(Disk disk) throws IOException {
        return LogDirectory.open(disk, SMALL, () -> Instant.ofEpochMilli(1_000_000), new Random(1));
    }

    @Test
    void aDataDirectoryOfKafkaIsRejectedAndNotChanged() throws IOException {
        Files.writeString(root.resolve("meta.properties"), "version=1\nnode.id=1\ncluster.id=x\n");
        Files.createDirectory(root.resolve("orders-0"));

        assertThatThrownBy(() -> open(new FileDisk(root)))
                .isInstanceOf(DirectoryUnusableException.class)
                .hasMessageContaining("holds data of Apache Kafka")
                .hasMessageContaining("choose another directory");

        try (var left = Files.list(root)) {
            assertThat(left.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("meta.properties", "orders-0");
        }
    }

    @Test
    void tinyBatchesDoNotGetAnIndexEntryEach() throws IOException {
        try (var directory = recovered(
                new FileDisk(root),
                LogConfigBuilder.from(OS)
                        .withSegmentBytes(1 << 20)
                        .withIndexIntervalBytes(0)
                        .build())) {
            for (int i = 0; i < 500; i++) {
                append(directory, log(directory), 1, 1, i);
            }
        }

        try (var indexes = Files.find(root, 3, (path, any) -> path.toString().endsWith(".index"))) {
            assertThat(Files.size(indexes.findAny().orElseThrow()) / Long.BYTES).isBetween(33L, 45L);
        }
    }

    private LogDirectory recovered(Disk disk, LogConfig config) throws IOException {
        LogDirectory directory = open(disk);
        directory.recover(Map.of(id, config), deleted -> false);
        return directory;
    }

    private static PartitionLog log(LogDirectory directory) {
        return directory.logs().iterator().next();
    }

    static WrittenBatches append(LogDirectory directory, PartitionLog log, int count, int valueBytes, long timestampMs)
            throws IOException {
        log.appender().stage(Batches.of(count, valueBytes, timestampMs), 3, timestampMs);
        WrittenBatches writtenBatches = log.appender().writeStaged(timestampMs);
        if (log.config().durability() == Durability.FSYNC) {
            while (!directory.journal().hasSpaceFor(List.of(writtenBatches))) {
                directory.checkpointer().checkpointNow();
            }
            directory.journal().commit(List.of(writtenBatches));
        }
        return writtenBatches;
    }

    private static long readAll(PartitionLog log) throws IOException {
        long offset = log.startOffset();
        while (offset < log.endOffset()) {
            LogSlice slice = log.read(offset, 1000, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            BatchView view = new BatchView();
            for (int at = 0; at < bytes.limit(); at += view.sizeBytes()) {
                assertThat(view.wrap(bytes, at).isValid()).isTrue();
                assertThat(view.baseOffset()).isEqualTo(offset);
                offset = view.nextOffset();
            }
        }
        return offset;
    }

    private void appendMuch(LogDirectory directory) throws IOException {
        PartitionLog log = log(directory);
        for (int i = 0; i < 200; i++) {
            append(directory, log, 1 + i % 5, 20 + i * 13 % 900, 1000 + i * 10L);
        }
        assertThat(log.endOffset()).isEqualTo(600);
        assertThat(readAll(log)).isEqualTo(600);
    }

    @Test
    void aMemoryDiskReturnsWhatWasAppended() throws IOException {
        try (LogDirectory directory = recovered(new MemoryDisk(), FSYNC)) {
            appendMuch(directory);
            assertThat(log(directory).segments().all().length).isGreaterThan(5);
        }
    }

    @Test
    void afterACleanShutdownNothingIsRecovered() throws IOException {
        for (Disk disk : List.of(new MemoryDisk(), new FileDisk(root))) {
            try (LogDirectory directory = recovered(disk, FSYNC)) {
                appendMuch(directory);
            }
            LogDirectory again = open(disk);
            RecoveryReport report = again.recover(Map.of(id, FSYNC), deleted -> false);
            assertThat(report.isClean()).isTrue();
            assertThat(report.truncatedBytes()).isZero();
            assertThat(readAll(log(again))).isEqualTo(600);
            assertThat(log(again).epochs().latest()).isEqualTo(3);
            append(again, log(again), 2, 10, 5000);
            assertThat(readAll(log(again))).isEqualTo(602);
            again.close();
        }
    }

    @Test
    void committedRecordsExistAfterAKill() throws IOException {
        for (LogConfig config : List.of(FSYNC, OS)) {
            Disk disk = new FileDisk(root.resolve(config.durability().name()));
            LogDirectory killed = recovered(disk, config);
            appendMuch(killed);
            // A failed directory is closed without writing anything.
            killed.fail(new IOException("killed"));
            killed.close();
            try (LogDirectory again = recovered(disk, config)) {
                assertThat(readAll(log(again))).isEqualTo(600);
                appendMore(again);
            }
        }
    }

    private static void appendMore(LogDirectory directory) throws IOException {
        append(directory, log(directory), 2, 10_000, 5000);
        assertThat(readAll(log(directory))).isEqualTo(602);
    }

    @Test
    void offsetForTimeReturnsTheFirstRecordThatIsNotOlder() throws IOException {
        try (LogDirectory directory = recovered(new FileDisk(root), FSYNC)) {
            PartitionLog log = log(directory);
            for (int i = 0; i < 100; i++) {
                append(directory, log, 10, 50, 1000 + i * 100L);
            }
            assertThat(log.offsetForTime(0, Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(1000, 0, 3));
            assertThat(log.offsetForTime(5005, Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(5005, 405, 3));
            assertThat(log.offsetForTime(5050, Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(5100, 410, 3));
            assertThat(log.offsetForTime(1_000_000, Long.MAX_VALUE)).isNull();
            assertThat(log.maxTimestamp(Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(10909, 999, 3));
        }
    }

    @Test
    void aDirectoryHasOneOwner() throws IOException {
        try (LogDirectory directory = recovered(new FileDisk(root), FSYNC)) {
            assertThatThrownBy(() -> open(new FileDisk(root))).isInstanceOf(DirectoryInUseException.class);
            assertThat(directory.nodeId()).isEqualTo(1);
        }
        open(new FileDisk(root)).close();
    }

    @Test
    void logsWithTheLongestTopicNameCanBeDeleted() throws IOException {
        String name = "n".repeat(TopicNames.MAX_LENGTH);
        try (LogDirectory directory = recovered(new FileDisk(root), FSYNC)) {
            for (int partition = 0; partition < 2; partition++) {
                directory.delete(
                        directory.create(new TopicIdPartition(new UUID(3, 4), name, partition), FSYNC),
                        LogRemoval.Reason.TOPIC_DELETED);
            }
            assertThat(root.resolve("logs")).isDirectoryNotContaining("glob:**/n*");
        }
    }

    @Test
    void truncationRemovesTheTail() throws IOException {
        Disk disk = new FileDisk(root);
        LogDirectory directory = recovered(disk, FSYNC);
        appendMuch(directory);
        PartitionLog log = log(directory);
        log.truncator().truncateTo(100);
        assertThat(log.endOffset()).isBetween(95L, 100L);
        long end = log.endOffset();
        assertThat(readAll(log)).isEqualTo(end);
        append(directory, log, 5, 30, 9000);
        directory.fail(new IOException("killed"));
        directory.close();
        try (LogDirectory again = recovered(disk, FSYNC)) {
            assertThat(readAll(log(again))).isEqualTo(end + 5);
        }
    }
}

package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/** A data directory with one log, for tests. */
public final class LogFixture {
    public static final LogConfig FSYNC = LogConfigBuilder.fromDefaults()
            .withSegmentBytes(4096)
            .withIndexIntervalBytes(200)
            .build();
    public static final LogConfig OS =
            LogConfigBuilder.from(FSYNC).withDurability(Durability.OS).build();
    public static final LogDirectoryConfig SMALL = new LogDirectoryConfig(1, null, 256 * 1024, 4, 8 * 1024, 10, 4, 2);
    static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 2), "t", 0);

    final Disk disk;
    public final LogDirectory directory;
    public final PartitionLog log;
    public final RecoveryReport report;

    public LogFixture(Disk disk, LogConfig config) throws IOException {
        this(disk, config, SMALL);
    }

    public LogFixture(Disk disk, LogConfig config, LogDirectoryConfig directoryConfig) throws IOException {
        this.disk = disk;
        directory = LogDirectory.open(disk, directoryConfig, () -> Instant.ofEpochMilli(1_000_000), new Random(1));
        try {
            report = directory.recover(Map.of(ID, config), deleted -> false);
        } catch (IOException e) {
            directory.close();
            throw e;
        }
        log = directory.logs().iterator().next();
    }

    public WrittenBatches append(int count, int valueBytes, long timestampMs) throws IOException {
        return commit(write(count, valueBytes, timestampMs));
    }

    public WrittenBatches write(int count, int valueBytes, long timestampMs) throws IOException {
        log.appender().stage(Batches.of(count, valueBytes, timestampMs), 3, timestampMs);
        return log.appender().writeStaged(timestampMs);
    }

    public WrittenBatches commit(WrittenBatches writtenBatches) throws IOException {
        if (log.config().durability() == Durability.FSYNC) {
            while (!directory.journal().hasSpaceFor(List.of(writtenBatches))) {
                directory.checkpointer().checkpointNow();
            }
            directory.journal().commit(List.of(writtenBatches));
        }
        return writtenBatches;
    }

    /** Ends like a process that is killed: nothing more is written. */
    public void kill() throws IOException {
        directory.fail(new IOException("killed"));
        directory.close();
    }

    /** Reads the whole log and verifies each batch. Returns the log end offset. */
    public long readAll() throws IOException {
        long offset = log.startOffset();
        BatchView view = new BatchView();
        while (offset < log.endOffset()) {
            LogSlice slice = log.read(offset, 1000, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            for (int at = 0; at < bytes.limit(); at += view.sizeBytes()) {
                assertThat(view.wrap(bytes, at).isValid()).isTrue();
                assertThat(view.baseOffset()).isEqualTo(offset);
                offset = view.nextOffset();
            }
        }
        return offset;
    }
}

package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.simulation.QuietLogging;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A log that no other replica repairs keeps working, apart from its damaged part. */
@ExtendWith(QuietLogging.class)
class DamagedLogTest {
    private final Disk disk = new MemoryDisk();

    private void flipBit(String path, int position) throws IOException {
        try (DiskFile file = disk.open(path)) {
            ByteBuffer bytes = ByteBuffer.allocate(1);
            file.readFully(position, bytes);
            file.write(position, bytes.put(0, (byte) (bytes.get(0) ^ 1)).rewind());
        }
    }

    @Test
    void aLargeFetchGetsTheBatchesBeforeTheDamage() throws IOException {
        LogFixture node = new LogFixture(disk, LogConfigBuilder.defaults());
        int batchBytes = 0;
        for (int i = 0; i < 100; i++) {
            batchBytes = node.append(1, 100, 1_000).bytes();
        }
        flipBit(node.log.end().segment().file().path(), 78 * batchBytes - 1);
        assertThatThrownBy(() -> fetch(node, 0)).isInstanceOf(CorruptLogException.class);

        int offset = 0;
        while (offset < 77) {
            offset += fetch(node, offset) / batchBytes;
        }

        assertThat(offset).isEqualTo(77);
        assertThatThrownBy(() -> fetch(node, 77)).isInstanceOf(CorruptLogException.class);
        assertThat(fetch(node, 78)).isEqualTo(22 * batchBytes);
    }

    private static int fetch(LogFixture node, long offset) throws IOException {
        LogSlice slice = node.log.read(offset, 1 << 20, Long.MAX_VALUE, true);
        try {
            return slice.read().remaining();
        } finally {
            slice.release();
        }
    }

    @Test
    void retentionContinuesAlthoughTheAgeOfASegmentIsUnknown() throws IOException {
        LogConfig config = LogConfigBuilder.from(LogFixture.FSYNC)
                .withRetention(1_000, -1, 0)
                .build();
        LogFixture first = new LogFixture(disk, config);
        for (int i = 0; i < 4; i++) {
            // Each batch fills a segment.
            first.append(1, 3_000, 1_000);
        }
        Segment damaged = first.log.segments().all()[2];
        first.directory.close();
        flipBit(damaged.file().path(), 0);
        LogFixture node = new LogFixture(disk, config);

        node.log.retention().maintain(10_000, 4);

        assertThat(node.log.startOffset()).isEqualTo(2);
        assertThat(node.log.damage().offset()).isEqualTo(2);

        node.log.reconfigure(
                LogConfigBuilder.from(config).withRetention(1_000, 3_000, 0).build());
        node.log.retention().maintain(10_000, 4);

        assertThat(node.log.startOffset()).isEqualTo(4);
    }

    @Test
    void aDamagedTransactionIndexDoesNotHarmLaterRecords() throws IOException {
        LogFixture first = new LogFixture(disk, LogFixture.FSYNC);
        abortTransaction(first, 7);
        first.directory.close();
        LogFixture node = new LogFixture(disk, LogFixture.FSYNC);
        flipBit(node.log.end().segment().stem() + LogFiles.TXN_INDEX, 9);

        abortTransaction(node, 8);
        node.append(1, 100, 1_000);

        assertThat(node.log.damage().isDamaged()).isTrue();
        node.directory.close();
        LogFixture again = new LogFixture(disk, LogFixture.FSYNC);
        assertThat(again.readAll()).isEqualTo(5);
        assertThat(again.log.read(0, 1, 5, true).abortedTransactions()).hasSize(1);
        assertThat(again.log.read(2, 1, 5, true).abortedTransactions()).hasSize(1);
    }

    private static void abortTransaction(LogFixture node, long producerId) throws IOException {
        BatchBuilder builder =
                new BatchBuilder().producer(producerId, (short) 0, 0).transactional(true);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(1_000, new byte[1], new byte[1]);
        append(node, builder.build());
        append(node, new EndTransactionMarker(false, 0).toBatch(producerId, (short) 0, 1_000));
    }

    private static void append(LogFixture node, ByteBuffer batch) throws IOException {
        node.log.appender().stage(batch, 3, 1_000);
        node.commit(node.log.appender().writeStaged(1_000));
    }
}

package io.splashdam.broker.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.Batches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk is full for one kind of file, at any step that writes this file. */
@Timeout(60)
class FullDiskRingTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 1), "t", 0);
    private static final RingLimits LIMITS = new RingLimits(64, 1 << 20, 256 << 10, 64 << 10, 4 << 10, 5);
    private static final int JOURNAL_BYTES = 256 << 10;
    private static final int VALUE_BYTES = 2_000;

    @TempDir
    Path path;

    private volatile boolean isFull;

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".log",
                ".journal",
                "checkpoint.tmp",
                ".snapshot",
                ".index",
                ".timeindex",
                "leader-epoch-checkpoint.tmp",
                ""
            })
    void writesContinueWithoutRestartWhenThereIsSpaceAgain(String fullFor) throws Exception {
        Disk disk = new DelegatingDisk(new FileDisk(path), file -> {}, file -> {
            if (isFull && file.endsWith(fullFor) && !isAllocated(file)) {
                throw new IOException("No space left on device");
            }
        });
        Set<Long> acknowledged = new HashSet<>();
        try (LogDirectory directory = open(disk);
                Ring ring = DisruptorRing.start(directory, LIMITS, InstantSource.system())) {
            Partition partition = new Partition(directory.log(ID.topicId(), 0), 0);
            appendMany(ring, partition, acknowledged);
            isFull = true;
            appendMany(ring, partition, acknowledged);
            // A checkpoint that has just failed must not begin the outage after the wait below.
            synchronized (directory.checkpointer()) {
                isFull = false;
            }

            while (directory.writeOutage().reason() != null) {
                Thread.onSpinWait();
            }
            assertThat(directory.isFailed()).as("needs a restart").isFalse();
            assertThat(directory.log(ID.topicId(), 0).isFailed()).isFalse();
            int before = acknowledged.size();
            appendMany(ring, partition, acknowledged);
            assertThat(acknowledged).hasSize(before + 60);
        }
        try (LogDirectory directory = open(disk)) {
            assertThat(baseOffsets(new Partition(directory.log(ID.topicId(), 0), 0)))
                    .containsAll(acknowledged);
        }
    }

    /** Returns whether a journal file already has its full size, so that it needs no more space. */
    private boolean isAllocated(String file) {
        return path.resolve(file).toFile().length() == JOURNAL_BYTES / 4;
    }

    private static LogDirectory open(Disk disk) throws IOException {
        LogDirectory directory = LogDirectory.open(
                disk, new LogDirectoryConfig(1, JOURNAL_BYTES), InstantSource.system(), new Random(1));
        directory.recover(
                Map.of(
                        ID,
                        LogConfigBuilder.fromDefaults().withSegmentBytes(10_000).build()),
                id -> false);
        return directory;
    }

    /** Appends more than one journal file and several segments can hold. */
    private static void appendMany(Ring ring, Partition partition, Set<Long> acknowledged) throws Exception {
        for (int i = 0; i < 60; i++) {
            CompletableFuture<Long> answer = new CompletableFuture<>();
            ring.tryAppend(partition, Batches.of(1, VALUE_BYTES, 1_000), true, new AppendCallback() {
                @Override
                public void onAppended(long baseOffset, long logAppendTimeMs) {
                    answer.complete(baseOffset);
                }

                @Override
                public void onRejected(ErrorCode error, String message) {
                    assertThat(error).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
                    answer.complete(-1L);
                }
            });
            try {
                long baseOffset = answer.get(200, TimeUnit.MILLISECONDS);
                if (baseOffset >= 0) {
                    acknowledged.add(baseOffset);
                }
            } catch (TimeoutException waitsForJournalSpace) {
                return;
            }
        }
    }

    private static Set<Long> baseOffsets(Partition partition) throws IOException {
        Set<Long> offsets = new HashSet<>();
        BatchView view = new BatchView();
        long next = 0;
        while (next < partition.highWatermark()) {
            LogSlice slice = partition.read(next, 1 << 20, IsolationLevel.READ_UNCOMMITTED, true);
            ByteBuffer batches = slice.read();
            slice.release();
            for (int at = 0; at < batches.limit(); at += view.sizeBytes()) {
                assertThat(view.wrap(batches, at).isValid()).isTrue();
                assertThat(view.baseOffset()).isEqualTo(next);
                offsets.add(view.baseOffset());
                next = view.nextOffset();
            }
        }
        return offsets;
    }
}

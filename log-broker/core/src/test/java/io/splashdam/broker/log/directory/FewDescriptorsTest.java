package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.ring.DelegatingDisk;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More partitions are written than the process may have open files. */
class FewDescriptorsTest {
    private static final int PARTITIONS = 40;
    private static final int POOL = 6;
    private static final int OTHER_FILES = 8;
    private static final UUID TOPIC = new UUID(3, 4);

    private static LogDirectory open(Disk disk) throws IOException {
        LogDirectory directory = LogDirectory.open(
                disk, LogFixture.SMALL.withMaxOpenFiles(POOL), () -> Instant.ofEpochMilli(1_000_000), new Random(1));
        Map<TopicIdPartition, LogConfig> logs = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            logs.put(
                    new TopicIdPartition(TOPIC, "t", partition), partition % 4 == 3 ? LogFixture.OS : LogFixture.FSYNC);
        }
        directory.recover(logs, deleted -> false);
        return directory;
    }

    private static void append(LogDirectory directory, int partition, int bytes) throws IOException {
        PartitionLog log = directory.log(TOPIC, partition);
        log.appender().stage(Batches.of(1, bytes, 1000), 3, 1000);
        List<WrittenBatches> group = List.of(log.appender().writeStaged(1000));
        if (log.config().durability() == Durability.FSYNC) {
            while (!directory.journal().hasSpaceFor(group)) {
                directory.checkpointer().checkpointNow();
            }
            directory.journal().commit(group);
        }
    }

    private static long count(PartitionLog log) throws IOException {
        long offset = 0;
        BatchView view = new BatchView();
        while (offset < log.endOffset()) {
            LogSlice slice = log.read(offset, 1_000, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            for (int at = 0; at < bytes.limit(); at += view.sizeBytes()) {
                assertThat(view.wrap(bytes, at).baseOffset()).isEqualTo(offset);
                offset = view.nextOffset();
            }
        }
        return offset;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyWriteSucceedsAndSurvivesAPowerFailure(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        SimulatedDisk simulated = new SimulatedDisk(new SplittableRandom(seed));
        ScarceDisk scarce = new ScarceDisk(simulated, POOL + OTHER_FILES);
        long[] written = new long[PARTITIONS];
        LogDirectory directory = open(scarce.disk());
        for (int step = 0; step < 800; step++) {
            int partition = random.nextInt(PARTITIONS);
            int choice = random.nextInt(100);
            if (choice < 85) {
                append(directory, partition, 1 + random.nextInt(1_500));
                written[partition]++;
            } else if (choice < 98) {
                assertThat(count(directory.log(TOPIC, partition))).isEqualTo(written[partition]);
            } else {
                directory.checkpointer().doWork(1_000);
            }
            assertThat(directory.openFileCount()).isLessThanOrEqualTo(POOL);
        }
        assertThat(scarce.refused())
                .as("attempts to open a file beyond the limit")
                .isZero();

        simulated.losePower();
        LogDirectory restarted = open(new ScarceDisk(simulated, POOL + OTHER_FILES).disk());
        for (int partition = 0; partition < PARTITIONS; partition++) {
            if (partition % 4 != 3) {
                assertThat(count(restarted.log(TOPIC, partition)))
                        .as("records of partition %s, seed %s", partition, seed)
                        .isEqualTo(written[partition]);
            }
        }
    }

    /**
     * The failure affects the file that is closed, not the one that is opened. The journal contains the lost batches.
     */
    @Test
    void aForceThatFailsBeforeAFileIsClosedFailsOnlyItsOwnPartition() throws IOException {
        SimulatedDisk simulated = new SimulatedDisk(new SplittableRandom(1));
        List<String> failing = new ArrayList<>();
        Disk disk = new DelegatingDisk(
                simulated,
                path -> {
                    if (failing.stream().anyMatch(path::startsWith)) {
                        throw new IOException("Input/output error");
                    }
                },
                path -> {});
        LogDirectory directory = open(disk);
        failing.add("logs/t-0/");
        for (int partition = 0; partition < PARTITIONS; partition++) {
            append(directory, partition, 100);
        }
        failing.clear();
        directory.checkpointer().checkpointNow();

        assertThat(directory.isFailed()).isFalse();
        assertThat(directory.logs().stream()
                        .filter(PartitionLog::isFailed)
                        .map(log -> log.id().partition()))
                .containsExactly(0);
        simulated.losePower();
        assertThat(count(open(simulated).log(TOPIC, 0))).isEqualTo(1);
    }
}

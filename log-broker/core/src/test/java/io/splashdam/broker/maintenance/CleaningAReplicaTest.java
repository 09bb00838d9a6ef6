package io.splashdam.broker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.replication.Watermarks;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.ring.RingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleaningAReplicaTest {
    private static final LogCleanerThread.Readers NO_READERS =
            (topic, partition) -> CompletableFuture.completedFuture(Long.MAX_VALUE);

    private final InstantSource clock = InstantSource.system();

    @Test
    void aLogIsNotCleanedWhileItsEndMayStillBeTruncated(@TempDir Path path) throws IOException {
        BrokerConfig config = BrokerConfig.defaults();
        try (LogDirectory directory = LogDirectory.open(
                new FileDisk(path), new LogDirectoryConfig(1, 1 << 20).inCluster("c"), clock, new Random(1))) {
            directory.recover(Map.of(), id -> true);
            var settings = Map.of("cleanup.policy", "compact", "internal.segment.bytes", "200");
            PartitionLog log = directory.create(
                    new TopicIdPartition(new UUID(1, 1), "t", 0),
                    TopicConfig.of(config, settings).toLogConfig());
            for (int i = 0; i < 10; i++) {
                append(log);
            }
            directory.checkpointer().checkpointNow();
            Partition follower = Partition.follower(log, 0, new Watermarks.Committed(9, 9));
            Partitions partitions = new Partitions();
            partitions.put(follower);
            Ring ring = InlineRing.immediate(directory, RingLimits.of(64, 1 << 20), clock);
            var cleaner = new LogCleanerThread(
                    directory,
                    partitions,
                    ring,
                    new ExpiryClock(clock, clock::millis, true),
                    NO_READERS,
                    config.cleaning());
            assertThat(cleaner.cleanDirtiest()).isFalse();

            follower.followHighWatermark(10);

            assertThat(cleaner.cleanDirtiest()).isTrue();
        }
    }

    @Test
    void damageThatHidesTheAgeOfASegmentIsReportedForARepair() throws IOException {
        BrokerConfig config = BrokerConfig.defaults();
        var settings =
                Map.of("cleanup.policy", "compact", "internal.segment.bytes", "200", "min.compaction.lag.ms", "1");
        LogConfig logConfig = TopicConfig.of(config, settings).toLogConfig();
        var disk = new MemoryDisk();
        LogFixture first = new LogFixture(disk, logConfig);
        for (int i = 0; i < 10; i++) {
            append(first.log);
        }
        first.directory.close();
        LogFiles.writeAt(disk, first.log.segments().all()[0].file().path(), 0, ByteBuffer.allocate(140), false);
        LogFixture node = new LogFixture(disk, logConfig);
        Partitions partitions = new Partitions();
        partitions.put(Partition.follower(node.log, 0, new Watermarks.Committed(10, 10)));
        Ring ring = InlineRing.immediate(node.directory, RingLimits.of(64, 1 << 20), clock);
        var expiry = new ExpiryClock(clock, clock::millis, true);

        new LogCleanerThread(node.directory, partitions, ring, expiry, NO_READERS, config.cleaning()).cleanDirtiest();

        assertThat(node.log.damage().isDamaged()).isTrue();
    }

    private void append(PartitionLog log) throws IOException {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(128));
        builder.append(1, new byte[1], new byte[1]);
        log.appender().stage(builder.build(), 0, clock.millis());
        log.appender().writeStaged(clock.millis());
    }
}

package io.splashdam.kraft.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.controller.FeatureChange;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.ring.DelegatingDisk;
import io.splashdam.kraft.LocalCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class SingleNodeConversionIT {
    private LocalCluster cluster;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        cluster = new LocalCluster(directory, 1, Map.of());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void idsEpochsAndSettingsContinue() {
        ClusterImage before;
        long producerId;
        try (Splashdam node = cluster.startSingleNode()) {
            Broker single = Broker.of(node);
            single.client().createTopic("t", 2, Map.of("durability", "os", "retention.ms", "1d"));
            single.brokers()
                    .replaceConfigs("", Map.of("message.max.bytes", "5000"), false)
                    .join();
            single.brokers()
                    .replaceConfigs("1", Map.of("min.insync.replicas", "2", "log.retention.ms", "7000"), false)
                    .join();
            single.groupSettings()
                    .replaceConfigs("g", Map.of("consumer.session.timeout.ms", "50000"), false)
                    .join();
            single.controller()
                    .setTransactionVersion(1, FeatureChange.SAFE_DOWNGRADE, false)
                    .join();
            producerId = single.controller().nextProducerId().join();
            before = single.image();
        }

        Broker first = cluster.start(1, Map.of());

        ClusterImage after = first.image();
        assertThat(after.clusterId()).isEqualTo(before.clusterId());
        assertThat(after.topic("t").id()).isEqualTo(before.topic("t").id());
        assertThat(after.topic("t").assignment())
                .hasSize(2)
                .allMatch(each -> each.leader() == 1 && each.leaderEpoch() > before.leaderEpoch(before.topic("t")));
        assertThat(after.topic("t").configs()).isEqualTo(Map.of("durability", "os", "retention.ms", "86400000"));
        assertThat(after.brokerConfigs("")).isEqualTo(Map.of("message.max.bytes", "5000", "min.insync.replicas", "2"));
        assertThat(after.brokerConfigs("1")).isEqualTo(Map.of("log.retention.ms", "7000"));
        assertThat(after.groupConfigs("g")).isEqualTo(Map.of("consumer.session.timeout.ms", "50000"));
        assertThat(after.features().transactionVersion()).isEqualTo(1);
        assertThat(after.featuresEpoch()).isGreaterThan(before.featuresEpoch());
        assertThat(first.controller().nextProducerId().join()).isGreaterThan(producerId);
        cluster.stop(1);
        assertThatThrownBy(cluster::startSingleNode).hasMessageContaining("add --quorum or --join");
    }

    @Test
    void transactionWithoutItsJournalEntryIsRemovedAndEachStepCanFail() throws Exception {
        long committedEnd = crashInEmbeddedTransaction();

        int failures = 0;
        while (!convertWithin(failures)) {
            assertThat(cluster.directory(1).resolve("quorum")).doesNotExist();
            failures++;
        }

        assertThat(failures).isPositive();
        assertThat(cluster.start(1, Map.of()).client().highWatermark("t", 0)).isEqualTo(committedEnd);
    }

    @Tag("soak")
    @Test
    void nodeThatCrashesWhileItRegistersIsElected() throws Exception {
        long committedEnd = crashInEmbeddedTransaction();
        convertWithin(Integer.MAX_VALUE);
        Files.delete(cluster.directory(1).resolve(PreviousEpoch.FILE));

        assertThat(cluster.start(1, Map.of()).client().append("t", 0, batch())).isEqualTo(committedEnd);
    }

    /** The controller writes at most 10,000 records in one batch. */
    @Tag("soak")
    @Test
    void manyPartitionsContinue() {
        try (Splashdam single = cluster.startSingleNode()) {
            single.client().createTopic("a", 6_000, Map.of());
            single.client().createTopic("b", 6_000, Map.of());
        }

        var partitions = cluster.start(1, Map.of()).partitions();

        assertThat(partitions.all()).hasSize(12_000);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> partitions.all().stream().allMatch(each -> each.isLeader()));
    }

    @Test
    void refusedDirectoryRemainsThatOfASingleNodeUntilItsUnknownLogIsMoved(@TempDir Path away) throws IOException {
        cluster.startSingleNode().close();
        String twoVoters = "1@" + cluster.controllerAddress(1) + ",2@" + cluster.controllerAddress(2);
        Files.createDirectory(cluster.directory(1).resolve("logs/unknown-0"));

        assertThatThrownBy(() -> cluster.start(1, Map.of("controller.quorum.voters", twoVoters)))
                .hasMessageContaining("list only this node");
        assertThatThrownBy(() -> cluster.joinAsVoter(1)).hasMessageContaining("list only this node");
        assertThatThrownBy(() -> cluster.start(1, Map.of())).hasMessageContaining("logs/unknown-0");
        try (Splashdam running = cluster.startSingleNode()) {
            assertThatThrownBy(() -> cluster.start(1, Map.of())).hasMessageContaining("in use");
            running.client().createTopic("t", 1, Map.of());
            Broker.of(running).client().append("t", 0, batch());
        }

        Files.move(cluster.directory(1).resolve("logs/unknown-0"), away.resolve("unknown-0"));

        assertThat(cluster.start(1, Map.of()).client().highWatermark("t", 0)).isOne();
    }

    /** Leaves a second transaction in the segment, but not in the journal. Returns the end of the first one. */
    private long crashInEmbeddedTransaction() throws IOException {
        var hasCrashed = new AtomicBoolean();
        Disk disk = failingDisk(path -> hasCrashed.get() && !path.startsWith("logs/"));
        try (Broker single = Broker.start(
                        BrokerConfig.of(Map.of("journal.bytes", "8mb")),
                        disk,
                        Broker.Threads.OWN,
                        InstantSource.system(),
                        new Random());
                var producer = single.client().transactional("embedded")) {
            single.client().createTopic("t", 1, Map.of("durability", "os"));
            Runnable transaction = () -> {
                producer.begin();
                producer.append("t", 0, batch());
                producer.commit().join();
            };
            transaction.run();
            long committedEnd = single.client().highWatermark("t", 0);
            hasCrashed.set(true);
            assertThatThrownBy(transaction::run).isInstanceOf(CompletionException.class);
            return committedEnd;
        }
    }

    /** Returns whether the conversion succeeds on a disk that fails after this number of writes and forces. */
    private boolean convertWithin(int operations) throws Exception {
        var left = new AtomicInteger(operations);
        try (Disk disk = failingDisk(path -> left.getAndDecrement() <= 0)) {
            new SingleNodeConversion(BrokerConfig.of(cluster.settings(1)), disk).run(InstantSource.system());
            return true;
        } catch (IOException e) {
            assertThat(left).as("%s", e).hasNegativeValue();
            return false;
        }
    }

    private Disk failingDisk(Predicate<String> isFailing) {
        DelegatingDisk.Hook fault = path -> {
            if (isFailing.test(path)) {
                throw new IOException("No space left on device");
            }
        };
        return new DelegatingDisk(new FileDisk(cluster.directory(1)), fault, fault);
    }

    private static ByteBuffer batch() {
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(256));
        batch.append(System.currentTimeMillis(), null, new byte[1]);
        return batch.build();
    }
}

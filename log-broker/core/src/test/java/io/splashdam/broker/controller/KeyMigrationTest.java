package io.splashdam.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.ring.DelegatingDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts directories of format 1. Their keys are misplaced because the test adds partitions to the internal topics. */
class KeyMigrationTest {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final List<String> IDS =
            List.of("commit", "abort", "open", "overtaken", "prepared-commit", "prepared-abort");
    private static final BrokerConfig CONFIG = BrokerConfig.of(Map.of(
            "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1", "journal.bytes", "8mb"));

    private final Map<String, ProducerIdResponse> producers = new HashMap<>();
    private volatile Predicate<String> isFailing = path -> false;
    private Broker broker;

    @TempDir
    Path root;

    @Test
    void offsetsAndTransactionsInEachStateContinue() throws IOException {
        writeOldDirectory(root);

        assertContinues(root);
    }

    @Tag("soak")
    @Test
    void migrationCanFailAtEachStep() throws IOException {
        for (int step = 0; ; step++) {
            Path data = root.resolve("step-" + step);
            writeOldDirectory(data);
            var left = new AtomicInteger(step);
            isFailing = path -> left.getAndDecrement() <= 0;
            try {
                start(data).close();
                return;
            } catch (IOException expected) {
                assertContinues(data);
            }
        }
    }

    /** Each group commits offset 1, and then offset 2 in a transaction with the same id. */
    private void writeOldDirectory(Path data) throws IOException {
        try (Broker old = startHealthy(data)) {
            old.client().createTopic(INPUT.topic(), 1, Map.of());
            IDS.forEach(this::begin);
            end("commit", true);
            end("abort", false);
            awaitOffsets(Map.of("commit", 2L, "abort", 1L));
            old.client().groupOffsets().commit("overtaken", Map.of(INPUT, 3L)).join();
            isFailing = path -> path.contains(ClusterImage.OFFSETS_TOPIC);
            end("prepared-commit", true);
            end("prepared-abort", false);
        }
        try (var disk = new FileDisk(data);
                var metadata = LocalQuorum.open(disk)) {
            metadata.replay(command -> {});
            for (String topic : List.of(ClusterImage.OFFSETS_TOPIC, ClusterImage.TRANSACTIONS_TOPIC)) {
                metadata.append(List.of(new MetadataCommand.PartitionsAdded(
                                broker.image().topic(topic).id(), 6)
                        .encode()));
            }
        }
        Path identity = data.resolve("splashdam.properties");
        Files.writeString(identity, Files.readString(identity).replace("format.version=2", "format.version=1"));
    }

    private void assertContinues(Path data) throws IOException {
        try (Broker upgraded = startHealthy(data)) {
            assertThat(IDS).noneMatch(id -> upgraded.groups().partitionFor(id) == 0);
            awaitOffsets(Map.of("commit", 2L, "abort", 1L, "prepared-commit", 2L, "prepared-abort", 1L));
            assertThat(offsetOf("open")).isEqualTo(1);
            end("open", true);
            end("overtaken", true);
            awaitOffsets(Map.of("open", 2L, "overtaken", 3L));
            assertThat(join(upgraded.groups().listGroups(Set.of(), Set.of())).groups())
                    .hasSameSizeAs(IDS);
            assertThat(join(upgraded.transactions().list()).transactions()).hasSameSizeAs(IDS);
        }
        assertThat(data.resolve("splashdam.properties"))
                .content()
                .contains("format.version=2")
                .doesNotContain("misplaced");
    }

    private void begin(String id) {
        broker.client().groupOffsets().commit(id, Map.of(INPUT, 1L)).join();
        ProducerIdResponse producer =
                join(broker.transactions().initProducer(new InitProducerRequest(id, 600_000, -1, (short) -1)));
        producers.put(id, producer);
        var offsets = Set.of(new TopicPartition(ClusterImage.OFFSETS_TOPIC, 0));
        join(broker.transactions()
                .add(new AddPartitionsRequest(id, producer.producerId(), producer.epoch(), offsets, true)));
        var commit = new CommitRequest.PartitionCommit(
                INPUT.topic(), broker.image().topic(INPUT.topic()).id(), 0, 2, -1, null);
        var request = new CommitRequest(id, -1, "", null, CommitRequest.BROKER_RETENTION, List.of(commit));
        assertThat(join(broker.groups()
                                .commitOffsetsInTransaction(
                                        request, producer.producerId(), producer.epoch(), () -> true))
                        .errors())
                .containsExactly(ErrorCode.NONE);
    }

    private void end(String id, boolean isCommit) {
        ProducerIdResponse producer = producers.get(id);
        var request = new EndTransactionRequest(id, producer.producerId(), producer.epoch(), isCommit, true);
        assertThat(join(broker.transactions().endTransaction(request)).error()).isEqualTo(ErrorCode.NONE);
    }

    private void awaitOffsets(Map<String, Long> expected) {
        expected.forEach((id, offset) -> {
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> !join(broker.transactions().describe(id))
                            .transaction()
                            .isPending());
            assertThat(offsetOf(id)).as(id).isEqualTo(offset);
        });
    }

    private Long offsetOf(String group) {
        return broker.client().groupOffsets().committed(group).join().get(INPUT);
    }

    private Broker startHealthy(Path data) throws IOException {
        isFailing = path -> false;
        broker = start(data);
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> broker.groups().isLoaded() && broker.transactions().isLoaded());
        return broker;
    }

    private Broker start(Path data) throws IOException {
        DelegatingDisk.Hook fault = path -> {
            if (isFailing.test(path)) {
                throw new IOException("No space left on device");
            }
        };
        return Broker.start(
                CONFIG,
                new DelegatingDisk(new FileDisk(data), fault, fault),
                Broker.Threads.OWN,
                InstantSource.system(),
                new Random());
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}

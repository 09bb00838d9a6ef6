package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.broker.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a broker keeps for applications, and that its logs of state do not grow with their age. */
class AgeIT {
    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final Map<TopicPartition, Committed> OF_APPLICATION = Map.of(IN, new Committed(1, "Av//////////"));

    @TempDir
    Path data;

    @Test
    void offsetsOfApplicationsAndSinksOutlastAYear() throws IOException {
        try (Splashdam splashdam = Splashdam.open(data)) {
            splashdam.client().createTopic("in", 1, Map.of());
            GroupOffsets offsets = Broker.of(splashdam).client().groupOffsets();
            offsets.commitWithMetadata("without-time", OF_APPLICATION).join();
            offsets.commitWithMetadata("with-time", Map.of(IN, new Committed(1, "AgAAAaLOi9QA")))
                    .join();
            offsets.commit("connect-sink", Map.of(IN, 1L)).join();
            offsets.commitWithMetadata("consumer", Map.of(IN, new Committed(1, "Agent0123456")))
                    .join();
        }

        TimeLapse.pass(data, Duration.ofDays(365));

        try (Splashdam splashdam = Splashdam.open(data)) {
            assertThat(Broker.of(splashdam)
                            .client()
                            .groupOffsets()
                            .groups(any -> true)
                            .join())
                    .containsExactlyInAnyOrder("without-time", "with-time", "connect-sink");
        }
    }

    /** Each run writes one segment, whose record has expired at once. */
    @Test
    void shortRunsDeleteWhatHasExpiredUnlessItIsRecentOrUnread() throws IOException {
        appendInShortRun(0);
        appendInShortRun(1);
        appendInShortRun(2);
        assertThat(segments()).as("recent segments").hasSize(3);

        for (Path segment : segments()) {
            Files.setLastModifiedTime(segment, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        }
        Splashdam.open(data).close();
        assertThat(segments()).as("after a run that only reads").hasSize(3);

        appendInShortRun(1);
        assertThat(segments())
                .as("unread segments")
                .hasSize(3)
                .first()
                .asString()
                .endsWith("01.log");

        appendInShortRun(5);
        assertThat(segments()).hasSize(2).first().asString().endsWith("03.log");
        try (Splashdam splashdam = Splashdam.open(data)) {
            assertThat(Broker.of(splashdam).client().beginningOffset("in", 0)).isEqualTo(3);
        }
        assertThat(data.resolve("logs/in-0")).isDirectoryNotContaining("glob:**00[012].*");
    }

    private void appendInShortRun(long readTo) {
        try (Splashdam splashdam = Splashdam.open(data)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopicIfAbsent("in", 1, Map.of("retention.ms", "0", "internal.segment.bytes", "100"));
            client.append("in", 0, TimeLapse.batch("key", "value"));
            client.groupOffsets()
                    .commitWithMetadata("app", Map.of(IN, new Committed(readTo, "Av//////////")))
                    .join();
        }
    }

    private List<Path> segments() throws IOException {
        try (var files = Files.list(data.resolve("logs/in-0"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void tombstoneExpiresOnlyAfterAnApplicationHasReadIt() {
        try (Splashdam splashdam = Splashdam.open(data, Map.of("log.cleaner.backoff.ms", "10"))) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic(
                    "in",
                    1,
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "delete.retention.ms",
                            "0",
                            "internal.segment.bytes",
                            "100",
                            "min.cleanable.dirty.ratio",
                            "0"));
            PartitionLog log = Broker.of(splashdam).directory().logs().stream()
                    .filter(each -> each.id().topic().equals("in"))
                    .findFirst()
                    .orElseThrow();
            client.append("in", 0, TimeLapse.batch("row", "value"));
            client.groupOffsets().commitWithMetadata("app", OF_APPLICATION).join();
            client.append("in", 0, TimeLapse.batch("row", null));

            compactThreeTimes(client, log);
            assertThat(log.deletions().current().expiredTo()).isZero();

            client.groupOffsets()
                    .commitWithMetadata("app", Map.of(IN, new Committed(2, "Av//////////")))
                    .join();
            compactThreeTimes(client, log);
            assertThat(log.deletions().current().expiredTo()).isEqualTo(2);
        }
    }

    private static void compactThreeTimes(LocalClient client, PartitionLog log) {
        for (int i = 0; i < 3; i++) {
            long offset = client.append("in", 0, TimeLapse.batch("other", "value"));
            await().atMost(Duration.ofMinutes(1)).until(() -> log.cleanedTo() >= offset);
        }
    }

    @Test
    void smallStoreHasASmallChangelogWithoutOldMarkers() {
        expectSmallLogs(0, "x".repeat(4_000));
    }

    /** The markers alone would have 15 MB in each log. */
    @Test
    @Tag("soak")
    void manyCommitsLeaveSmallLogs() {
        expectSmallLogs(200_000, "count");
    }

    private void expectSmallLogs(int commits, String value) {
        try (Splashdam splashdam = Splashdam.open(data, Map.of("log.cleaner.backoff.ms", "10", "durability", "os"))) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("in", 1, Map.of());
            client.createTopic("app-counts-changelog", 1, Map.of("cleanup.policy", "compact"));
            try (LocalTransactionalProducer producer = client.transactional("app-0")) {
                for (long commit = 0; commit < commits; commit++) {
                    commit(producer, commit, value);
                }
                // Commits continue, because markers are removed by the cleaning after that of their records.
                // They pause for some polls, or else the logs would be small only if the cleaner won a race.
                AtomicLong polls = new AtomicLong();
                await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
                    if (polls.getAndIncrement() % 5 == 0) {
                        LongStream.range(0, 500).forEach(offset -> commit(producer, offset, value));
                    }
                    assertThat(Broker.of(splashdam).directory().logs())
                            .allSatisfy(log -> assertThat(log.sizeBytes())
                                    .as("%s", log.id())
                                    .isLessThan(4 << 20))
                            .anyMatch(log -> log.deletions().current().expiredTo() > 0);
                });
            }
        }
        try (Splashdam splashdam = Splashdam.open(data)) {
            assertThat(Broker.of(splashdam)
                            .client()
                            .groupOffsets()
                            .committed("app")
                            .join())
                    .isEqualTo(Map.of(IN, 499L));
        }
    }

    private static void commit(LocalTransactionalProducer producer, long offset, String value) {
        producer.begin();
        producer.append("app-counts-changelog", 0, TimeLapse.batch("key" + offset % 100, value));
        producer.sendOffsets("app", Map.of(IN, offset));
        producer.commit().join();
    }
}

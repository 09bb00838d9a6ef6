package io.splashdam.connect.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.runtime.TopicRecords;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicSourceIT {
    @TempDir
    Path temp;

    @Test
    void aTopicOfAnotherClusterIsCopiedOnceOverRestarts() throws Exception {
        ConnectSettings settings = ConnectSettings.parse(Map.of("commit.max.bytes", "1000"));
        Path input = temp.resolve("input");
        try (Splashdam there = Splashdam.open(temp.resolve("there"));
                Splashdam here = Splashdam.open(temp.resolve("here"))) {
            String bootstrap = there.listen(0);
            List<String> lines = new ArrayList<>();
            for (int round = 0; round < 2; round++) {
                StringBuilder more = new StringBuilder();
                for (int i = 0; i < 200; i++) {
                    lines.add("line " + lines.size());
                    more.append(lines.getLast()).append('\n');
                }
                Files.writeString(input, more, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                try (ConnectRunner writer = new ConnectRunner("write", Embedded.on(there));
                        ConnectRunner copier = new ConnectRunner("copy", Embedded.on(here))) {
                    there.client().createTopicIfAbsent("orders", 1, Map.of());
                    writer.source("in", "orders", LogFiles.of(input), settings);
                    copier.source(
                            "mirror",
                            "orders",
                            new TopicSource(() -> KafkaCluster.at(bootstrap, Map.of()), "orders"),
                            settings);
                    await().atMost(Duration.ofSeconds(30))
                            .until(() -> copier.status("mirror").records() == 200);
                }
            }
            assertThat(TopicRecords.values(Embedded.on(here).unwrap(LogClient.class), "orders", lines.size()))
                    .isEqualTo(lines);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3_600_000})
    void aGapIsALossOnlyAfterAStopThatOutlastsTheTombstones(long keptMs) throws Exception {
        var partition = new TopicPartition("rows", 0);
        try (Splashdam there = Splashdam.open(temp.resolve("there"), Map.of("log.cleaner.backoff.ms", "20"));
                Splashdam here = Splashdam.inMemory()) {
            there.client()
                    .createTopic(
                            "rows",
                            1,
                            Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "delete.retention.ms",
                                    "" + keptMs,
                                    "segment.ms",
                                    "1",
                                    "min.cleanable.dirty.ratio",
                                    "0"));
            LogClient origin = Embedded.on(there).unwrap(LogClient.class);
            var timeMs = new AtomicLong();
            try (var writer = TopicWriter.of(there, "rows", Serdes.String(), Serdes.String())) {
                writer.write("ann", "Rome", timeMs.addAndGet(1_000)).get();
                assertThat(copyRows(there, here).missed()).isZero();

                writer.write("ann", null, timeMs.addAndGet(1_000)).get();
                await().until(() -> {
                    writer.write("bob", "Oslo", timeMs.addAndGet(1_000)).get();
                    return origin.offsetForTime(partition, 2_001) > 2;
                });
            }

            assertThat(copyRows(there, here).missed() > 0).isEqualTo(keptMs == 1);
        }
    }

    private static ConnectorStatus copyRows(Splashdam there, Splashdam here) {
        try (ConnectRunner copier = new ConnectRunner("copy", Embedded.on(here))) {
            copier.source(
                    "mirror",
                    "rows",
                    new TopicSource(() -> Embedded.on(there), "rows"),
                    ConnectSettings.parse(Map.of("once", "true")));
            return await().until(() -> copier.status("mirror"), status -> status.state() == ConnectorState.EXHAUSTED);
        }
    }

    @Test
    void missingTopicAndMissingClusterAreReportedInOneLine() {
        ConnectSettings settings = ConnectSettings.parse(Map.of("errors.retry.timeout.ms", "0"));
        try (Splashdam here = Splashdam.open(temp.resolve("here"));
                ConnectRunner copier = new ConnectRunner("copy", Embedded.on(here))) {
            copier.source("none", "a", new TopicSource(() -> Embedded.on(here), "none"), settings);
            copier.source(
                    "gone",
                    "b",
                    new TopicSource(() -> KafkaCluster.at("127.0.0.1:1", Map.of("cluster.timeout.ms", 1000)), "orders"),
                    settings);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> copier.status().stream().allMatch(status -> status.state() == ConnectorState.FAILED));
            assertThat(copier.status("none").error())
                    .isEqualTo("topic none does not exist; create it, or set another topic");
            assertThat(copier.status("gone").error()).startsWith("Kafka at 127.0.0.1:1 has not answered within 1 s");
        }
    }
}

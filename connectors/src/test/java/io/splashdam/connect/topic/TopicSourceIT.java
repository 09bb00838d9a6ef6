package io.splashdam.connect.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.runtime.TopicRecords;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

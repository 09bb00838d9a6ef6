package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Kafka Connect 4.3.1. In standalone mode, it copies a file to another through a topic, with a restart in between.
 * In distributed mode with default settings, it requires three replicas for its internal topics.
 */
@Tag("soak")
@Timeout(300)
class KafkaConnectIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int LINES = 500;

    @TempDir
    Path directory;

    @Test
    void fileIsCopiedExactlyOnce() throws Exception {
        Path in = directory.resolve("in.txt");
        Path out = directory.resolve("out.txt");
        List<String> lines = new ArrayList<>(lines(0));
        Files.write(in, lines);
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            String[] files = configure(splashdam.listen(0), in, out);
            try (ForeignService connect = connect("first.log", files)) {
                awaitLines(connect, out, lines);
                assertThat(connect.stop()).isIn(0, 143);
            }
            lines.addAll(lines(LINES));
            Files.write(in, lines.subList(LINES, lines.size()), StandardOpenOption.APPEND);
            try (ForeignService connect = connect("second.log", files)) {
                awaitLines(connect, out, lines);
            }
            assertThat(splashdam.client().endOffset("lines", 0)).isEqualTo(lines.size());
        }
    }

    @Test
    void workerWithDefaultSettingsStartsIfItsTopicsExist() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            for (String topic : List.of("connect-configs", "connect-offsets", "connect-status")) {
                splashdam.client().createTopic(topic, 1, Map.of("cleanup.policy", "compact"));
            }
            try (ForeignService worker = worker(splashdam.listen(0))) {
                awaitOutput(worker, "Finished starting connectors and tasks");
            }
        }
    }

    /** Apache Kafka with one broker behaves in the same way. */
    @Test
    void workerWithDefaultSettingsCannotCreateItsTopics() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory();
                ForeignService worker = worker(splashdam.listen(0))) {
            awaitOutput(worker, "'connect-offsets': Replication factor was 3, but there is 1 broker; use 1.");
        }
    }

    /** Starts a worker with only the required settings and a free port. */
    private ForeignService worker(String bootstrap) throws Exception {
        Path settings = Files.write(
                directory.resolve("distributed.properties"),
                List.of(
                        "bootstrap.servers=" + bootstrap,
                        "group.id=connect-cluster",
                        "key.converter=org.apache.kafka.connect.storage.StringConverter",
                        "value.converter=org.apache.kafka.connect.storage.StringConverter",
                        "config.storage.topic=connect-configs",
                        "offset.storage.topic=connect-offsets",
                        "status.storage.topic=connect-status",
                        "listeners=http://127.0.0.1:0"));
        return ForeignService.start(
                "connect",
                directory.resolve("distributed.log"),
                "org.apache.kafka.connect.cli.ConnectDistributed",
                settings);
    }

    private static void awaitOutput(ForeignService worker, String text) {
        Awaitility.await(text).atMost(PATIENCE).until(() -> {
            assertThat(worker.isAlive()).as(worker.output()).isTrue();
            return worker.output().contains(text);
        });
    }

    private static List<String> lines(int first) {
        return IntStream.range(first, first + LINES).mapToObj(i -> "line " + i).toList();
    }

    private ForeignService connect(String log, String... files) throws Exception {
        return ForeignService.start(
                "connect", directory.resolve(log), "org.apache.kafka.connect.cli.ConnectStandalone", (Object[]) files);
    }

    private static void awaitLines(ForeignService connect, Path out, List<String> lines) {
        Awaitility.await("lines in " + out).atMost(PATIENCE).until(() -> {
            assertThat(connect.isAlive()).as(connect.output()).isTrue();
            return Files.exists(out) && Files.readAllLines(out).equals(lines);
        });
    }

    private String[] configure(String bootstrap, Path in, Path out) throws Exception {
        Files.createDirectories(directory.resolve("plugins"));
        Path worker = Files.write(
                directory.resolve("worker.properties"),
                List.of(
                        "bootstrap.servers=" + bootstrap,
                        "key.converter=org.apache.kafka.connect.storage.StringConverter",
                        "value.converter=org.apache.kafka.connect.storage.StringConverter",
                        "offset.storage.file.filename=" + directory.resolve("offsets"),
                        "offset.flush.interval.ms=500",
                        "listeners=http://127.0.0.1:0",
                        "plugin.path=" + directory.resolve("plugins")));
        Path source = Files.write(
                directory.resolve("source.properties"),
                List.of(
                        "name=reader",
                        "connector.class=org.apache.kafka.connect.file.FileStreamSourceConnector",
                        "tasks.max=1",
                        "file=" + in,
                        "topic=lines"));
        Path sink = Files.write(
                directory.resolve("sink.properties"),
                List.of(
                        "name=writer",
                        "connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector",
                        "tasks.max=1",
                        "file=" + out,
                        "topics=lines"));
        return new String[] {worker.toString(), source.toString(), sink.toString()};
    }
}

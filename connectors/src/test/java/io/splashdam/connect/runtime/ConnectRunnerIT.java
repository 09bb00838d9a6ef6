package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.ConnectorFailures;
import io.splashdam.pipeline.internal.task.SourceTask;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectRunnerIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private Path input;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.open(temp.resolve("data"));
        input = temp.resolve("input");
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private void append(String text) throws IOException {
        Files.writeString(input, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static ConnectSettings settings(String... keysAndValues) {
        Map<String, String> settings = new java.util.HashMap<>();
        settings.put("commit.interval.ms", "20");
        settings.put("poll.interval.ms", "20");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return ConnectSettings.parse(settings);
    }

    private static void awaitState(ConnectRunner runner, String name, ConnectorState state) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(runner.status(name).state())
                        .as("%s", runner.status(name))
                        .isEqualTo(state));
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "kafka"})
    void linesComeOutAsTheyWentInOverRestarts(String log) throws IOException {
        LogClient logClient = log.equals("embedded")
                ? Embedded.on(splashdam).unwrap(LogClient.class)
                : KafkaCluster.at(splashdam.listen(0), Map.of());
        Path output = temp.resolve("output");
        List<String> expected = new ArrayList<>();
        logClient.createTopicIfAbsent("lines", 2, Map.of());
        for (int round = 0; round < 2; round++) {
            List<String> more = IntStream.range(0, 500)
                    .mapToObj(i -> "line " + (expected.size() + i))
                    .toList();
            append(String.join("\n", more) + "\n");
            expected.addAll(more);
            try (ConnectRunner runner = new ConnectRunner("copy", logClient)) {
                runner.source("in", "lines", LogFiles.of(input), settings("commit.max.bytes", "2000"));
                runner.sink("out", List.of("lines"), FileSink.into(output).withRollMs(50), settings());
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(lines(output)).hasSize(expected.size()));
                assertThat(runner.status("in").state()).isEqualTo(ConnectorState.RUNNING);
                assertThat(runner.status("in").records()).isEqualTo(500);
            }
            assertThat(lines(output)).isEqualTo(expected);
        }
        logClient.close();
    }

    @Test
    void aSinkReadsPartitionsThatAreAddedToItsTopic() throws Exception {
        Path output = temp.resolve("output");
        splashdam.client().createTopic("lines", 1, Map.of());
        Map<String, Object> clients = Map.of("bootstrap.servers", splashdam.listen(0));
        try (ConnectRunner runner = new ConnectRunner("copy", Embedded.on(splashdam));
                Admin admin = Admin.create(clients);
                var producer = new KafkaProducer<>(clients, new StringSerializer(), new StringSerializer())) {
            runner.sink("out", List.of("lines"), FileSink.into(output).withRollMs(50), settings());
            awaitState(runner, "out", ConnectorState.RUNNING);
            producer.send(new ProducerRecord<>("lines", 0, null, "old"));

            admin.createPartitions(Map.of("lines", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("lines", 1, null, "new"));

            await().atMost(SOON).untilAsserted(() -> assertThat(lines(output)).containsExactlyInAnyOrder("old", "new"));
        }
    }

    @Test
    void anotherNodeTakesOverFromAFailedConnector() throws IOException {
        String address = splashdam.listen(0);
        Map<String, Integer> clients = Map.of("heartbeat.interval.ms", 100);
        LogClient firstLog = KafkaCluster.inNode(new Node(1), address, clients);
        LogClient secondLog = KafkaCluster.inNode(new Node(2), address, clients);
        append("line\n");
        try (ConnectRunner first = new ConnectRunner("copy", firstLog);
                ConnectRunner second = new ConnectRunner("copy", secondLog)) {
            SourceConnector broken = context -> {
                throw new IOException("the disk has failed");
            };
            first.source("in", "lines", broken, settings());
            awaitState(first, "in", ConnectorState.FAILED);

            second.source("in", "lines", LogFiles.of(input), settings());
            awaitState(second, "in", ConnectorState.RUNNING);

            first.restart("in");
            awaitState(first, "in", ConnectorState.STANDBY);
        } finally {
            firstLog.close();
            secondLog.close();
        }
    }

    @Test
    void aConnectorThatFailsBecauseItWasReplacedBecomesAStandby() throws IOException {
        String address = splashdam.listen(0);
        Map<String, Integer> clients = Map.of("heartbeat.interval.ms", 100);
        // The first node sends few heartbeats, so the second one is elected before it notices its removal.
        LogClient firstLog = KafkaCluster.inNode(
                new Node(1), address, Map.of("heartbeat.interval.ms", 200_000, "session.timeout.ms", 250_000));
        LogClient secondLog = KafkaCluster.inNode(new Node(2), address, clients);
        append("line\n");
        var opened = new CompletableFuture<Void>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                ConnectRunner second = new ConnectRunner("copy", secondLog);
                ConnectRunner first = new ConnectRunner("copy", firstLog)) {
            var replaced = new CompletableFuture<Void>();
            SourceConnector fenced = context -> {
                opened.complete(null);
                replaced.join();
                throw new IOException("another instance has taken over");
            };
            first.source("in", "lines", fenced, settings());
            assertThat(opened).succeedsWithin(SOON);
            assertThat(admin.removeMembersFromConsumerGroup(
                                    "copy-source-in-election", new RemoveMembersFromConsumerGroupOptions())
                            .all())
                    .succeedsWithin(SOON);
            second.source("in", "lines", LogFiles.of(input), settings());
            awaitState(second, "in", ConnectorState.RUNNING);

            replaced.complete(null);

            awaitState(first, "in", ConnectorState.STANDBY);
        } finally {
            firstLog.close();
            secondLog.close();
        }
    }

    private static List<String> lines(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                        .sorted(Comparator.comparing(Path::toString))
                        .toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines;
    }

    @Test
    void pausedConnectorContinuesWhereItStopped() throws IOException {
        LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        append("one\n");
        try (ConnectRunner runner = new ConnectRunner("app", logClient)) {
            runner.source("in", "lines", LogFiles.of(input), settings());
            await().atMost(SOON).until(() -> runner.status("in").records() == 1);
            runner.pause("in");
            awaitState(runner, "in", ConnectorState.PAUSED);
            append("two\n");
            assertThat(TopicRecords.values(logClient, "lines", 1)).containsExactly("one");
            runner.resume("in");
            await().atMost(SOON).until(() -> runner.status("in").records() == 2);
            runner.restart("in");
            append("three\n");
            await().atMost(SOON).until(() -> runner.status("in").records() == 3);
            assertThatThrownBy(() -> runner.pause("no")).hasMessage("there is no connector no; expected one of [in]");
        }
        assertThat(TopicRecords.values(logClient, "lines", 3)).containsExactly("one", "two", "three");
    }

    @Test
    void temporaryFailureIsRetriedAndLastingFailureStopsTheConnector() throws IOException {
        append("one\n");
        AtomicInteger attempts = new AtomicInteger();
        SourceConnector shaky = context -> {
            if (attempts.incrementAndGet() <= 2) {
                throw new RetriableFailure("the far side does not answer", null);
            }
            return LogFiles.of(input).open(context);
        };
        SourceConnector dead = context -> {
            throw new RetriableFailure("nobody is there", null);
        };
        try (ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            runner.source("shaky", "lines", shaky, settings());
            runner.source("dead", "lines", dead, settings("errors.retry.timeout.ms", "120"));
            await().atMost(SOON).until(() -> runner.status("shaky").records() == 1);
            assertThat(runner.status("shaky").retries()).isEqualTo(2);
            assertThat(runner.status("shaky").error()).isNull();
            awaitState(runner, "dead", ConnectorState.FAILED);
            assertThat(runner.status("dead").toString())
                    .matches("dead FAILED records=0 rejected=0 retries=[1-9] error=nobody is there");
        }
    }

    @Test
    void badLineStopsTheConnectorUntilItIsFixed() throws IOException {
        Files.writeString(input, "{\"a\":1}\n{\"a\":\n");
        LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        try (ConnectRunner runner = new ConnectRunner("app", logClient)) {
            runner.source("in", "rows", LogFiles.of(input).as(new JsonLines(null)), settings());
            awaitState(runner, "in", ConnectorState.FAILED);
            assertThat(runner.status("in").error())
                    .startsWith(input + " line 2: not JSON, column ")
                    .endsWith("; fix it, or skip such records with source.in.errors.tolerance=all,"
                            + " and save them with source.in.errors.dead.letter.queue.topic.name=TOPIC");
            Files.writeString(input, "{\"a\":1}\n{\"a\":2}\n");
            runner.restart("in");
            await().atMost(SOON).until(() -> runner.status("in").records() == 2);
        }
        assertThat(TopicRecords.values(logClient, "rows", 2)).containsExactly("{\"a\":1}", "{\"a\":2}");
    }

    @Test
    void badLinesBecomeDeadLetters() throws IOException {
        append("{\"a\":1}\nno\n{\"a\":2}\n");
        LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        try (ConnectRunner runner = new ConnectRunner("app", logClient)) {
            runner.source(
                    "in",
                    "rows",
                    LogFiles.of(input).as(new JsonLines(null)),
                    settings("once", "true", "errors.tolerance", "all", "errors.dead.letter.queue.topic.name", "dead"));
            awaitState(runner, "in", ConnectorState.EXHAUSTED);
            assertThat(runner.status("in").rejected()).isEqualTo(1);
        }
        assertThat(TopicRecords.values(logClient, "rows", 2)).containsExactly("{\"a\":1}", "{\"a\":2}");
        assertThat(TopicRecords.values(logClient, "dead", 1)).containsExactly("no");
    }

    @Test
    void recordsRejectedByTheTargetBecomeDeadLetters() throws IOException {
        append("one\n");
        LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        Path output = temp.resolve("output");
        SourceConnector twoLines = context -> new io.splashdam.pipeline.connector.Source() {
            private boolean isOver = !context.offsets().isEmpty();

            @Override
            public boolean poll(io.splashdam.pipeline.connector.SourceOutput to, long maxBytes) {
                if (!isOver) {
                    to.add(
                            "p",
                            io.splashdam.pipeline.connector.SourceRecord.of(
                                    null, "a\nb".getBytes(java.nio.charset.StandardCharsets.UTF_8)));
                    to.add(
                            "p",
                            io.splashdam.pipeline.connector.SourceRecord.of(
                                    null, "good".getBytes(java.nio.charset.StandardCharsets.UTF_8)));
                    to.setOffset("p", "over");
                    isOver = true;
                }
                return false;
            }

            @Override
            public void close() {}
        };
        try (ConnectRunner runner = new ConnectRunner("app", logClient)) {
            runner.source("in", "rows", twoLines, settings());
            await().atMost(SOON).until(() -> runner.status("in").records() == 2);
            runner.sink("strict", List.of("rows"), FileSink.into(temp.resolve("strict")), settings());
            awaitState(runner, "strict", ConnectorState.FAILED);
            assertThat(runner.status("strict").error())
                    .startsWith(
                            "rows-0 offset 0: has a line feed at byte 2, which a file of lines cannot hold; fix it");
            runner.sink(
                    "out",
                    List.of("rows"),
                    FileSink.into(output),
                    settings("errors.tolerance", "all", "errors.dead.letter.queue.topic.name", "dead"));
            await().atMost(SOON).until(() -> runner.status("out").records() == 1);
        }
        assertThat(lines(output)).containsExactly("good");
        assertThat(TopicRecords.values(logClient, "dead", 1)).containsExactly("a\nb");
    }

    @Test
    void secondInstanceFencesTheFirst() throws IOException {
        append("one\n");
        LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        try (ConnectRunner first = new ConnectRunner("app", logClient);
                ConnectRunner second = new ConnectRunner("app", logClient)) {
            first.source("in", "lines", LogFiles.of(input), settings());
            await().atMost(SOON).until(() -> first.status("in").records() == 1);
            second.source("in", "lines", LogFiles.of(input), settings());
            awaitState(second, "in", ConnectorState.RUNNING);
            append("two\n");
            awaitState(first, "in", ConnectorState.FAILED);
            await().atMost(SOON).until(() -> second.status("in").records() == 1);
        }
        assertThat(TopicRecords.values(logClient, "lines", 2)).containsExactly("one", "two");
    }

    @Test
    void recordsAlreadyInTheTargetCountAsWritten() throws IOException {
        append("one\n");
        Path output = temp.resolve("output");
        // The second application finds out from the target which records are written.
        for (String application : List.of("before", "after")) {
            try (ConnectRunner runner = new ConnectRunner(application, Embedded.on(splashdam))) {
                if (application.equals("before")) {
                    runner.source("in", "lines", LogFiles.of(input), settings("once", "true"));
                    await().atMost(SOON).until(runner::isExhausted);
                }
                runner.sink("out", List.of("lines"), FileSink.into(output), settings());
                await().atMost(SOON).until(runner::isWritten);
                assertThat(lines(output)).containsExactly("one");
            }
        }
    }

    @Test
    void missingTopicIsReportedInOneLine() {
        try (ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            runner.sink("out", List.of("none"), FileSink.into(temp.resolve("output")), settings());
            awaitState(runner, "out", ConnectorState.FAILED);
            assertThat(runner.status("out").error())
                    .isEqualTo("Topic none, which out reads, does not exist; create it before the connector starts");
        }
    }

    /** Makes one broker look like several nodes of a cluster. */
    private record Node(int nodeId) implements HostBroker {
        @Override
        public Path stateDirectory() {
            return null;
        }

        @Override
        public HttpUsers readersOf(String group) {
            return HttpUsers.EVERYONE;
        }

        @Override
        public HttpUsers writersOf(String topic) {
            return HttpUsers.EVERYONE;
        }

        @Override
        public Runnable beforeClose(Runnable action) {
            return () -> {};
        }
    }

    /** Each poll takes an hour, and one poll of each day fails. */
    @Test
    void aQuietConnectorSurvivesSeparateOutages() throws InterruptedException {
        AtomicInteger hours = new AtomicInteger();
        SourceConnector quiet = context -> new Source() {
            @Override
            public boolean poll(SourceOutput output, long maxBytes) throws IOException {
                if (hours.incrementAndGet() % 24 == 0) {
                    throw new RetriableFailure("the database restarts", null);
                }
                return false;
            }

            @Override
            public void close() {}
        };
        var task = new SourceTask(
                "copy",
                "in",
                "lines",
                quiet,
                io.splashdam.pipeline.internal.task.SourceTopic.UNKNOWN,
                Embedded.on(splashdam).unwrap(LogClient.class),
                settings("poll.interval.ms", "1"),
                () -> Instant.now().plus(Duration.ofHours(hours.get())),
                new Random(1));
        task.start(new ConnectorFailures(), () -> {});
        try {
            await().atMost(SOON).until(() -> hours.get() > 48 || task.status().state() == ConnectorState.FAILED);
            assertThat(task.status().state()).isNotEqualTo(ConnectorState.FAILED);
        } finally {
            task.stop();
            task.join(SOON.toMillis());
        }
    }
}

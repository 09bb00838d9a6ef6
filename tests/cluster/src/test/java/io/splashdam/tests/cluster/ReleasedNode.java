package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.app.Main;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.process.JavaCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;

/** Writes and checks the data directory of a killed single node, and a backup of the node. */
final class ReleasedNode {
    /** Has a schema registry, a record that is only in the journal, and a backup of the stopped node. */
    static final String ARCHIVE = "node.zip";

    /** Has a share group, and a backup of the running node that continues an earlier backup. */
    static final String WITH_SHARE_GROUP = "share-group.zip";

    private static final TopicPartition JOURNALED = new TopicPartition("journaled", 0);
    private static final String SUBJECT = "orders-value";

    private ReleasedNode() {}

    static void write(Path directory, UnaryOperator<List<String>> launcher) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            NodeProcess node = start(cluster, launcher);
            try (var log = new ReleasedLog(node.address(), Map.of())) {
                log.writeUsers();
                log.writeTopics(1);
                log.admin
                        .createTopics(List.of(new NewTopic(JOURNALED.topic(), 1, (short) 1)))
                        .all()
                        .get();
                writeSchemas(node);
                // The clean stop writes snapshots of the producers.
                node.stop();
                cluster.start();
                log.writeTransactions();
                killWithRecordInJournal(node, log);
            }
            launch(launcher, "backup", "--data", node.data(), directory.resolve("backup"));
        }
    }

    static void writeWithShareGroup(Path directory, UnaryOperator<List<String>> launcher) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            NodeProcess node = start(cluster, launcher);
            try (var log = new ReleasedLog(node.address(), Map.of())) {
                var group = new ReleasedShareGroup(log);
                Path base = directory.resolveSibling("base");
                log.writeUsers();
                log.writeTopics(1);
                group.writeJobs(1);
                launch(launcher, "backup", "--bootstrap", node.address(), base);
                group.work();
                log.writeTransactions();
                launch(launcher, "backup", "--bootstrap", node.address(), "--base", base, directory.resolve("backup"));
            }
        }
    }

    private static void writeSchemas(NodeProcess node) throws Exception {
        registry(node, "PUT", "/config/" + SUBJECT, "{\"compatibility\":\"NONE\"}");
        for (String type : List.of("int", "string")) {
            registry(node, "POST", "/subjects/" + SUBJECT + "/versions", "{\"schema\":\"\\\"" + type + "\\\"\"}");
        }
        registry(node, "DELETE", "/subjects/" + SUBJECT + "/versions/1", "");
    }

    /** Removes the last record from its segment, as a power failure would, so that only the journal has the record. */
    private static void killWithRecordInJournal(NodeProcess node, ReleasedLog log) throws Exception {
        Path segment = node.directoryOf(JOURNALED).resolve("0".repeat(20) + ".log");
        Path checkpoint = node.data().resolve("checkpoint");
        try (var producer = log.producer(Map.of())) {
            ReleasedLog.send(producer, JOURNALED, 1, null, "first");
            long firstBytes = Files.size(segment);
            byte[] before = Files.readAllBytes(checkpoint);
            ReleasedLog.send(producer, JOURNALED, 2, null, "last");
            node.kill().join();
            assertThat(checkpoint)
                    .as("a checkpoint was faster than the kill; repeat the command")
                    .hasBinaryContent(before);
            try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.truncate(firstBytes);
            }
        }
    }

    /** Restores the backup of an archive, and returns a directory that can be verified like the archive itself. */
    static Path restore(Path directory) throws IOException {
        Path restored = Files.createDirectory(directory.resolve("restored"));
        run("restore", "--data", restored.resolve("1-data"), directory.resolve("backup"));
        return restored;
    }

    static void verify(Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            NodeProcess node = start(cluster, UnaryOperator.identity());
            try (var log = new ReleasedLog(node.address(), Map.of())) {
                assertThat(log.read(JOURNALED)).map(ConsumerRecord::value).containsExactly("first", "last");
                int retried = ReleasedLog.COUNT - 4;
                assertThat(sendAgain(node, log.producerOfNumbers(), retried)).isEqualTo(retried);
                log.verify();
            }
            assertThat(registry(node, "GET", "/subjects/" + SUBJECT + "/versions", ""))
                    .isEqualTo("[2]");
            assertThat(registry(node, "GET", "/schemas/ids/1/schema", "")).isEqualTo("\"int\"");
            assertThat(registry(node, "GET", "/config/" + SUBJECT, "")).contains("NONE");
            requireMigrated(node, "splashdam.properties");
            assertThat(node.log()).doesNotContain(" ERROR ");
        }
    }

    static void verifyWithShareGroup(Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            NodeProcess node = start(cluster, UnaryOperator.identity());
            try (var log = new ReleasedLog(node.address(), Map.of())) {
                log.verify();
                new ReleasedShareGroup(log).verify();
            }
            requireMigrated(node, "splashdam.properties");
        }
    }

    /** Checks that the files have the present version, and that the node has not taken old data for damage. */
    static void requireMigrated(NodeProcess node, String... files) throws IOException {
        for (String file : files) {
            assertThat(Files.readAllLines(node.data().resolve(file)))
                    .contains("format.version=" + FormatVersion.DATA_DIRECTORY.current());
        }
        // A node of a cluster would repair a file that it cannot read from the other nodes, and pass all other checks.
        assertThat(node.log()).doesNotContain("damaged", "repaired", "set.aside", "setting.ignored");
    }

    /** Repeats a batch like a producer that has missed the response, and returns the offset that the node reports. */
    private static long sendAgain(NodeProcess node, ProducerState producer, int sequence) throws IOException {
        var record = new SimpleRecord(
                ReleasedLog.FUTURE_MS, ReleasedLog.number(sequence).getBytes(UTF_8));
        var partition = new ProduceRequestData.PartitionProduceData()
                .setRecords(MemoryRecords.withIdempotentRecords(
                        Compression.NONE, producer.producerId(), (short) producer.producerEpoch(), sequence, record));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(ReleasedLog.NUMBERS.topic())
                        .setPartitionData(List.of(partition)));
        try (var connection = NodeConnection.open(node.address(), Eventually.LIMIT)) {
            var response = (ProduceResponse) connection.ask(request, 9);
            return response.data()
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0)
                    .baseOffset();
        }
    }

    private static NodeProcess start(ProcessCluster cluster, UnaryOperator<List<String>> launcher) throws Exception {
        NodeProcess node = cluster.add(1, Product.SPLASHDAM, NodeProcess.Roles.BOTH, ReleasedLog.SETTINGS)
                .node(1);
        // A single node has no controller, so the registry can use its port.
        node.addSettings(List.of(
                "schemas.listener=" + node.controllerAddress(),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS"));
        node.runAt(
                "127.0.0.1",
                command -> launcher.apply(command.stream()
                        .filter(word -> !word.startsWith("--quorum"))
                        .toList()));
        cluster.start();
        return node;
    }

    private static String registry(NodeProcess node, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://" + node.controllerAddress() + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        AtomicReference<String> result = new AtomicReference<>();
        Eventually.holds(method + " " + path + " succeeds", () -> {
            var response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            result.set(response.body());
        });
        return result.get();
    }

    /** Runs a command of {@code bin/splashdam} in a process of the build that writes the data. */
    static void launch(UnaryOperator<List<String>> launcher, Object... words) throws Exception {
        List<String> command = JavaCommand.of(Main.class);
        Stream.of(words).map(String::valueOf).forEach(command::add);
        Process process = new ProcessBuilder(launcher.apply(command))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Runs a command of {@code bin/splashdam} that must succeed. */
    static void run(Object... words) {
        CommandRun run = CommandRun.of(Stream.of(words).map(String::valueOf).toArray(String[]::new));
        assertThat(run.exitCode()).as("%s", run).isZero();
    }
}

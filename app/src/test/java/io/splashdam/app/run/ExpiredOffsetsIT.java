package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.app.CommandRun;
import io.splashdam.app.Main;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application without stores and a sink whose target has no positions, on brokers that lose their offsets. */
class ExpiredOffsetsIT {
    private final List<String> received = new CopyOnWriteArrayList<>();

    @TempDir
    Path temp;

    private HttpServer server;
    private String file;

    @BeforeEach
    void define() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        file = TestPipelines.file(
                temp,
                "a>copy:raw:result",
                "exchange=local",
                "state.dir=" + temp.resolve("state"),
                "sink.web.type=http",
                "sink.web.format=single",
                "sink.web.topics=result",
                "sink.web.url=http://127.0.0.1:" + server.getAddress().getPort());
        TestPipelines.appendMinutes(temp, 0, 1);
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void adviceForDeletedOffsetsGivesExactResults() throws Exception {
        try (Splashdam broker = Splashdam.inMemory()) {
            String bootstrap = broker.listen(0);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                assertThat(run(bootstrap).exitCode()).isZero();
                admin.deleteConsumerGroups(List.of("sums-a", "sums-web", "sums-out"))
                        .all()
                        .get();
                followAdvice(bootstrap, admin);
            }
        }
    }

    @Test
    @Tag("soak")
    void sinkWithAnotherNameSendsAllRecordsAgain() throws Exception {
        try (Splashdam broker = Splashdam.inMemory()) {
            String bootstrap = broker.listen(0);
            run(bootstrap);
            CommandRun.of("groups", "--delete", "--group", "sums-web", "--bootstrap", bootstrap);
            assertThat(run(bootstrap).err()).contains("use another connector name");
            received.clear();

            Files.writeString(Path.of(file), Files.readString(Path.of(file)).replace("sink.web.", "sink.new."));

            assertThat(run(bootstrap).exitCode()).isZero();
            assertThat(received).isEqualTo(Files.readAllLines(temp.resolve("in.json")));
        }
    }

    @Test
    @Tag("soak")
    void runningConnectorsOutlastTheirTransactionalIds() throws Exception {
        try (Splashdam broker = Splashdam.inMemory(Map.of(
                "transactional.id.expiration.ms",
                "3000",
                "transaction.remove.expired.transaction.cleanup.interval.ms",
                "20"))) {
            String bootstrap = broker.listen(0);
            Process pipeline = start(bootstrap);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> received.size() >= 10
                                && admin.listTransactions().all().get().isEmpty());

                TestPipelines.appendMinutes(temp, 1, 2);

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(TestPipelines.results(temp))
                                .as(Files.readString(temp.resolve("log")))
                                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(temp.resolve("in.json"))));
            } finally {
                pipeline.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafkaOffsetsLastWhileThePipelineRunsAndAreRestoredAfterTheirExpiry() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(
                        Files.createDirectory(temp.resolve("kafka")),
                        "offsets.retention.minutes=1",
                        "offsets.retention.check.interval.ms=500");
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()))) {
            Process pipeline = start(kafka.bootstrap());
            try {
                await().atMost(Duration.ofMinutes(2)).until(() -> received.size() == 10);
                awaitExpiry(admin);
                for (String group : List.of("sums-a", "sums-web", "sums-out")) {
                    assertThat(offsets(admin, group)).as(group).hasSize(1);
                }
            } finally {
                pipeline.destroy();
                pipeline.waitFor();
            }
            awaitExpiry(admin);
            assertThat(offsets(admin, "sums-a")).isEmpty();
            assertThat(offsets(admin, "sums-web")).isEmpty();
            assertContinues(kafka.bootstrap());
        }
    }

    /** A deletion leaves the same as an expiry, which would take a minute. */
    @Test
    @Tag("soak")
    void onApacheKafkaAnOrderlyStopKeepsTheOffsetsUntilTheNextStart() throws Exception {
        try (KafkaProcess kafka = startKafka();
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()))) {
            List<String> groups = List.of("sums-a", "sums-web", "sums-out");
            assertThat(run(kafka.bootstrap()).exitCode()).isZero();
            admin.deleteConsumerGroups(groups).all().get();
            assertContinues(kafka.bootstrap());

            // The copy is outdated as soon as the pipeline has gone on.
            TestPipelines.appendMinutes(temp, 2, 3);
            Process pipeline = start(kafka.bootstrap());
            try {
                await().atMost(Duration.ofMinutes(2)).until(() -> received.size() == 30);
            } finally {
                pipeline.destroyForcibly().waitFor();
            }
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
                admin.deleteConsumerGroups(List.of("sums-a")).all().get();
                return true;
            });
            assertThat(run(kafka.bootstrap()).err()).contains("Group sums-a has no committed offset");
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafkaAnApplicationWithoutAPipelineKeepsItsOffsetsToo() throws Exception {
        try (KafkaProcess kafka = startKafka();
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", kafka.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
            for (long count = 1; count <= 2; count++) {
                producer.send(new ProducerRecord<>("visits", "home", "ann")).get();
                var builder = new StreamsBuilder();
                builder.stream("visits", Consumed.of(String.class)).groupByKey().count(Materialized.as("counts"));
                var config = StreamsConfig.of("pages").with("state.dir", temp.resolve("state"));
                try (var app =
                        new KafkaStreams(builder.build(), config, LogConnection.to(kafka.bootstrap(), Map.of()))) {
                    app.start();
                    assertThat(app.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                    assertThat(app.store("counts").get("home")).isEqualTo(count);
                }
                admin.deleteConsumerGroups(List.of("pages")).all().get();
            }
        }
    }

    private KafkaProcess startKafka() throws Exception {
        return KafkaProcess.start(
                Files.createDirectory(temp.resolve("kafka")),
                "group.initial.rebalance.delay.ms=0",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1");
    }

    /** Waits until an offset that is committed now has expired. */
    private static void awaitExpiry(Admin admin) throws Exception {
        admin.alterConsumerGroupOffsets("control", Map.of(new TopicPartition("raw", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        await().atMost(Duration.ofMinutes(3))
                .during(Duration.ofSeconds(3))
                .until(() -> offsets(admin, "control").isEmpty());
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    /** The application and the HTTP sink are refused. The file sink has its own positions. */
    private void followAdvice(String bootstrap, Admin admin) throws Exception {
        for (int refusal = 0; refusal < 2; refusal++) {
            CommandRun refused = run(bootstrap);
            Matcher advice = Pattern.compile("`splashdam (groups .*? --topic (\\w+).*?)`")
                    .matcher(refused.err());
            assertThat(advice.find()).as(refused.err()).isTrue();
            var partition = new TopicPartition(advice.group(2), 0);
            long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
            CommandRun set = CommandRun.of(
                    (advice.group(1).replace(" N ", " " + end + " ") + " --bootstrap " + bootstrap).split(" "));
            assertThat(set.exitCode()).as(set.err()).isZero();
        }
        assertContinues(bootstrap);
    }

    private void assertContinues(String bootstrap) throws IOException {
        TestPipelines.appendMinutes(temp, 1, 2);

        CommandRun continued = run(bootstrap);

        assertThat(continued.exitCode()).as(continued.err()).isZero();
        assertThat(received).isEqualTo(Files.readAllLines(temp.resolve("in.json")));
        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(received);
    }

    private Process start(String bootstrap) throws IOException {
        List<String> command = JavaCommand.of(Main.class);
        command.addAll(List.of("serve", file, "--bootstrap", bootstrap));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("log").toFile())
                .start();
    }

    private CommandRun run(String bootstrap) {
        return CommandRun.of("run", file, "--bootstrap", bootstrap, "--close-windows");
    }
}

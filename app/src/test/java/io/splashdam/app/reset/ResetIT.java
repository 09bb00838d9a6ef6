package io.splashdam.app.reset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.shell.Json;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Starts a pipeline or one of its applications again: file ─► raw ─► p ─► words ─► p-sum ─► sums ─► table. The first id is a
 * prefix of the second.
 */
class ResetIT {
    private static final Map<String, Long> ONCE = Map.of("a", 3L, "b", 2L, "c", 1L);

    @TempDir
    Path temp;

    private String place = "";

    /** Has a store with a name that makes its changelog look like one of the other application. */
    public static final class Split {
        public static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            KStream<String, String> words = builder.stream("raw", Consumed.with(Serdes.String(), Serdes.String()))
                    .flatMapValues(line -> List.of(line.split(" ", -1)));
            words.groupBy((key, word) -> word, Grouped.with("sum-words", Serdes.String(), Serdes.String()))
                    .count(Materialized.as("sum-seen"));
            words.selectKey((key, word) -> word).to("words", Produced.with(Serdes.String(), Serdes.String()));
            return builder.build();
        }
    }

    /** Counts the words. */
    public static final class Sum {
        public static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count(Materialized.as("word-counts"))
                    .toStream()
                    .mapValues((word, count) -> "{\"word\":\"" + word + "\",\"total\":" + count + "}")
                    .to("sums", Produced.with(Serdes.String(), Serdes.String()));
            return builder.build();
        }
    }

    @BeforeEach
    void writePipeline() throws IOException, SQLException {
        Files.writeString(temp.resolve("lines"), "a b c\na b\na\n");
        Files.write(
                temp.resolve("p.properties"),
                List.of(
                        "app.split.class=" + Split.class.getName(),
                        "app.split.application.id=p",
                        "app.sum.class=" + Sum.class.getName(),
                        "topic.words.partitions=3",
                        "topic.words.retention.ms=-1",
                        "source.in.type=log",
                        "source.in.path=" + temp.resolve("lines"),
                        "source.in.topic=raw",
                        "sink.out.type=jdbc",
                        "sink.out.topics=sums",
                        "sink.out.url=" + url(),
                        "sink.out.table=sums",
                        "sink.out.columns=word,total",
                        "sink.out.key.columns=word"));
        sql("CREATE TABLE sums (word VARCHAR(9) PRIMARY KEY, total BIGINT)");
        place = "--embedded " + temp.resolve("data");
    }

    @Test
    void anApplicationStartsAtThePositionOfItsReset() throws Exception {
        String reset = "reset --application-id p-sum";
        assertThat(run()).isEqualTo(ONCE);
        assertThat(ok(reset).out())
                .contains("p-sum-word-counts-changelog", "its outputs keep their records")
                .doesNotContain("p-sum-seen-changelog");
        assertThat(run()).as("after a reset without --execute").isEmpty();

        ok(reset + " --empty-topic sums --execute");
        assertThat(run()).isEqualTo(ONCE);

        assertThat(ok(reset + " --to-datetime 2001-02-01T00:00:00Z").out())
                .contains("reads all of the records in topic");
        assertThat(ok(reset + " --to-datetime 2999-02-01T00:00:00Z").out())
                .contains("reads none of the records in topic");
        ok(reset + " --to-latest --execute");
        Files.writeString(temp.resolve("lines"), "a\n", StandardOpenOption.APPEND);
        assertThat(run()).isEqualTo(Map.of("a", 1L));
    }

    /** The source reads only the active file again, so its topic may be the only copy of rotated ones. */
    @Test
    void aSourceThatCannotListItsOriginIsReadAgainOnlyIfItsTopicIsGivenUp() throws Exception {
        run();
        Files.writeString(temp.resolve("lines"), "d d\n");

        CommandRun refused = command("recalculate FILE --reread in");

        assertThat(refused.exitCode()).isEqualTo(5);
        assertThat(refused.err()).contains("all records of topic raw would be deleted", "--allow source.in");
        assertThat(recalculate("--reread in --allow source.in")).isEqualTo(Map.of("d", 2L));
    }

    @Test
    void shareGroupsAreOtherReadersOfAnOutput() throws Exception {
        run();
        ok("savepoint FILE " + temp.resolve("saved"));
        Files.writeString(temp.resolve("lines"), "a d\n", StandardOpenOption.APPEND);
        run();
        String embedded = place;
        String note = "share group workers also reads [sums], and gets all new results as jobs";
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            place = "--bootstrap " + splashdam.listen(0);
            ok("groups --reset-offsets --type share --group workers --topic sums --to-latest --execute");
            ok("groups --reset-offsets --type share --group of-input --topic raw --to-latest --execute");

            assertThat(ok("reset --application-id p-sum --empty-topic sums").out())
                    .contains(note)
                    .doesNotContain("of-input");
        }
        place = embedded;

        assertThat(ok("reset --application-id p-sum --empty-topic sums").out())
                .contains(note)
                .doesNotContain("of-input");
        assertThat(ok("rollback FILE " + temp.resolve("saved")).out())
                .contains("share group workers also reads the outputs");

        List<String> before = consumeSums("--from-beginning");
        ok("rollback FILE " + temp.resolve("saved") + " --execute");
        run();
        List<String> appended = new ArrayList<>(consumeSums("--from-beginning"));
        before.forEach(appended::remove);
        assertThat(consumeSums("--share", "workers")).isNotEmpty().containsExactlyInAnyOrderElementsOf(appended);

        recalculate("--all --resend workers");
        assertThat(consumeSums("--share", "workers"))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(consumeSums("--from-beginning"));
    }

    private List<String> consumeSums(String... options) {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            List<String> words =
                    new ArrayList<>(List.of("consume", "-t", "sums", "-e", "--bootstrap", splashdam.listen(0)));
            words.addAll(List.of(options));
            return CommandRun.of(words.toArray(String[]::new)).out().lines().toList();
        }
    }

    /** The sink cannot delete, because the keys of the records are not known to name its rows. */
    @ParameterizedTest
    @ValueSource(strings = {"FILE", "--application-id p-sum"})
    void aSavepointCorrectsTheTableAndCanBeRescaled(String target) throws Exception {
        edit("sink.out.columns=word,total", "topic.sums.cleanup.policy=compact");
        edit("sink.out.key.columns=word", "");
        run();
        ok("savepoint " + target + " " + temp.resolve("saved"));
        Files.writeString(temp.resolve("lines"), "a d\n", StandardOpenOption.APPEND);
        run();
        assertThat(ok("rollback " + target + " " + temp.resolve("saved") + " --execute -o json")
                        .out())
                .contains("correct output");
        assertThat(ok("rescale FILE --tasks 6 --application-id sum").err()).contains("add --execute");
        ok("rescale FILE --tasks 6 --application-id sum --execute");
        assertThat(run()).isEqualTo(Map.of("a", 4L, "d", 1L));
    }

    /** Each change of the file causes a message that recommends a recalculation. */
    @ParameterizedTest
    @Tag("soak")
    @CsvSource({"app.sum., app.total.", "app.split.application.id=p, ''", "words.partitions=3, words.partitions=5"})
    void theCommandThatAMessageRecommendsGivesTheResultsOfOneRun(String from, String to) throws Exception {
        run();
        edit(from, to);
        // A renamed application with the same code would just continue.
        edit("source.in.type=log", "source.in.type=log\ncode.version=2");
        assertThat(command("run FILE").err()).contains("`splashdam recalculate FILE`");

        assertThat(recalculate("")).isEqualTo(ONCE);
    }

    /** The table is ahead of the backup, and has a row whose records have expired. */
    @Test
    void aRestoredPipelineNeedsNoReset() throws Exception {
        run();
        assertThat(CommandRun.of("backup", "--data", temp + "/data", temp + "/backup")
                        .exitCode())
                .isZero();
        Files.writeString(temp.resolve("lines"), "a d\n", StandardOpenOption.APPEND);
        ok("run FILE");
        sql("INSERT INTO sums VALUES ('old', 7)");

        assertThat(CommandRun.of("restore", "--data", temp + "/restored", temp + "/backup")
                        .exitCode())
                .isZero();
        place = "--embedded " + temp.resolve("restored");
        Files.writeString(temp.resolve("lines"), "a\n", StandardOpenOption.APPEND);
        assertThat(command("run FILE").err()).contains("`splashdam accept FILE`");
        ok("accept FILE");
        ok("run FILE");

        assertThat(rows()).isEqualTo(Map.of("a", 5L, "b", 2L, "c", 1L, "d", 1L, "old", 7L));
    }

    @Test
    @Tag("soak")
    void anIdAloneClaimsOnlyTheTopicsOfItsApplication() throws Exception {
        run();

        assertThat(deleted("p")).containsExactly("p-store-definitions", "p-sum-seen-changelog");
        assertThat(deleted("p-sum")).containsExactly("p-sum-store-definitions", "p-sum-word-counts-changelog");
        assertThat(command("reset --application-id q").exitCode()).isEqualTo(3);

        ok("reset --application-id p-sum --execute");
        assertThat(run()).isEqualTo(ONCE);
    }

    /** The second directory stands for another machine, whose position is before the end of the new changelog. */
    @Test
    @Tag("soak")
    void storesFromBeforeTheResetAreNotUsed() throws Exception {
        String other = " --set state.dir=" + temp.resolve("other");
        run(other);
        ok("reset --application-id p-sum --to-latest --execute");
        Files.writeString(temp.resolve("lines"), "d e f g h i j k l m n o p\n", StandardOpenOption.APPEND);
        run();
        Files.writeString(temp.resolve("lines"), "a d\n", StandardOpenOption.APPEND);

        assertThat(run(other)).isEqualTo(Map.of("a", 1L, "d", 2L));
    }

    @Test
    void aRecalculationGivesRepartitionedStateTheTasksOfItsGrownInput() throws Exception {
        run();
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Broker.of(splashdam).client().growTopic("raw", 5);
        }
        assertThat(run()).as("results of a run without new input").isEmpty();

        assertThat(recalculate("--all")).isEqualTo(ONCE);
    }

    @Test
    void anInterruptedResetPreventsTheStartUntilItIsRepeated() throws Exception {
        run();
        String embedded = place;
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"), Map.of("delete.topic.enable", "false"))) {
            place = "--bootstrap " + splashdam.listen(0) + " --set state.dir=" + temp.resolve("none");
            assertThat(command("reset --application-id p-sum --empty-topic sums --execute")
                            .err())
                    .contains("cannot start until");
        }
        place = embedded;
        // A crash could have left only some of the topics.
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            List.of("sums", "p-sum-store-definitions").forEach(splashdam.client()::deleteTopic);
        }

        assertThat(command("run FILE").err()).contains("has not finished", "splashdam reset");
        ok("reset --application-id p-sum --execute");
        assertThat(run()).isEqualTo(ONCE);
    }

    @Test
    @Tag("soak")
    void aRunningApplicationOrConnectorIsRefused() throws Exception {
        run();
        sql("DELETE FROM sums");
        try (Splashdam splashdam =
                Splashdam.open(temp.resolve("data"), Map.of("group.initial.rebalance.delay.ms", "0"))) {
            assertThat(command("reset --application-id p-sum --execute").exitCode())
                    .isEqualTo(5);
            String bootstrap = splashdam.listen(0);
            place = "--bootstrap " + bootstrap + " --set state.dir=" + temp.resolve("none");
            for (LogClient log :
                    List.of(Embedded.on(splashdam).unwrap(LogClient.class), KafkaCluster.at(bootstrap, Map.of()))) {
                StreamsConfig config = StreamsConfig.of("p-sum")
                        .with("exchange", "local")
                        .with("state.dir", temp.resolve("own").toString());
                try (KafkaStreams app = new KafkaStreams(Sum.topology(), config, log)) {
                    app.start();
                    assertRefused("application p-sum is running");
                }
                try (ConnectRunner runner = new ConnectRunner("p", log)) {
                    runner.sink("out", List.of("sums"), FileSink.into(temp.resolve("out")), ConnectSettings.defaults());
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> runner.status("out").state() == ConnectorState.RUNNING);
                    CommandRun refused = command("recalculate FILE --all");
                    assertThat(refused.err()).contains("sink out is running");
                    assertThat(refused.exitCode()).isEqualTo(5);
                }
                log.close();
            }
            ok("reset --application-id p-sum --execute");
        }
    }

    /** A killed member leaves a session and an open transaction with offsets. */
    @Test
    @Tag("soak")
    void aClusterIsResetAfterItsInstanceWasKilled() throws Exception {
        try (Splashdam splashdam =
                Splashdam.open(temp.resolve("data"), Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String bootstrap = splashdam.listen(0);
            place = "--bootstrap " + bootstrap + " --set state.dir=" + temp.resolve("state");
            assertThat(run()).isEqualTo(ONCE);
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    bootstrap,
                    "transactional.id",
                    "p-sum-" + UUID.randomUUID() + "-1",
                    "group.id",
                    "p-sum",
                    "group.instance.id",
                    "killed",
                    "session.timeout.ms",
                    6000,
                    "enable.auto.commit",
                    false);
            var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            try (var member = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                member.subscribe(List.of("raw"));
                while (member.assignment().isEmpty()) {
                    member.poll(Duration.ofMillis(50));
                }
                producer.initTransactions();
                producer.beginTransaction();
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("words", 0), new OffsetAndMetadata(99)), member.groupMetadata());
            }

            assertThat(ok("reset --application-id p-sum --execute").out()).contains("p-sum-word-counts-changelog");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
            producer.close(Duration.ZERO);
            assertThat(run()).isEqualTo(ONCE);
        }
    }

    @Test
    void topicsAndTransactionsThatOnlyResembleThoseOfAnApplicationAreLeftAlone() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            place = "--bootstrap " + bootstrap + " --set state.dir=" + temp.resolve("none");
            splashdam.client().createTopic("p-db-changelog", 1, Map.of());
            Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "transactional.id", "p-2-0");
            try (var admin = Admin.create(config);
                    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                var offsets = Map.of(new TopicPartition("p-db-changelog", 0), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets("p-2", offsets).all().get();
                producer.initTransactions();

                assertThat(run()).isEqualTo(ONCE);
                assertThat(recalculate("--all")).isEqualTo(ONCE);

                producer.beginTransaction();
                producer.send(new ProducerRecord<>("p-db-changelog", "key", "value"));
                producer.commitTransaction();
                assertThat(admin.listConsumerGroupOffsets("p-2")
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .containsOnlyKeys(offsets.keySet());
            }
        }
    }

    private void assertRefused(String message) {
        String reset = "reset --application-id p-sum";
        // The first command loads Kafka's clients, which is slow on a busy machine.
        await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> ok(reset).out().contains(message));
        CommandRun refused = command(reset + " --execute --timeout-ms 400");
        assertThat(refused.err()).contains(message);
        assertThat(refused.exitCode()).isEqualTo(5);
    }

    private List<String> deleted(String id) throws IOException {
        List<String> topics = new ArrayList<>();
        for (JsonNode step :
                Json.read(ok("reset -o json --application-id " + id).out()).path("steps")) {
            if (step.path("action").asString().equals("delete topic")) {
                topics.add(step.path("name").asString());
            }
        }
        return topics;
    }

    /** Empties the table, runs the pipeline, and returns what it has written. */
    private Map<String, Long> run(String... options) throws SQLException {
        sql("DELETE FROM sums");
        ok("run FILE" + String.join("", options));
        return rows();
    }

    /** Does the same with a recalculation. */
    private Map<String, Long> recalculate(String options) throws SQLException {
        sql("DELETE FROM sums");
        ok(("recalculate FILE " + options).trim());
        return rows();
    }

    private void edit(String from, String to) throws IOException {
        Path file = temp.resolve("p.properties");
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private Map<String, Long> rows() throws SQLException {
        Map<String, Long> rows = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(url());
                ResultSet found = connection.createStatement().executeQuery("SELECT word, total FROM sums")) {
            while (found.next()) {
                rows.put(found.getString(1), found.getLong(2));
            }
        }
        return rows;
    }

    private CommandRun ok(String line) {
        CommandRun run = command(line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    private CommandRun command(String line) {
        return CommandRun.of(
                (line.replace("FILE", temp.resolve("p.properties").toString()) + " " + place).split(" ", -1));
    }

    private void sql(String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url())) {
            connection.createStatement().execute(statement);
        }
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("sums.db");
    }
}

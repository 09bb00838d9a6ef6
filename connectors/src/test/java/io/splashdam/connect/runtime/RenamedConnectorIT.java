package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives connectors the new name that their errors recommend, and compares the results. */
class RenamedConnectorIT {
    private static final String URL = "jdbc:h2:mem:renamed";
    private static final Database DATABASE = Database.at(URL, "", "");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ConnectSettings SETTINGS = ConnectSettings.parse(
            Map.of("commit.interval.ms", "10", "poll.interval.ms", "10", "errors.retry.timeout.ms", "0"));

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private Connection connection;

    @TempDir
    Path temp;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection(URL);
        sql("CREATE TABLE items (\"n\" INT)");
        splashdam.client().createTopic("origin", 1, Map.of());
        write(1, 2);
    }

    @AfterEach
    void close() throws SQLException {
        splashdam.close();
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "directory", "jdbc", "topic"})
    void aSourceWithUnreadablePositionsRepeatsItsInput(String type) throws Exception {
        Path file = Files.write(temp.resolve("items"), json(1, 2));
        sql("INSERT INTO items VALUES (1), (2)");
        SourceConnector source = switch (type) {
            case "file" -> LogFiles.of(file);
            case "directory" ->
                DataFiles.feed(temp)
                        .movingTo(temp.resolve("done"))
                        .as(new TextLines(false))
                        .withSettleMs(0);
            case "jdbc" -> JdbcSource.of(DATABASE, "items", "n").withDelay(Duration.ZERO);
            default -> new TopicSource(() -> Embedded.on(splashdam), "origin");
        };
        assertThat(copy("old", source, "in", 2)).isNull();
        if (!Files.exists(file)) {
            Files.move(temp.resolve("done/items"), file);
        }
        var records = new PipelineRecords(log, "app");
        Map<String, String> positions = new HashMap<>(committedOffsets(records, "in"));
        positions.put("items", "unreadable");
        // The ids of both topics stay.
        positions.replaceAll((partition, offset) -> partition.equals("origin") ? offset : "unreadable");
        SourceOffsets.accept(records, "old", positions);
        String error = copy("old", source, "in", 1);

        assertThat(copy("new", source, "in", 2)).isNull();

        assertThat(TopicRecords.values(log, "in", 4)).isEqualTo(json(1, 2, 1, 2));
        assertThat(error).contains("choose a new", "can repeat records");
    }

    private Map<String, String> committedOffsets(PipelineRecords records, String topic) {
        return SourceOffsets.committed(log, records.read(), Map.of("old", topic))
                .get("old")
                .offsets();
    }

    @Test
    void aTableWhoseColumnHasLostItsTimeZoneIsReadAgain() throws Exception {
        sql("ALTER TABLE items ADD changed TIMESTAMP WITH TIME ZONE DEFAULT '2020-01-01 00:00:00+00'");
        sql("INSERT INTO items VALUES (1, DEFAULT), (2, DEFAULT)");
        JdbcSource source = JdbcSource.of(DATABASE, "items", "n").withTimestamp("changed", Duration.ZERO);
        assertThat(copy("old", source, "in", 2)).isNull();
        sql("ALTER TABLE items ALTER COLUMN changed SET DATA TYPE TIMESTAMP");
        sql("INSERT INTO items VALUES (3, '2020-02-01 00:00:00')");
        assertThat(copy("old", source, "in", 1)).contains("has a time zone", "new connector name", "repeat records");

        assertThat(copy("new", source, "in", 3)).isNull();

        assertThat(TopicRecords.values(log, "in", 5))
                .map(row -> row.replaceFirst(",.*", "}"))
                .isEqualTo(json(1, 2, 1, 2, 3));
    }

    @Test
    void aTopicThatHasLostRecordsIsCopiedIntoANewTopic() {
        var source = new TopicSource(() -> Embedded.on(splashdam), "origin");
        copy("old", source, "first", 2);

        // The source has copied further records, which the origin no longer has.
        var records = new PipelineRecords(log, "app");
        Map<String, String> positions = new HashMap<>(committedOffsets(records, "first"));
        positions.put("origin-0", "99");
        SourceOffsets.accept(records, "old", positions);
        write(3);
        assertThat(copy("old", source, "first", 1)).contains("a new connector name into a new topic");

        assertThat(copy("new", source, "second", 3)).isNull();

        assertThat(TopicRecords.values(log, "second", 3)).isEqualTo(json(1, 2, 3));
        assertThat(TopicRecords.values(log, "first", 2)).isEqualTo(json(1, 2));
    }

    @Test
    void aSinkThatWasTakenOverWritesAllRecordsAgain() throws Exception {
        JdbcSink sink = JdbcSink.into(DATABASE, "items");
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            runner.sink("old", List.of("origin"), sink, SETTINGS);
            assertThat(awaitRecords(runner, "old", 2)).isNull();
            var partitions = List.of(new TopicPartition("origin", 0));
            sink.open(new SinkConnector.Context("app-old", partitions, Map.of(), Map.of()))
                    .close();
            write(3);
            assertThat(awaitRecords(runner, "old", 3)).contains("another name, with which it writes all records again");

            runner.sink("new", List.of("origin"), sink, SETTINGS);

            assertThat(awaitRecords(runner, "new", 3)).isNull();
        }
        assertThat(Tables.rows(connection, "SELECT * FROM items ORDER BY 1")).containsExactly("1", "1", "2", "2", "3");
    }

    private String copy(String name, SourceConnector source, String topic, int records) {
        splashdam.client().createTopicIfAbsent(topic, 1, Map.of());
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            runner.source(name, topic, source, SETTINGS);
            return awaitRecords(runner, name, records);
        }
    }

    /** Returns the error of the connector, or null. */
    private static String awaitRecords(ConnectRunner runner, String name, int records) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> runner.status(name),
                        status -> status.state() == ConnectorState.FAILED || status.records() >= records)
                .error();
    }

    private void write(int... numbers) {
        try (var writer = TopicWriter.of(splashdam, "origin", Serdes.String(), Serdes.String())) {
            json(numbers).forEach(value -> writer.write("key", value, System.currentTimeMillis()));
        }
    }

    private static List<String> json(int... numbers) {
        return IntStream.of(numbers).mapToObj(n -> "{\"n\":" + n + "}").toList();
    }

    private void sql(String statement) throws SQLException {
        connection.createStatement().execute(statement);
    }
}

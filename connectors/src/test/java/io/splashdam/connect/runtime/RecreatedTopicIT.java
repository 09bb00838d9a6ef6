package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a sink skips no record of a topic that was created again and is longer than the old one. */
class RecreatedTopicIT {
    private static final ConnectSettings SETTINGS =
            ConnectSettings.parse(Map.of("commit.interval.ms", "10", "poll.interval.ms", "10"));

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient embedded = Embedded.on(splashdam).unwrap(LogClient.class);

    @BeforeEach
    void createTopic() {
        create("a", "b");
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    @Test
    void aFileSinkRequiresAnotherDirectory(@TempDir Path temp) {
        FileSink sink = FileSink.into(temp.resolve("old"));
        run(embedded, sink);
        createAgain();

        assertThat(run(embedded, sink).error()).contains("app-out", "topic in ", "another directory");
        assertThat(run(embedded, FileSink.into(temp.resolve("new"))).records()).isEqualTo(3);
    }

    @Test
    void aFileSinkStartsOverIfOnlyHiddenFilesAreLeft(@TempDir Path temp) {
        run(embedded, FileSink.into(temp));
        createAgain();
        assertThat(temp.toFile().listFiles(file -> !file.isHidden()))
                .isNotEmpty()
                .allMatch(File::delete);

        assertThat(run(embedded, FileSink.into(temp)).records()).isEqualTo(3);
    }

    @Test
    void aJdbcSinkWritesTheNewTopicOnce() throws SQLException {
        String url = "jdbc:h2:mem:recreated";
        JdbcSink sink = JdbcSink.into(Database.at(url, "", ""), "items", List.of("item"));
        LogClient overTcp = KafkaCluster.at(splashdam.listen(0), Map.of("fetch.max.wait.ms", 10));
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE items (item VARCHAR(1))");
            run(embedded, sink);
            createAgain();

            String error = String.valueOf(run(overTcp, sink).error());
            assertThat(error).contains("table items has rows of an earlier topic in", "empty the table");
            statement.execute(error.substring(error.indexOf("DELETE FROM")));
            run(overTcp, sink);
            // The same topic must have the same id on both kinds of log.
            append("f");
            run(embedded, sink);

            ResultSet items =
                    statement.executeQuery("SELECT LISTAGG(item, '') WITHIN GROUP (ORDER BY item) FROM items");
            items.next();
            assertThat(items.getString(1)).isEqualTo("abcdef");
        } finally {
            overTcp.close();
        }
    }

    @Test
    void aJdbcSinkFillsAnEmptiedTableAndUpserts() throws SQLException {
        String url = "jdbc:h2:mem:emptied";
        JdbcSink sink = JdbcSink.into(Database.at(url, "", ""), "items", List.of("item"));
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE items (item VARCHAR(1) PRIMARY KEY)");
            run(embedded, sink);
            createAgain();
            statement.execute("TRUNCATE TABLE items");
            assertThat(run(embedded, sink).records()).isEqualTo(3);

            createAgain();
            assertThat(run(embedded, sink.upserting("item")).records()).isEqualTo(3);
        }
    }

    /** A backup has the same topic id and older offsets. The topic then grows beyond the position of the target. */
    @Test
    void aFileSinkNoticesALogThatWasRestoredFromABackup(@TempDir Path temp) {
        FileSink sink = FileSink.into(temp);
        run(embedded, sink);
        GroupOffsets offsets = Broker.of(splashdam).client().groupOffsets();
        var backup = offsets.committedWithMetadata("app-out").join();
        append("c");
        run(embedded, sink);
        offsets.commitWithMetadata("app-out", backup).join();
        append("d");

        assertThat(run(embedded, sink).records()).isEqualTo(2);
        assertThat(temp.resolve(".corrected-app-out/1/in-0-%020d-%020d.txt.old".formatted(2, 2)))
                .hasContent("{\"item\":\"c\"}");
    }

    @Test
    void theIdsOfRecordsDoNotRepeat() {
        Set<String> ids = ConcurrentHashMap.newKeySet();
        SinkConnector sink = context -> new Discarding(() -> {}, ids);
        run(embedded, sink);
        createAgain();
        run(embedded, sink);

        assertThat(ids).hasSize(5);
    }

    @Test
    void aSourceFillsANewTopicFromItsBeginning(@TempDir Path temp) throws IOException {
        Path file = Files.writeString(temp.resolve("lines"), "1\n2\n");
        try (ConnectRunner runner = new ConnectRunner("app", embedded)) {
            runner.source("lines", "in", LogFiles.of(file), SETTINGS);
            await().until(() -> runner.status("lines").records() == 2);
            createAgain();
            Files.writeString(file, "3\n", StandardOpenOption.APPEND);
            await().until(() -> runner.status("lines").records() == 2 + 3);
        }
        Files.writeString(file, "4\n", StandardOpenOption.APPEND);
        try (ConnectRunner runner = new ConnectRunner("app", embedded)) {
            runner.source("lines", "in", LogFiles.of(file), SETTINGS.with(Map.of("once", "true")));
            await().until(runner::isExhausted);
        }

        assertThat(run(embedded, FileSink.into(temp.resolve("out"))).records()).isEqualTo(3 + 4);
    }

    /** The topic is replaced during a write, so the offset of the old topic is committed to the new one. */
    @Test
    void aSinkWithoutOffsetsOfItsOwnIgnoresThoseOfTheOldTopic() {
        try (ConnectRunner runner = new ConnectRunner("app", embedded)) {
            runner.sink("out", List.of("in"), context -> new Discarding(this::createAgain), SETTINGS);
            await().until(() -> runner.status("out").state() == ConnectorState.FAILED);
        }

        assertThat(run(embedded, context -> new Discarding(() -> {})).records()).isEqualTo(3);
    }

    private record Discarding(Runnable onWrite, Set<String> ids) implements Sink {
        Discarding(Runnable onWrite) {
            this(onWrite, new HashSet<>());
        }

        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) {
            records.forEach(record -> ids.add(record.id()));
            onWrite.run();
        }

        @Override
        public void close() {}
    }

    /** Runs a sink until it has committed the end of the topic or has failed. */
    private ConnectorStatus run(LogClient log, SinkConnector sink) {
        TopicPartition partition = new TopicPartition("in", 0);
        Long end = embedded.endOffset(partition);
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            runner.sink("out", List.of("in"), sink, SETTINGS);
            await().pollInterval(Duration.ofMillis(10))
                    .until(() -> runner.status("out").state() == ConnectorState.FAILED
                            || (runner.status("out").records() > 0
                                    && end.equals(
                                            embedded.committedOffsets("app-out").get(partition))));
            return runner.status("out");
        }
    }

    private void createAgain() {
        splashdam.client().deleteTopic("in");
        create("c", "d", "e");
    }

    private void create(String... items) {
        splashdam.client().createTopic("in", 1, Map.of());
        List.of(items).forEach(this::append);
    }

    private void append(String item) {
        byte[] value = ("{\"item\":\"" + item + "\"}").getBytes(StandardCharsets.UTF_8);
        BatchBuilder builder = new BatchBuilder(1024);
        builder.begin(ByteBuffer.allocate(1024));
        builder.append(1L, null, value);
        Broker.of(splashdam).client().append("in", 0, builder.build());
    }
}

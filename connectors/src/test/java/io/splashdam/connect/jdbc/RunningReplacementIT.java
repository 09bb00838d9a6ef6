package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.PendingReplacement;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Replaces and loses tables of sinks that run in their tasks. */
class RunningReplacementIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final ConnectSettings SETTINGS =
            ConnectSettings.parse(Map.of("commit.interval.ms", "10", "poll.interval.ms", "10"));

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);

    @TempDir
    Path temp;

    private record Released(Replacement.Request request, AtomicBoolean done) implements PendingReplacement {
        Released(String name) {
            this(new Replacement.Request("app-" + name, List.of(), List.of("rows"), Map.of()), new AtomicBoolean());
        }

        @Override
        public Map<TopicPartition, Long> firstOffsets(List<TopicPartition> partitions, Map<String, String> topicIds) {
            return Map.of();
        }

        @Override
        public boolean isReleased() {
            return true;
        }

        @Override
        public boolean isDone() {
            return done.get();
        }

        @Override
        public void finish() {
            done.set(true);
        }
    }

    @AfterEach
    void stop() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "sqlite", "h2"})
    void aReaderSeesTheOldRowsOrTheNewOnes(String product) throws Exception {
        replaceTwoTables(product, 12_000);
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "sqlite"})
    void aMillionRowsAreReplaced(String product) throws Exception {
        replaceTwoTables(product, 1_000_000);
    }

    /** One sink has created its table, and the other one has a declared table of the same database. */
    private void replaceTwoTables(String product, int count) throws Exception {
        Database database = Database.at(
                switch (product) {
                    case "postgresql" -> Postgres.shared().url() + "?user=splashdam&currentSchema=replaced" + count;
                    case "sqlite" -> "jdbc:sqlite:" + temp.resolve("out.db");
                    default -> "jdbc:h2:" + temp.resolve("out");
                });
        Map<String, JdbcSink> sinks = Map.of(
                "created", JdbcSink.into(database, "created").upserting("id").creatingTable(),
                "declared", JdbcSink.into(database, "declared").owningTable());
        try (Connection reader = DriverManager.getConnection(database.url())) {
            if (product.equals("postgresql")) {
                Tables.execute(reader, "CREATE SCHEMA replaced" + count);
            }
            Tables.execute(reader, "CREATE TABLE declared (id INT PRIMARY KEY, n INT)");
            write(0, 3);
            for (String name : sinks.keySet()) {
                run(name, sinks.get(name));
                Tables.execute(
                        reader,
                        "CREATE VIEW count_" + name + " AS SELECT COUNT(n) AS total FROM " + name,
                        "CREATE INDEX by_n_" + name + " ON " + name + " (n)");
            }
            splashdam.client().deleteTopic("rows");
            write(10, 10 + count);

            assertThat(countsDuringReplacement(sinks, reader, count))
                    .containsExactlyInAnyOrder("3", "" + count, "" + (count + 1));
        }
    }

    private Set<String> countsDuringReplacement(Map<String, JdbcSink> sinks, Connection reader, int count)
            throws SQLException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.splashdam");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        Set<String> seen = new HashSet<>(counts(reader));
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            sinks.forEach((name, sink) -> {
                runner.hold().replace(name, new Released(name));
                runner.sink(name, List.of("rows"), sink, SETTINGS);
            });
            awaitCount(runner, reader, count, seen);
            write(0, 1);
            awaitCount(runner, reader, count + 1, seen);
        } finally {
            logger.detachAppender(logged);
        }
        assertThat(logged.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
        return seen;
    }

    private static void awaitCount(ConnectRunner runner, Connection reader, int count, Set<String> seen) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            assertThat(runner.status("created").error()).isNull();
            assertThat(runner.status("declared").error()).isNull();
            List<String> counts = counts(reader);
            seen.addAll(counts);
            return counts.stream().allMatch(("" + count)::equals);
        });
    }

    private static List<String> counts(Connection reader) throws SQLException {
        return Tables.rows(reader, "SELECT total FROM count_created UNION ALL SELECT total FROM count_declared");
    }

    @Test
    void recordsThatOnlyADeletedFileHadAreMissed() throws Exception {
        Path file = temp.resolve("out.db");
        JdbcSink sink =
                JdbcSink.into(Database.at("jdbc:sqlite:" + file), "totals").creatingTable();
        assertThat(ReplacedTable.of(sink).check().kind()).isEqualTo(Replacement.Kind.OWN);
        assertThat(file).doesNotExist();
        write(0, 10);
        expireBefore(2);
        assertThat(run("out", sink).missed()).isZero();
        expireBefore(7);
        Files.delete(file);

        ConnectorStatus status = run("out", sink);

        assertThat(status.records()).isEqualTo(3);
        assertThat(status.missed()).isEqualTo(5);
    }

    private void expireBefore(long offset) {
        log.deleteBefore(Map.of(new TopicPartition("rows", 0), offset));
        await().until(() -> log.beginningOffset(new TopicPartition("rows", 0)) == offset);
    }

    private ConnectorStatus run(String name, JdbcSink sink) {
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            runner.sink(name, List.of("rows"), sink, SETTINGS);
            return await().atMost(TIMEOUT).until(() -> runner.status(name), status -> status.records() > 0);
        }
    }

    private void write(int from, int to) {
        splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
        try (var writer = TopicWriter.of(splashdam, "rows", Serdes.String(), Serdes.String())) {
            for (int id = from; id < to; id++) {
                var _ = writer.write("key", "{\"id\":" + id + ",\"n\":" + id + "}");
            }
        }
    }
}

package io.splashdam.connect.internal.jdbc.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.jdbc.Delivery;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.PausedPart;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large batches, which can use {@code COPY}, have the results of small ones. */
class PostgresCopyIT {
    private static final int ROWS = 2 * PostgresCopy.MIN_ROWS;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The default records the statement that has inserted a row. */
    private static final String TABLE = "CREATE TABLE items (id INT PRIMARY KEY, name TEXT CHECK (name <> 'bad'),"
            + " origin TEXT DEFAULT split_part(current_query(), ' ', 1))";

    /** The contents of JSON strings. */
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "a\\tb",
            "a\\nb\\r\\n",
            "\\\\",
            "\\\\N",
            "\\\\.",
            "\\n\\\\.\\n",
            "\\\\t",
            "\\\"a,b\\\"",
            "\\u0001\\b",
            "Tromsø 😀");

    private Connection connection;
    private JdbcSink sink;

    /** The keys and values of the records in turns. */
    private final List<String> records = new ArrayList<>();

    @BeforeEach
    void connect() throws Exception {
        connection = Postgres.shared().connect();
        sink = JdbcSink.into(Postgres.shared().database(), "items").upserting("id");
        Tables.execute(connection, "DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private void add(int id, String nameInJson) {
        records.addAll(List.of("" + id, "{\"id\":" + id + ",\"name\":" + nameInJson + "}"));
    }

    private void addNewRows(int firstId) {
        for (int id = firstId; id < firstId + ROWS; id++) {
            add(id, id % 13 == 0 ? "null" : '"' + TEXTS.get(id % TEXTS.size()) + '"');
        }
    }

    /** Returns the reasons for the rejected records. */
    private Map<Long, String> deliver(int batchSize) throws Exception {
        List<SinkRecord> all = Delivery.keyed(records.toArray(String[]::new));
        Map<Long, String> rejected = new TreeMap<>();
        try (Sink open = Delivery.open(sink)) {
            for (int from = 0; from < all.size(); from += batchSize) {
                rejected.putAll(Delivery.deliver(open, all.subList(from, Math.min(all.size(), from + batchSize))));
            }
        }
        return rejected;
    }

    private void assertSameAsSmallBatches(String... definitions) throws Exception {
        List<List<Object>> results = new ArrayList<>();
        for (int batchSize : List.of(PostgresCopy.MIN_ROWS - 1, ROWS)) {
            Tables.execute(connection, "DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
            Tables.execute(connection, definitions);
            // The message of a violation shows the row with its origin.
            results.add(List.of(
                    deliver(batchSize).keySet(),
                    Tables.rows(connection, "SELECT id, quote_nullable(name) FROM items ORDER BY id")));
        }
        assertThat(results.get(1)).isEqualTo(results.get(0));
    }

    private List<String> origins() throws SQLException {
        return Tables.rows(connection, "SELECT DISTINCT origin FROM items ORDER BY 1");
    }

    @Test
    void newRowsAreCopiedWithAllTheirCharacters() throws Exception {
        addNewRows(0);

        assertSameAsSmallBatches(TABLE);

        assertThat(origins()).containsExactly("COPY");
    }

    @Test
    void repeatedKeysDeletionsAndBadRowsKeepTheirOrder() throws Exception {
        Random random = new Random(1);
        for (int part = 0; part < 6; part++) {
            addNewRows(part * ROWS);
            for (int i = 0; i < part; i++) {
                int id = random.nextInt((part + 2) * ROWS);
                add(id, i % 2 == 0 ? "\"bad\"" : "\"earlier\"");
                add(id, "\"later\"");
                records.addAll(Arrays.asList("" + random.nextInt((part + 2) * ROWS), null));
            }
        }

        assertSameAsSmallBatches(TABLE);

        assertThat(origins()).containsExactly("COPY", "INSERT");
    }

    @Test
    void aBadRowIsRejectedAloneWithTheMessageOfItsStatement() throws Exception {
        Tables.execute(connection, TABLE);
        addNewRows(0);
        add(-1, "\"bad\"");
        addNewRows(ROWS);

        Map<Long, String> rejected = deliver(3 * ROWS);

        assertThat(rejected).containsOnlyKeys((long) ROWS);
        assertThat(rejected.get((long) ROWS)).contains("check constraint", "INSERT INTO");
        assertThat(Tables.rows(connection, "SELECT count(*) FROM items")).containsExactly("" + 2 * ROWS);
    }

    @Test
    void aServicePausesAtABadRowAndCopiesAgainAfterItIsSkipped() throws Exception {
        Tables.execute(connection, TABLE);
        addNewRows(0);
        add(-1, "\"bad\"");
        for (int part = 1; part < 20; part++) {
            addNewRows(part * ROWS);
        }
        var definition = Pipeline.builder("shop")
                .topic("items", 1)
                .sink("table", "items", sink)
                .set("sink.table.commit.max.bytes", 100_000)
                .set("console", "off");

        try (var splashdam = Splashdam.inMemory();
                var pipeline = definition.build(Embedded.on(splashdam))) {
            writeTopic(splashdam);
            pipeline.serve();
            PausedPart part = await().atMost(LIMIT)
                    .until(pipeline::paused, parts -> !parts.isEmpty())
                    .get(0);
            assertThat(part.record()).endsWith("offset " + ROWS);
            assertThat(part.cause()).contains("check constraint");

            assertThat(pipeline.skip(part)).isTrue();

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(Tables.rows(connection, "SELECT count(*), min(id) FROM items"))
                            .containsExactly(20 * ROWS + " 0"));
            List<String> letters = new ArrayList<>();
            TopicReader.forEach(
                    splashdam, "shop-dead-letters", Serdes.String(), Serdes.String(), (key, value) -> letters.add(key));
            assertThat(letters).containsExactly("-1");
            assertThat(Tables.rows(connection, "SELECT DISTINCT origin FROM items WHERE id > " + ROWS))
                    .contains("COPY");
        }
    }

    private void writeTopic(Splashdam splashdam) {
        Broker.of(splashdam).client().createTopicIfAbsent("items", 1, Map.of());
        try (var writer = TopicWriter.of(splashdam, "items", Serdes.String(), Serdes.String())) {
            for (int i = 0; i < records.size(); i += 2) {
                var _ = writer.write(records.get(i), records.get(i + 1));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE items (id INT PRIMARY KEY, name INTERVAL HOUR)",
                "CREATE TABLE items (id INT PRIMARY KEY, name INT REFERENCES items)",
                "CREATE TABLE items (id INT, name INT);"
                        + " CREATE RULE r AS ON INSERT TO items WHERE NEW.id = 7 DO INSTEAD NOTHING"
            })
    void aTableThatCopyWouldFillDifferentlyGetsSingleStatements(String definition) throws Exception {
        sink = JdbcSink.into(Postgres.shared().database(), "items");
        for (int id = 0; id < ROWS; id++) {
            add(id, id == 3 ? "\"5\"" : "null");
        }

        assertSameAsSmallBatches(definition);
    }

    @Test
    void aKeyWithoutAnIndexStillFails() throws Exception {
        Tables.execute(connection, "CREATE TABLE items (id INT, name TEXT)");
        addNewRows(0);

        assertThatThrownBy(() -> deliver(ROWS)).hasMessageContaining("no unique or exclusion constraint");
    }
}

package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** If the records of a row have different keys, and are in several partitions, the row gets the newest one. */
class NewestRowsIT extends SavedStateFixture {
    private int nextId;

    @BeforeEach
    void createTopic() {
        broker.client().createTopic("prices", 2, Map.of());
    }

    @Test
    void anOlderPriceBehindManyRecordsLoses() throws Exception {
        price("prices", 0, "tea", 400, 2_000);
        try (var writer = TopicWriter.of(broker, "prices", TEXT, TEXT)) {
            for (int item = 0; item < 150_000; item++) {
                writer.write(keyIn(1), "{\"item\":\"item" + item + "\",\"price\":1}", 500);
            }
        }
        price("prices", 1, "tea", 300, 1_000);

        runBounded(table());

        assertThat(rows("price from prices where item = 'tea'")).containsExactly("400");
        assertThat(rows("count(*) from prices")).containsExactly("150001");
    }

    @Test
    void anOlderPriceOrDeletionOfALaterRunLoses() throws Exception {
        price("prices", 0, "tea", 400, 2_000);
        price("prices", 0, "rum", 900, 9_000);
        runBounded(table());

        price("prices", 1, "tea", 300, 1_000);
        runBounded(table());
        assertThat(rows("item, price from prices")).containsExactly("rum|900", "tea|400");

        write("prices", "rum", null, 8_000);
        write("prices", "tea", null, 3_000);
        runBounded(table());
        price("prices", 1, "tea", 350, 2_500);
        runBounded(table());
        assertThat(rows("item, price from prices")).containsExactly("rum|900");
    }

    @Test
    void anOlderRecordOfAKeyLosesAfterItsTopicHasGrown() throws Exception {
        String item = keyIn(1);
        broker.client().createTopic("grown", 1, Map.of());
        try (var writer = TopicWriter.of(broker, "grown", TEXT, TEXT)) {
            for (int i = 0; i < 30_000; i++) {
                writer.write("filler", "{\"item\":\"filler\",\"price\":1,\"note\":\"" + "x".repeat(200) + "\"}", 500);
            }
        }
        write("grown", item, "{'item':'" + item + "','price':300}", 1_000);
        Embedded.on(broker).unwrap(LogClient.class).growTopic("grown", 2);
        write("grown", item, "{'item':'" + item + "','price':400}", 2_000);

        runBounded(Pipeline.builder("p").sink("grown", sink()));

        assertThat(rows("price from prices where item = '" + item + "'")).containsExactly("400");
    }

    @Test
    void theRecordsOfOneKeyKeepTheirOrder() throws Exception {
        write("prices", "e1", "{'item':'tea','price':400}", 2_000);
        runBounded(table());
        write("prices", "e1", "{'item':'tea','price':410}", 1_000);
        price("prices", 0, "tea", 300, 1_500);

        runBounded(table());

        assertThat(rows("price from prices")).containsExactly("410");
    }

    @Test
    void anOlderRecordStillWritesTheColumnsThatNoNewerOneHas() throws Exception {
        write("prices", keyIn(0), "{'item':'tea','price':400,'note':'new'}", 2_000);
        runBounded(table());
        write("prices", keyIn(1), "{'item':'tea','price':300,'stock':7,'origin':'\\'Assam\\''}", 1_000);

        runBounded(table());

        assertThat(rows("price, note, stock, origin from prices")).containsExactly("400|new|7|\"Assam\"");
    }

    @Test
    void aRejectedRecordDoesNotWin() throws Exception {
        try (var connection = DriverManager.getConnection(url());
                var statement = connection.createStatement()) {
            statement.executeUpdate("create table prices (item text primary key, price integer check (price > 0))");
        }
        price("prices", 0, "tea", 400, 2_000);
        price("prices", 0, "tea", -1, 3_000);
        price("prices", 0, "tea", 500, 2_500);
        price("prices", 0, "tea", 300, 1_000);

        runBounded(Pipeline.builder("p")
                .sink("prices", JdbcSink.into(Database.at(url()), "prices"))
                .set("sink.prices-sink.errors.tolerance", "all"));

        assertThat(rows("price from prices")).containsExactly("500");
    }

    @Test
    void theLinesOfFilesDecideBetweenEqualTimes() throws Exception {
        Path folder = Files.createDirectory(temp.resolve("prices"));
        for (int file = 0; file < 4; file++) {
            List<String> lines = new ArrayList<>(List.of("id,item,price"));
            IntStream.range(50 * file, 50 * file + 50)
                    .forEach(line -> lines.add("e" + line + ",item" + line % 10 + "," + line));
            Files.write(folder.resolve(file + ".csv"), lines);
        }

        runBounded(table().source("prices", DataFiles.feed(folder).as(CsvLines.of("id"))));

        assertThat(rows("price from prices"))
                .containsExactlyElementsOf(
                        IntStream.range(190, 200).mapToObj(Integer::toString).toList());
    }

    @Test
    void equalTimesFailTheRunUnlessANewerRecordFollows() throws Exception {
        price("prices", 0, "tea", 300, 1_000);
        price("prices", 1, "tea", 310, 1_000);
        price("prices", 1, "tea", 400, 2_000);
        price("prices", 0, "tea", 400, 2_000);
        runBounded(table());

        price("prices", 0, "tea", 500, 3_000);
        price("prices", 1, "tea", 510, 3_000);

        assertThatThrownBy(() -> runBounded(table()))
                .hasMessageContainingAll("row item=tea", "table prices", "the same time", "recalculate()");
    }

    @Test
    void aSinkOfTheUserGetsNoOlderRecordAfterAFailure() throws Exception {
        var target = new FailingOnce();
        PipelineBuilder definition = Pipeline.builder("p").sink("prices", target);
        price("prices", 0, "tea", 400, 2_000);
        runBounded(definition);
        target.isFailing = true;
        price("prices", 1, "tea", 300, 1_000);
        price("prices", 1, "rum", 900, 1_000);

        runBounded(definition);

        assertThat(target.isFailing).isFalse();
        assertThat(target.rows.values())
                .containsExactlyInAnyOrder("{\"item\":\"tea\",\"price\":400}", "{\"item\":\"rum\",\"price\":900}");
    }

    /** The newest saved record is the first one for one row, and the last one for the other. */
    @Test
    void aRollbackRestoresTheNewestSavedRecordOfEachRow() throws Exception {
        broker.client().createTopic("events", 2, Map.of());
        for (int round = 0; round < 2; round++) {
            long timeMs = 10_000L * round;
            price("events", 0, "tea", 400 + round, timeMs + 2_000);
            price("events", 1, "tea", 300, timeMs + 1_000);
            price("events", 0, "rum", 800, timeMs + 1_000);
            price("events", 1, "rum", 900 + round, timeMs + 2_000);
            runBounded(copying(""));
            Path saved = temp.resolve("saved" + round);
            call(copying(""), pipeline -> pipeline.savepoint(saved));
            for (String item : List.of("tea", "rum", "gin")) {
                price("events", 1, item, 7, 99_000);
            }
            runBounded(copying(""));

            call(copying(""), pipeline -> pipeline.rollback(saved));
            runBounded(copying(":7}"));
            assertThat(rows("item, price from prices")).containsExactly("rum|90" + round, "tea|40" + round);
        }
    }

    @Test
    void aRunningSinkForgetsTheResultsThatARollbackUndoes() throws Exception {
        broker.client().createTopic("events", 2, Map.of());
        try (var connectors = new ConnectRunner("p", Embedded.on(broker))) {
            connectors.sink("prices-sink", List.of("prices"), sink(), ConnectSettings.defaults());
            price("events", 0, "tea", 300, 1_000);
            runBounded(copying("").withoutConnectors());
            awaitPrice("300");
            call(copying(""), pipeline -> pipeline.savepoint(temp.resolve("saved")));
            price("events", 1, "tea", 7, 99_000);
            runBounded(copying("").withoutConnectors());
            awaitPrice("7");

            call(copying(""), pipeline -> pipeline.rollback(temp.resolve("saved")));
            awaitPrice("300");
            price("events", 0, "tea", 400, 2_000);
            runBounded(copying(":7}").withoutConnectors());

            awaitPrice("400");
        }
    }

    private void awaitPrice(String price) {
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> rows("price from prices").equals(List.of(price)));
    }

    /** Copies the events to the table, except those that contain a text. */
    private PipelineBuilder copying(String unwanted) {
        return pipeline(builder -> builder.<String, String>stream("events")
                        .filter((id, json) -> unwanted.isEmpty() || !json.contains(unwanted))
                        .to("prices"))
                .sink("prices", sink());
    }

    private static final class FailingOnce implements KeyedSinkConnector {
        final Map<String, String> rows = new ConcurrentHashMap<>();
        volatile boolean isFailing;

        @Override
        public Optional<List<String>> keyFields() {
            return Optional.of(List.of("item"));
        }

        @Override
        public Sink open(Context context) {
            return this::write;
        }

        private void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) throws IOException {
            for (SinkRecord record : records) {
                String json = new String(record.value(), UTF_8);
                rows.put(json.substring(0, json.indexOf(',')), json);
            }
            if (isFailing) {
                isFailing = false;
                throw new RetriableFailure("the connection is lost", null);
            }
        }
    }

    private void price(String topic, int partition, String item, int price, long timeMs) {
        write(topic, keyIn(partition), "{'item':'" + item + "','price':" + price + "}", timeMs);
    }

    private void write(String topic, String key, String json, long timeMs) {
        try (var writer = TopicWriter.of(broker, topic, TEXT, TEXT)) {
            writer.write(key, json == null ? null : json.replace('\'', '"'), timeMs);
        }
    }

    /** Returns a new key that belongs to a partition. */
    private String keyIn(int partition) {
        String key;
        do {
            key = "id" + nextId++;
        } while (LogClient.partitionOf(key.getBytes(UTF_8), 2) != partition);
        return key;
    }

    private PipelineBuilder table() {
        return Pipeline.builder("p").sink("prices", sink());
    }

    private JdbcSink sink() {
        return JdbcSink.into(Database.at(url()), "prices").upserting("item").creatingTable();
    }

    private void runBounded(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("db");
    }

    /** Returns the sorted rows of a query, with a bar between their columns. */
    private List<String> rows(String selection) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (var connection = DriverManager.getConnection(url());
                var found = connection.createStatement().executeQuery("select " + selection)) {
            while (found.next()) {
                List<String> columns = new ArrayList<>();
                for (int column = 1; column <= found.getMetaData().getColumnCount(); column++) {
                    columns.add(found.getString(column));
                }
                rows.add(String.join("|", columns));
            }
        }
        return rows.stream().sorted().toList();
    }
}

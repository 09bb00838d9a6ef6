package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that every database must pass. Each subclass provides a database. */
abstract class JdbcContract {
    private static final TopicPartition ZERO = new TopicPartition("rows", 0);
    private static final TopicPartition ONE = new TopicPartition("rows", 1);

    private Connection connection;

    abstract Database database();

    abstract Connection connect() throws SQLException;

    @BeforeEach
    void makeTables() throws SQLException {
        connection = connect();
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS prices",
                "DROP TABLE IF EXISTS splashdam_offsets",
                "CREATE TABLE prices (item VARCHAR(20) PRIMARY KEY, price NUMERIC(10, 2), amount INT CHECK (amount >"
                        + " 0), changed TIMESTAMP)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private JdbcSink inserting() {
        return JdbcSink.into(database(), "prices", List.of("item", "price", "amount", "changed"));
    }

    private static Sink open(JdbcSink sink) throws IOException {
        return sink.open(new SinkConnector.Context("app-out", List.of(ZERO, ONE), Map.of(), Map.of()));
    }

    private static SinkRecord record(long offset, String key, String value) {
        return new SinkRecord(ZERO, offset, 0, bytes(key), bytes(value), List.of());
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private List<String> items() throws SQLException {
        return Tables.rows(connection, "SELECT item, CAST(price * 100 AS INT), amount FROM prices ORDER BY item");
    }

    @Test
    void rowsAndOffsetsAreThereTogether() throws Exception {
        try (Sink sink = open(inserting())) {
            assertThat(sink.positions().orElseThrow()).isEmpty();
            sink.write(
                    List.of(
                            record(
                                    0,
                                    "",
                                    "{\"item\":\"a\",\"price\":\"1.50\",\"amount\":2,\"changed\":\"2026-11-21"
                                            + " 20:00:00\"}"),
                            record(1, "", "{\"item\":\"b\",\"price\":7,\"more\":true}")),
                    Map.of(ZERO, 2L, ONE, 40L));
        }
        assertThat(items()).containsExactly("a 150 2", "b 700 null");
        try (Sink sink = open(inserting())) {
            assertThat(sink.positions().orElseThrow()).isEqualTo(Map.of(ZERO, 2L, ONE, 40L));
        }
    }

    @Test
    void aSinkIsIdempotentIfEachRecordMustHaveAKey() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS defaulted",
                "CREATE TABLE defaulted (id VARCHAR(9) DEFAULT 'a' PRIMARY KEY)");
        Map<JdbcSink, Boolean> cases = Map.of(
                inserting(), false,
                inserting().upserting("item"), true,
                JdbcSink.into(database(), "prices"), true,
                JdbcSink.into(database(), "defaulted"), false);
        for (var each : cases.entrySet()) {
            assertThat(each.getKey().keyFields().isPresent()).as("%s", each).isEqualTo(each.getValue());
        }
    }

    @Test
    void rowsOfAKeyAreReplacedAndDeleted() throws Exception {
        try (Sink sink = open(inserting().upserting("item"))) {
            sink.write(
                    List.of(
                            record(0, "a", "{\"item\":\"a\",\"price\":1}"),
                            record(1, "b", "{\"item\":\"b\",\"price\":1}"),
                            record(2, "a", "{\"item\":\"a\",\"price\":2}"),
                            record(3, "b", null),
                            record(4, "c", "{\"item\":\"c\",\"price\":3}")),
                    Map.of(ZERO, 5L));
        }
        assertThat(items()).containsExactly("a 200 null", "c 300 null");
    }

    @Test
    void badRowsAreReportedTogetherAndNothingIsWritten() throws Exception {
        SinkRecord good = record(0, "", "{\"item\":\"a\"}");
        SinkRecord twice = record(1, "", "{\"item\":\"a\"}");
        SinkRecord negative = record(2, "", "{\"item\":\"b\",\"amount\":-1}");
        SinkRecord broken = record(3, "", "{\"item\":\"c\",\"amount\":0}");
        try (Sink sink = open(inserting())) {
            RejectedRecords rejected = catchThrowableOfType(
                    RejectedRecords.class, () -> sink.write(List.of(good, twice, negative, broken), Map.of(ZERO, 4L)));
            assertThat(rejected.reasons().keySet()).containsExactlyInAnyOrder(twice, negative, broken);
            assertThat(rejected.reasons().values())
                    .allMatch(reason -> reason.toLowerCase(Locale.ROOT).contains("(insert into \"prices\" (")
                            && !reason.contains("\n"));
            assertThat(items()).isEmpty();
            sink.write(List.of(good), Map.of(ZERO, 4L));
        }
        assertThat(items()).containsExactly("a null null");
    }

    @Test
    void aTextThatMayHaveASeparatorOfThousandsIsRejectedForAnInteger() throws Exception {
        Tables.execute(connection, "DROP TABLE IF EXISTS counts", "CREATE TABLE counts (n BIGINT)");

        var rejected = Delivery.deliver(JdbcSink.into(database(), "counts"), "{\"n\":\"12.000\"}", "{\"n\":12000}");

        assertThat(rejected.get(0L)).contains("12.000", "csv.locale");
        assertThat(Tables.rows(connection, "SELECT n FROM counts")).containsExactly("12000");
    }

    @Test
    void aValueThatIsNoObjectIsRejected() throws Exception {
        try (Sink sink = open(inserting())) {
            for (String value : List.of("[1]", "no", "{\"item\"")) {
                RejectedRecords rejected = catchThrowableOfType(
                        RejectedRecords.class, () -> sink.write(List.of(record(0, "", value)), Map.of(ZERO, 1L)));
                assertThat(rejected.reasons().values()).containsExactly("the value is not a JSON object");
            }
        }
    }

    @Test
    void anInstanceThatWasReplacedWritesNothing() throws Exception {
        try (Sink first = open(inserting())) {
            first.write(List.of(record(0, "", "{\"item\":\"a\"}")), Map.of(ZERO, 1L));
            try (Sink second = open(inserting())) {
                assertThat(second.positions().orElseThrow()).isEqualTo(Map.of(ZERO, 1L));
                assertThatThrownBy(() -> first.write(List.of(record(1, "", "{\"item\":\"b\"}")), Map.of(ZERO, 2L)))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("another instance of app-out has taken over rows-0");
                second.write(List.of(record(1, "", "{\"item\":\"b\",\"price\":2}")), Map.of(ZERO, 2L));
            }
        }
        assertThat(items()).containsExactly("a null null", "b 200 null");
    }

    @Test
    void missingTableOrColumnIsReportedInOneLine() {
        assertThatThrownBy(() -> open(JdbcSink.into(database(), "prices", List.of("item", "colour"))))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("prices has no column colour; its columns are ")
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> open(JdbcSink.into(database(), "none", List.of("item"))))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(database() + ": cannot read the table none: ")
                .hasMessageNotContaining("\n");
    }

    // ---------------------------------------------------------------- source

    /** Declares that transactions never overlap, which H2 cannot tell. */
    private JdbcSource newRows(String table) {
        return JdbcSource.of(database(), table, "id").withDelay(Duration.ZERO);
    }

    private CollectingOutput readAll(JdbcSource source, CollectingOutput into) throws IOException {
        try (Polled open = TestSource.of(source).once().open(into)) {
            for (int i = 0; i < 100 && !open.isExhausted(); i++) {
                open.poll(into, 60);
            }
        }
        return into;
    }

    @Test
    void newRowsComeInOrderAndOnce() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS orders",
                "CREATE TABLE orders (id BIGINT PRIMARY KEY, who VARCHAR(9), amount INT)");
        for (int i = 1; i <= 10; i++) {
            Tables.execute(connection, "INSERT INTO orders VALUES (" + i + ", 'w" + i + "', " + i + "5)");
        }
        JdbcSource source = newRows("orders");
        CollectingOutput out = readAll(source, new CollectingOutput());
        assertThat(out.keys).containsExactly("1", "2", "3", "4", "5", "6", "7", "8", "9", "10");
        assertThat(out.values.get(0).toLowerCase(Locale.ROOT)).isEqualTo("{\"id\":1,\"who\":\"w1\",\"amount\":15}");
        Tables.execute(connection, "INSERT INTO orders VALUES (12, null, null)");
        readAll(source, out);
        readAll(source, out);
        assertThat(out.keys).hasSize(11);
        assertThat(out.values.get(10).toLowerCase(Locale.ROOT)).isEqualTo("{\"id\":12,\"who\":null,\"amount\":null}");
    }

    /** The column types that can store the time of a change. */
    List<String> timestampTypes() {
        return List.of("TIMESTAMP(6)", "TIMESTAMP(6) WITH TIME ZONE");
    }

    @Test
    void rowsThatChangeAreReadAgain() throws Exception {
        for (String type : timestampTypes()) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS orders",
                    "CREATE TABLE orders (id BIGINT PRIMARY KEY, who VARCHAR(9), changed " + type + ")",
                    "INSERT INTO orders VALUES (1, 'a', '2026-01-01 00:00:00.000001'), (2, 'b', '2026-01-01"
                            + " 00:00:00.000001')");
            JdbcSource source = JdbcSource.of(database(), "orders", "id").withTimestamp("changed", Duration.ZERO);
            CollectingOutput out = readAll(source, new CollectingOutput());
            assertThat(out.keys).as(type).containsExactly("1", "2");
            Tables.execute(
                    connection, "UPDATE orders SET who = 'c', changed = '2026-01-01 00:00:00.000002' WHERE id = 1");
            readAll(source, out);
            assertThat(out.keys).as(type).containsExactly("1", "2", "1");
            Tables.execute(connection, "UPDATE orders SET changed = CURRENT_TIMESTAMP");
            CollectingOutput late =
                    readAll(source.withTimestamp("changed", Duration.ofHours(1)), new CollectingOutput());
            assertThat(late.values).as(type).isEmpty();
        }
    }

    @Test
    void rowsWithTheSameTimestampAreReadOnceOverTheBorderOfABatch() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS orders",
                "CREATE TABLE orders (id BIGINT, changed " + timestampTypes().get(0) + ")");
        for (int id : List.of(7, 3, 1, 9, 2)) {
            Tables.execute(connection, "INSERT INTO orders VALUES (" + id + ", '2026-01-01 00:00:00')");
        }
        Tables.execute(connection, "INSERT INTO orders VALUES (8, '2026-01-01 00:00:00')");
        JdbcSource two =
                // Reads two rows per query.
                new JdbcSource(database(), "orders", "id", "changed", null, Duration.ZERO, 2, false);
        assertThat(readAll(two, new CollectingOutput()).keys).containsExactly("1", "2", "3", "7", "8", "9");
        JdbcSource newRows = new JdbcSource(database(), "orders", "id", null, null, Duration.ZERO, 2, false);
        assertThat(readAll(newRows, new CollectingOutput()).keys).containsExactly("1", "2", "3", "7", "8", "9");
    }

    @Test
    void aNullInAnOrderingColumnStopsTheSource() throws Exception {
        Tables.execute(connection, "INSERT INTO prices (item) VALUES ('a')");
        JdbcSource byAmount = JdbcSource.of(database(), "prices", "amount").withDelay(Duration.ZERO);
        JdbcSource byTime = JdbcSource.of(database(), "prices", "item").withTimestamp("changed", Duration.ZERO);
        for (JdbcSource source : List.of(byAmount, byTime)) {
            assertThatThrownBy(() -> readAll(source, new CollectingOutput()))
                    .hasMessageContaining("is NULL, so it would never be read");
        }
    }

    @Test
    void aQueryIsReadLikeATable() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS orders",
                "CREATE TABLE orders (id INT, who VARCHAR(9))",
                "INSERT INTO orders VALUES (1, 'a'), (2, 'b'), (3, NULL)");
        String query = "(SELECT id, id * 2 AS twice, who || '!' AS who FROM orders WHERE id > 1) q";
        CollectingOutput read = readAll(newRows(query), new CollectingOutput());
        assertThat(read.values)
                .extracting(value -> value.toLowerCase(Locale.ROOT))
                .containsExactly("{\"id\":2,\"twice\":4,\"who\":\"b!\"}", "{\"id\":3,\"twice\":6,\"who\":null}");
    }

    @Test
    void columnsMayBeAddedAndDroppedWhileTheSourceRuns() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS orders",
                "CREATE TABLE orders (other INT, id INT, who VARCHAR(9))",
                "INSERT INTO orders VALUES (100, 1, 'a')");
        CollectingOutput read = new CollectingOutput();
        Polled source = TestSource.of(newRows("orders")).open(read);
        for (String change :
                List.of("SELECT 1", "ALTER TABLE orders ADD COLUMN age INT", "ALTER TABLE orders DROP COLUMN other")) {
            Tables.execute(connection, change, "INSERT INTO orders (id, who) SELECT MAX(id) + 1, 'b' FROM orders");
            for (int i = 0; i < 10; i++) {
                try {
                    source.poll(read, 1000);
                } catch (RetriableFailure e) {
                    assertThat(e).hasMessage("orders: the columns of the table have changed");
                    source.close();
                    source = TestSource.of(newRows("orders")).open(read);
                }
            }
        }
        source.close();
        assertThat(read.keys).containsExactly("1", "2", "3", "4");
        assertThat(read.values.get(3).toLowerCase(Locale.ROOT)).isEqualTo("{\"id\":4,\"who\":\"b\",\"age\":null}");
    }

    // ---------------------------------------------------------------- whole tables

    @Test
    void aWholeTableGivesOnlyItsChangesAndDeletions() throws Exception {
        Tables.execute(connection, "INSERT INTO prices (item, amount) VALUES ('b', 2), ('a', 1), ('c', 3)");
        JdbcTableSource source = JdbcTableSource.of(database(), "prices");
        CollectingOutput read = new CollectingOutput();
        Delivery.read(source, read);
        assertThat(read.keys).containsExactly("a", "b", "c");
        assertThat(Delivery.read(source, read)).isEmpty();

        Tables.execute(
                connection, "UPDATE prices SET amount = 7 WHERE item = 'c'", "DELETE FROM prices WHERE item = 'a'");

        assertThat(Delivery.read(source, read))
                .extracting(text -> text == null ? null : text.toLowerCase(Locale.ROOT))
                .containsExactly("a", null, "c", "{\"item\":\"c\",\"price\":null,\"amount\":7,\"changed\":null}");
        assertThat(read.offsets).containsOnlyKeys("#writer", "=b", "=c");
    }

    @Test
    void aWholeTableIsReadAgainAfterItsPause() throws Exception {
        Tables.execute(connection, "INSERT INTO prices (item) VALUES ('a')");
        AtomicLong nowMs = new AtomicLong();
        var source = new JdbcTableSource(
                database(), "prices", List.of(), Duration.ofSeconds(5), 2, () -> Instant.ofEpochMilli(nowMs.get()));
        CollectingOutput read = new CollectingOutput();
        try (Polled open = TestSource.of(source).open(Map.of())) {
            open.poll(read, 1000);
            Tables.execute(connection, "UPDATE prices SET item = 'b'");
            nowMs.set(4_999);
            open.poll(read, 1000);
            assertThat(read.keys).containsExactly("a");
            nowMs.set(5_000);
            open.poll(read, 1000);
            open.poll(read, 1000);
            assertThat(read.keys).containsExactly("a", "a", "b");
            Tables.execute(connection, "INSERT INTO prices (item) VALUES ('c'), ('d')");
            nowMs.set(10_000);
            assertThatThrownBy(() -> open.poll(read, 1000))
                    .hasMessageStartingWith("prices has more than max.rows=2 rows");
        }
    }

    @Test
    void aRowWithoutAKeyOfItsOwnIsReportedOnce() throws Exception {
        Tables.execute(connection, "INSERT INTO prices (item, amount) VALUES ('a', 1), ('b', 1), ('c', NULL)");
        JdbcTableSource source = JdbcTableSource.of(database(), "prices").keyedBy("amount");
        CollectingOutput read = new CollectingOutput();

        Delivery.read(source, read);
        Delivery.read(source, read);

        assertThat(read.keys).containsExactly("1");
        assertThat(read.rejected)
                .hasSize(2)
                .anyMatch(line -> line.contains("is NULL"))
                .anyMatch(line -> line.contains("same key"));
        assertThatThrownBy(() -> Delivery.read(
                        JdbcTableSource.of(database(), "(SELECT item FROM prices) q"), new CollectingOutput()))
                .hasMessageContaining("has no primary key; set key");
        assertThatThrownBy(() -> TestSource.of(JdbcSource.of(database(), "prices", "amount"))
                        .open(read))
                .hasMessageContaining("another configuration");
        assertThatThrownBy(() -> TestSource.of(source).open(Map.of("prices", "id 7")))
                .hasMessageContaining("another configuration");
    }

    /** The source is interrupted between any two polls, while the table changes. */
    @Test
    void aTableWithAKeyOfTwoColumnsIsMirroredThroughRestarts() throws Exception {
        long seed = Long.getLong("changes.seed", 1);
        Random random = new Random(seed);
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS stock",
                "DROP TABLE IF EXISTS mirror",
                "CREATE TABLE stock (shop INT, item VARCHAR(9), amount INT, PRIMARY KEY (item, shop))");
        JdbcTableSource source = JdbcTableSource.of(database(), "stock");
        CollectingOutput read = new CollectingOutput();
        for (int round = 0; round < 30; round++) {
            int shop = random.nextInt(4);
            Tables.execute(connection, "DELETE FROM stock WHERE shop = " + shop);
            for (int item = random.nextInt(5); item > 0; item--) {
                Tables.execute(
                        connection,
                        "INSERT INTO stock VALUES (" + shop + ", 'i\"" + item + "', " + random.nextInt(2) + ")");
            }
            try (Polled open = TestSource.of(source).open(read)) {
                for (int polls = random.nextInt(4); polls > 0; polls--) {
                    open.poll(read, 1);
                }
            }
        }
        Tables.execute(connection, "INSERT INTO stock VALUES (9, 'last', 0)");
        Delivery.read(source, read);
        List<SinkRecord> records = new ArrayList<>();
        Map<String, String> latest = new HashMap<>();
        for (int i = 0; i < read.keys.size(); i++) {
            assertThat(latest.put(read.keys.get(i), read.values.get(i)))
                    .as("-Dchanges.seed=" + seed)
                    .isNotEqualTo(read.values.get(i));
            records.add(record(i, read.keys.get(i), read.values.get(i)));
        }

        assertThat(Delivery.deliver(
                        JdbcSink.into(database(), "mirror")
                                .upserting("shop", "item")
                                .creatingTable(),
                        records))
                .isEmpty();

        String rows = "SELECT shop, item, CAST(amount AS INT) FROM %s ORDER BY 1, 2";
        assertThat(Tables.rows(connection, rows.formatted("mirror")))
                .as("-Dchanges.seed=" + seed)
                .isEqualTo(Tables.rows(connection, rows.formatted("stock")));
    }

    // ---------------------------------------------------------------- change data

    @Test
    void aKeyWithTheFieldsOfThePrimaryKeyDeletesItsRow() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS stock",
                "CREATE TABLE stock (shop_id INT, item VARCHAR(9), PRIMARY KEY (shop_id, item))",
                "INSERT INTO stock VALUES (1, 'a'), (1, 'b'), (2, 'a')");

        var rejected = Delivery.deliver(
                JdbcSink.into(database(), "stock"),
                Delivery.keyed(
                        "{\"item\":\"a\",\"shopId\":1}",
                        null,
                        "{\"item\":\"b\"}",
                        null,
                        "1",
                        null,
                        "\0\0\0\1",
                        null,
                        null,
                        null));

        assertThat(Tables.rows(connection, "SELECT * FROM stock ORDER BY 1")).containsExactly("1 b", "2 a");
        assertThat(rejected).containsOnlyKeys(1L, 2L, 3L, 4L);
        assertThat(rejected.get(1L)).contains("expected a JSON object with the fields");
        assertThat(rejected.get(3L)).contains("the key is binary");
    }

    @Test
    void aKeyThatNamesAnotherColumnDeletesNothing() throws Exception {
        Tables.execute(connection, "INSERT INTO prices (item, amount) VALUES ('1', 2), ('2', 1)");

        var rejected = Delivery.deliver(
                inserting().upserting("item"), Delivery.keyed("{\"amount\":2}", null, "{\"name\":1}", null));

        assertThat(rejected).containsOnlyKeys(0L);
        assertThat(items()).containsExactly("2 null 1");
    }

    @Test
    void reservedAndSimilarNamesGetColumnsOfTheirOwn() throws Exception {
        JdbcSink sink = JdbcSink.into(database(), "user").creatingTable();

        assertThat(Delivery.deliver(sink, "{\"xmin\":1,\"q1_1\":2,\"q11\":3,\"mean\":3.3333333333333333}"))
                .isEmpty();

        String table = Dialect.of(connection) == Dialect.H2 ? "\"USER\"" : "\"user\"";
        assertThat(Tables.rows(connection, "SELECT xmin_, q1_1, q11 FROM " + table))
                .containsExactly("1 2 3");
    }

    @Test
    void debeziumsPlaceholderKeepsTheValueOfAnExistingRow() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS notes",
                "CREATE TABLE notes (id INT PRIMARY KEY, n INT, body VARCHAR(99))");

        var rejected = Delivery.deliver(
                JdbcSink.into(database(), "notes"),
                "{\"id\":1,\"n\":1,\"body\":\"long\"}",
                "{\"id\":1,\"n\":2,\"body\":\"__debezium_unavailable_value\"}",
                "{\"id\":2,\"n\":3,\"body\":\"__debezium_unavailable_value\"}");

        assertThat(Tables.rows(connection, "SELECT * FROM notes")).containsExactly("1 2 long");
        assertThat(rejected).containsOnlyKeys(2L);
        assertThat(rejected.get(2L)).contains("field body", "REPLICA IDENTITY FULL");
    }

    // ---------------------------------------------------------------- tables that the sink creates

    @Test
    void theFirstRecordsCreateTheTableAndLaterOnesAddColumns() throws Exception {
        Tables.execute(connection, "DROP TABLE IF EXISTS made");
        JdbcSink sink = JdbcSink.into(database(), "Made").upserting("orderId").creatingTable();
        assertThat(Delivery.deliver(sink, Delivery.keyed("1", null, "2", "[]", "3", "{\"junk\":1}")))
                .containsOnlyKeys(1L, 2L);
        assertThat(Delivery.deliver(
                        sink, "{\"orderId\":1,\"price\":5,\"zip\":\"007\",\"note\":null,\"due\":\"2027-01-02\"}"))
                .isEmpty();

        var rejected = Delivery.deliver(
                sink,
                "{\"orderId\":2,\"price\":5.25,\"note\":12,\"isPaid\":true,\"at\":\"2027-01-02T03:04:05Z\",\"parts\":[1]}",
                "{\"orderId\":3,\"\":1}",
                "{\"orderId\":4,\"" + "x".repeat(64) + "\":1}",
                "{\"orderId\":5,\"other\":null}");

        assertThat(rejected).containsOnlyKeys(1L, 2L);
        assertThat(Tables.rows(connection, "SELECT order_id, price, zip, note + 1, due, parts FROM made ORDER BY 1"))
                .containsExactly(
                        "1 5 007 null 2027-01-02 null", "2 5.25 null 13 null [1]", "5 null null null null null");
        assertThat(Tables.rows(connection, "SELECT order_id FROM made WHERE is_paid AND at IS NOT NULL"))
                .containsExactly("2");
        assertThat(Tables.rows(connection, "SELECT * FROM made WHERE order_id = 5"))
                .containsExactly("5" + " null".repeat(7));
    }

    @Test
    void aCreatedTableSortsInstantsByTime() throws Exception {
        Tables.execute(connection, "DROP TABLE IF EXISTS made");

        Delivery.deliver(
                JdbcSink.into(database(), "made").upserting("id").creatingTable(),
                "{\"id\":1,\"at\":\"2027-01-02T10:00:00Z\"}",
                "{\"id\":2,\"at\":\"2027-01-02T10:00:00.250Z\"}",
                "{\"id\":3,\"at\":\"2027-01-02T10:00:00.250001Z\"}");

        assertThat(Tables.rows(connection, "SELECT id FROM made ORDER BY at")).containsExactly("1", "2", "3");
    }

    @Test
    void aDroppedTableIsWrittenAgainFromTheBeginning() throws Exception {
        Tables.execute(connection, "DROP TABLE IF EXISTS made");
        JdbcSink sink =
                JdbcSink.into(database(), "made", List.of("maxDepth", "never")).creatingTable();
        Delivery.deliver(sink, "{\"maxDepth\":1,\"ignored\":2}");
        assertThat(Tables.rows(connection, "SELECT * FROM made")).containsExactly("1 null");
        try (Sink open = Delivery.open(sink)) {
            assertThat(open.positions().orElseThrow()).containsValue(1L);
        }

        Tables.execute(connection, "DROP TABLE made");

        try (Sink open = Delivery.open(sink)) {
            assertThat(open.positions().orElseThrow()).isEmpty();
        }
    }

    @Test
    void columnsAreAddedWithoutCreatingATable() throws Exception {
        Delivery.deliver(JdbcSink.into(database(), "prices").addingColumns(), "{\"item\":\"a\",\"colour\":\"red\"}");

        assertThat(Tables.rows(connection, "SELECT item, colour FROM prices")).containsExactly("a red");
        assertThatThrownBy(() -> open(JdbcSink.into(database(), "none").addingColumns()))
                .hasMessageContaining("cannot read the table none");
    }

    // ---------------------------------------------------------------- names

    @Test
    void namesOfEveryKindAreFoundInSourceAndSink() throws Exception {
        List<String> names = List.of("Id", "user", "order", "two words", "say \"x\"", "d.e", "ümlaut");
        for (String table : List.of("Order Items", "group", "my.table")) {
            String columns = names.stream()
                    .map(name -> "\"" + name.replace("\"", "\"\"") + "\" INT")
                    .collect(Collectors.joining(", "));
            for (String created : List.of(table, table + " copy")) {
                Tables.execute(
                        connection,
                        "DROP TABLE IF EXISTS \"" + created + "\"",
                        "CREATE TABLE \"" + created + "\" (" + columns + ")");
            }
            Tables.execute(connection, "INSERT INTO \"" + table + "\" VALUES (1, 2, 3, 4, 5, 6, 7)");
            CollectingOutput read =
                    readAll(JdbcSource.of(database(), table, "id").withDelay(Duration.ZERO), new CollectingOutput());
            assertThat(read.values)
                    .containsExactly("{\"Id\":1,\"user\":2,\"order\":3,\"two words\":4,\"say \\\"x\\\"\":5,"
                            + "\"d.e\":6,\"ümlaut\":7}");
            Delivery.deliver(JdbcSink.into(database(), table + " copy", names), read.values.get(0));
            assertThat(Tables.rows(connection, "SELECT * FROM \"" + table + " copy\""))
                    .containsExactly("1 2 3 4 5 6 7");
            Tables.execute(connection, "DELETE FROM splashdam_offsets");
        }
    }

    @Test
    void aColumnThatDiffersOnlyInCaseIsFoundIfThereIsOne() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS cases",
                "CREATE TABLE cases (\"Id\" INT, " + (isCaseSensitive() ? "\"Name\" INT, \"NAME\" INT)" : "name INT)"));
        Delivery.deliver(JdbcSink.into(database(), "CASES", List.of("ID")), "{\"iD\":5}");
        assertThat(Tables.rows(connection, "SELECT \"Id\" FROM cases")).containsExactly("5");
        if (isCaseSensitive()) {
            assertThatThrownBy(() -> open(JdbcSink.into(database(), "cases", List.of("name"))))
                    .hasMessage("cases has more than one column name; its columns are Id, Name, NAME");
        }
    }

    /** Returns true if two columns may differ only in case. */
    boolean isCaseSensitive() {
        return true;
    }

    // ---------------------------------------------------------------- fields that are absent

    @Test
    void anAbsentFieldLeavesItsColumnAloneAndLetsTheDefaultApply() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS people",
                "CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(9) NOT NULL, age INT DEFAULT 18, town"
                        + " VARCHAR(9))",
                "INSERT INTO people VALUES (1, 'ann', 30, 'rome')");
        JdbcSink sink = JdbcSink.into(database(), "people", List.of("id", "name", "age", "town"))
                .upserting("id");
        assertThat(Delivery.deliver(
                        sink,
                        // The other columns keep their values, even the one that is NOT NULL.
                        "{\"id\":1,\"age\":31}",
                        "{\"id\":2,\"name\":\"bob\"}",
                        "{\"id\":2,\"town\":\"oslo\"}",
                        "{\"id\":2,\"town\":\"bonn\",\"name\":\"bert\"}",
                        "{\"id\":1,\"town\":null}",
                        "{\"id\":3,\"name\":\"cat\",\"age\":null,\"town\":null}",
                        // A new row without a name.
                        "{\"id\":4,\"town\":\"ulm\"}",
                        "{\"name\":\"dan\"}",
                        "{\"colour\":\"red\"}",
                        "{\"id\":3}"))
                .containsOnlyKeys(6L, 7L, 8L);
        assertThat(Tables.rows(connection, "SELECT id, name, age, town FROM people ORDER BY id"))
                .containsExactly("1 ann 31 null", "2 bert 18 bonn", "3 cat null null");
    }

    @Test
    void columnsAndKeyAreTakenFromTheTable() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS quakes",
                "CREATE TABLE quakes (region VARCHAR(9), day_number INT, max_depth INT, source VARCHAR(9) DEFAULT 'usgs',"
                        + " twice INT GENERATED ALWAYS AS (max_depth * 2)" + storedKeyword()
                        + ", PRIMARY KEY (day_number, region))");
        Map<Long, String> rejected = Delivery.deliver(
                JdbcSink.into(database(), "quakes"),
                "{\"region\":\"a\",\"dayNumber\":1,\"maxDepth\":5}",
                "{\"REGION\":\"b\",\"day_number\":1,\"source\":\"own\"}",
                "{\"region\":\"a\",\"dayNumber\":1,\"maxDepth\":7}",
                "{\"region\":\"c\",\"dayNumber\":1,\"depth\":7}",
                "{\"region\":\"c\",\"dayNumber\":1,\"maxDepth\":7,\"max_depth\":8}",
                "{\"region\":\"c\",\"dayNumber\":1}{\"region\":\"d\",\"dayNumber\":1}");

        assertThat(rejected).containsOnlyKeys(3L, 4L, 5L);
        assertThat(rejected.get(3L)).contains("the field depth has no column", "set columns");
        assertThat(Tables.rows(connection, "SELECT * FROM quakes ORDER BY region"))
                .containsExactly("a 1 7 usgs 14", "b 1 null own null");
    }

    private String storedKeyword() throws SQLException {
        return Dialect.of(connection) == Dialect.H2 ? "" : " STORED";
    }

    @Test
    void aGeneratedKeyIsLeftToTheDatabaseAndNeverDeletedByTheKeyOfARecord() throws Exception {
        String generated = Dialect.of(connection) == Dialect.SQLITE ? "" : " GENERATED BY DEFAULT AS IDENTITY";
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS notes",
                "CREATE TABLE notes (id INTEGER" + generated + " PRIMARY KEY, a INT, b INT)");
        try (Sink sink = Delivery.open(JdbcSink.into(database(), "notes"))) {
            List<SinkRecord> records = List.of(
                    record(0, "1", "{\"a\":1}"),
                    record(1, "1", "{\"b\":2}"),
                    record(2, "1", "{\"a\":1}"),
                    record(3, "1", "{\"id\":2,\"a\":3}"),
                    record(4, "1", null));

            assertThat(Delivery.deliver(sink, records)).containsOnlyKeys(4L);
        }
        assertThat(Tables.rows(connection, "SELECT a, b FROM notes ORDER BY id"))
                .containsExactly("1 null", "3 2", "1 null");
    }

    /** Applies random changes with random fields to a few rows, and compares the result with a map. */
    @Test
    void changesOfARowKeepTheirOrder() throws Exception {
        long seed = Long.getLong("changes.seed", 1);
        Random random = new Random(seed);
        for (String type : List.of("INT", "VARCHAR(9)", "NUMERIC(9)")) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS changed",
                    "CREATE TABLE changed (id " + type + " PRIMARY KEY, a INT DEFAULT 0, b INT DEFAULT 0)");
            TreeMap<Integer, int[]> expected = new TreeMap<>();
            List<SinkRecord> records = new ArrayList<>();
            for (int i = 1; i <= 600; i++) {
                int id = 10 + random.nextInt(30);
                boolean isDelete = random.nextInt(10) == 0;
                boolean hasA = random.nextBoolean();
                boolean hasB = random.nextBoolean();
                String value = "{\"id\":" + id + (hasA ? ",\"a\":" + i : "") + (hasB ? ",\"b\":" + i : "") + "}";
                records.add(record(i - 1, Integer.toString(id), isDelete ? null : value));
                if (isDelete) {
                    expected.remove(id);
                } else {
                    int[] row = expected.computeIfAbsent(id, any -> new int[2]);
                    row[0] = hasA ? i : row[0];
                    row[1] = hasB ? i : row[1];
                }
            }
            JdbcSink sink = JdbcSink.into(database(), "changed", List.of("id", "a", "b"))
                    .upserting("id");
            try (Sink open = open(sink)) {
                assertThat(Delivery.deliver(open, records)).isEmpty();
            }
            assertThat(Tables.rows(connection, "SELECT id, a, b FROM changed ORDER BY id"))
                    .as("-Dchanges.seed=" + seed)
                    .containsExactlyElementsOf(expected.entrySet().stream()
                            .map(row -> row.getKey() + " " + row.getValue()[0] + " " + row.getValue()[1])
                            .toList());
            Tables.execute(connection, "DELETE FROM splashdam_offsets");
        }
    }

    @Test
    void anAbsentFieldLetsTheDefaultApplyToInsertedRows() throws Exception {
        Tables.execute(
                connection,
                "DROP TABLE IF EXISTS people",
                "CREATE TABLE people (id INT, age INT DEFAULT 18, town INT)");
        JdbcSink sink = JdbcSink.into(database(), "people", List.of("id", "age", "town"));
        Delivery.deliver(sink, "{\"id\":1}", "{\"id\":2,\"age\":null}", "{\"id\":3,\"town\":5}");
        assertThat(Tables.rows(connection, "SELECT id, age, town FROM people ORDER BY id"))
                .containsExactly("1 18 null", "2 null null", "3 18 5");
    }

    @Test
    void offsetOfAnotherModeIsReportedInOneLine() {
        List<JdbcSource> sources = new ArrayList<>();
        sources.add(JdbcSource.of(database(), "orders", "id"));
        sources.add(JdbcSource.of(database(), "orders", "id").withTimestamp("changed", Duration.ZERO));
        for (JdbcSource source : sources) {
            assertThatThrownBy(() -> TestSource.of(source).open(Map.of("orders", "byte 7 of what")))
                    .hasMessageContaining("was written with another configuration of the columns");
        }
    }
}

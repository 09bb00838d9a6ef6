package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.SchemaType;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.serialization.Serdes;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes topics with schemas to tables and files. */
class SchemaSinksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ConnectSettings TOLERANT = ConnectSettings.parse(Map.of(
            "errors.tolerance",
            "all",
            "errors.dead.letter.queue.topic.name",
            "dead",
            "errors.retry.delay.max.ms",
            "50"));
    private static final String AVRO = """
            {"type":"record","name":"Order","fields":[{"name":"order_id","type":"long"},
              {"name":"price","type":{"type":"bytes","logicalType":"decimal","precision":30,"scale":4}},
              {"name":"paid","type":{"type":"long","logicalType":"timestamp-micros"}},
              {"name":"due","type":{"type":"int","logicalType":"date"}},
              {"name":"sent","type":{"type":"long","connect.name":"io.debezium.time.MicroTimestamp"}},
              {"name":"data","type":"bytes"}]}""";
    private static final String KEY = """
            {"type":"record","name":"Key","fields":[{"name":"order_id","type":"long"}]}""";
    private static final String PROTOBUF = """
            syntax = "proto3";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/wrappers.proto";
            message Order {
              int64 order_id = 1 [json_name = "other"];
              uint64 cents = 2;
              optional string note = 3;
              google.protobuf.Timestamp paid = 4;
              google.protobuf.BytesValue data = 5;
            }""";

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
    private final RegistryClient registry =
            new RegistryClient(Map.of(RegistryClient.URL, splashdam.schemaRegistryUrl()), failure -> true);
    private Database database = Database.at("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "", "");

    @BeforeEach
    void createTopic() {
        Embedded.on(splashdam).unwrap(LogClient.class).createTopicIfAbsent("orders", 3, Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgres"})
    void valuesArriveExactlyAndKeysDeleteRows(String product) throws Exception {
        if (product.equals("postgres")) {
            database = Postgres.shared().database();
        }
        execute("""
                CREATE TABLE with_schemas (order_id bigint PRIMARY KEY, price numeric(30, 4), paid timestamp(6) with time zone,
                    due date, sent timestamp(6), data bytea, cents numeric(20), note varchar(9))""");
        String avro = """
                {"order_id":%d,"price":12345678901234567890.1234,"paid":"2026-02-28T01:02:03.456789Z","due":"1969-12-31",
                 "sent":60000000,"data":"AP8="}""";
        write("a", record(SchemaType.AVRO, AVRO, avro.formatted(Long.MAX_VALUE)));
        byte[] key = record(SchemaType.AVRO, KEY, "{\"order_id\":10000}");
        write(key, record(SchemaType.AVRO, AVRO, avro.formatted(10_000)));
        write(key, null);
        String full = """
                {"other":"%d","cents":"18446744073709551615","note":"gift","paid":"2026-02-28T01:02:03.456789Z","data":"AP8="}""";
        write("b", record(SchemaType.PROTOBUF, PROTOBUF, full.formatted(1)));
        write("c", record(SchemaType.PROTOBUF, PROTOBUF, full.formatted(0)));
        write("c", record(SchemaType.PROTOBUF, PROTOBUF, "{}"));
        write("d", record(SchemaType.JSON, "{}", "{\"order_id\":2,\"price\":12345678901234567890.1234}"));
        write("e", "{\"order_id\":3}".getBytes(UTF_8));

        copy(JdbcSink.into(database, "with_schemas").upserting("order_id"), ConnectSettings.defaults());

        String paid = "paid = TIMESTAMP WITH TIME ZONE '2026-02-28 01:02:03.456789+00'";
        String data = product.equals("h2") ? "data = X'00ff'" : "data = '\\x00ff'";
        assertThat(ids("TRUE")).containsExactly(0L, 1L, 2L, 3L, Long.MAX_VALUE);
        assertThat(ids("price = 12345678901234567890.1234")).containsExactly(2L, Long.MAX_VALUE);
        assertThat(ids(paid + " AND " + data)).containsExactly(1L, Long.MAX_VALUE);
        assertThat(ids("due = DATE '1969-12-31' AND sent = TIMESTAMP '1970-01-01 00:01:00'"))
                .containsExactly(Long.MAX_VALUE);
        assertThat(ids("cents = 18446744073709551615 AND note = 'gift'")).containsExactly(1L);
        assertThat(ids("cents = 0 AND note IS NULL AND paid IS NULL AND data IS NULL"))
                .containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "sqlite"})
    void aSchemaGivesTheTypesOfANewTable(String product, @TempDir Path directory) throws Exception {
        database = product.equals("postgres")
                ? Postgres.shared().database()
                : Database.at("jdbc:sqlite:" + directory.resolve("db"), "", "");
        execute("DROP TABLE IF EXISTS created");
        write("a", record(SchemaType.AVRO, AVRO, """
                {"order_id":1,"price":12345678901234567890.1234,"paid":"2026-02-28T01:02:03.456789Z","due":"1969-12-31",
                 "sent":60000000,"data":"AP8="}"""));

        copy(JdbcSink.into(database, "created").upserting("order_id").creatingTable(), ConnectSettings.defaults());

        try (Connection connection = database.client().connect()) {
            assertThat(DatabaseTable.find(database.client(), connection, "created")
                            .columns())
                    .extracting(DatabaseColumn::typeName)
                    .containsExactly((product.equals("postgres")
                                    ? "int8,numeric,timestamptz,date,timestamp,bytea"
                                    : "bigint,text,timestamptz text,text,text,blob")
                            .split(","));
            assertThat(Tables.rows(connection, "SELECT price, due, length(data) FROM created"))
                    .containsExactly("12345678901234567890.1234 1969-12-31 2");
        }
    }

    @Test
    void theBranchesOfAUnionStayApartInAColumnOfJson() throws Exception {
        database = Postgres.shared().database();
        String schema = """
                {"type":"record","name":"R","fields":[{"name":"v","type":["string","long"]}]}""";
        List.of("\"abc\"", "\"5\"", "5")
                .forEach(value -> write("a", record(SchemaType.AVRO, schema, "{\"v\":" + value + "}")));

        copy(JdbcSink.into(database, "unions").creatingTable(), ConnectSettings.defaults());

        try (Connection connection = database.client().connect()) {
            assertThat(Tables.rows(connection, "SELECT v FROM unions")).containsExactly("\"abc\"", "\"5\"", "5");
        }
    }

    @Test
    void aFileCanSkipDeletions(@TempDir Path directory) throws Exception {
        write("a", null);
        write("a", "kept".getBytes(UTF_8));
        write("b", null);

        copy(FileSink.into(directory).skippingNullValues(), ConnectSettings.defaults());

        try (var files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".txt")))
                    .singleElement(InstanceOfAssertFactories.PATH)
                    .hasContent("kept");
        }
    }

    @Test
    void theKeyOfARecordCanProvideTheKeyOfItsRow() throws Exception {
        byte[] one = record(SchemaType.AVRO, KEY, "{\"order_id\":1}");
        write(one, "{\"total\":2}".getBytes(UTF_8));
        write(one, null);
        write(record(SchemaType.AVRO, KEY, "{\"order_id\":2}"), "{\"total\":3}".getBytes(UTF_8));
        write("3", "{\"total\":3,\"orderId\":9}".getBytes(UTF_8));

        copy(
                JdbcSink.into(database, "with_schemas")
                        .upsertingByRecordKey("order_id")
                        .creatingTable(),
                ConnectSettings.defaults());

        assertThat(ids("TRUE")).containsExactly(2L, 3L);
    }

    @Test
    void aFileGetsLinesOfJsonWhateverTheKeys(@TempDir Path directory) throws Exception {
        write(
                WireFormat.of(999, new byte[3]),
                record(SchemaType.PROTOBUF, PROTOBUF, "{\"other\":\"9007199254740993\"}"));

        copy(FileSink.into(directory), ConnectSettings.defaults());

        try (var files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".txt"))
                            .toList()
                            .get(0))
                    .hasContent(
                            "{\"order_id\":9007199254740993,\"cents\":0,\"note\":null,\"paid\":null,\"data\":null}");
        }
    }

    @Test
    void badRecordsBecomeDeadLettersWithTheirBytes() throws Exception {
        execute("CREATE TABLE with_schemas (order_id bigint PRIMARY KEY CHECK (order_id > 0))");
        byte[] unknown = WireFormat.of(999, new byte[1]);
        byte[] refused = record(SchemaType.AVRO, KEY, "{\"order_id\":-1}");
        byte[] valid = record(SchemaType.AVRO, KEY, "{\"order_id\":1}");
        byte[] cut = WireFormat.of(WireFormat.id(valid), new byte[0]);
        List.of(unknown, refused, cut, valid).forEach(value -> write("a", value));
        write(record(SchemaType.JSON, "{}", "{\"order_id\":1,\"shop\":2}"), null);

        copy(JdbcSink.into(database, "with_schemas").upserting("order_id"), TOLERANT);

        assertThat(ids("TRUE")).containsExactly(1L);
        List<byte[]> dead = new ArrayList<>();
        TopicReader.forEach(splashdam, "dead", Serdes.ByteArray(), Serdes.ByteArray(), (key, value) -> dead.add(value));
        assertThat(dead).containsExactlyInAnyOrder(unknown, refused, cut, null);
    }

    @Test
    void aRegistryThatIsAwayIsRetriedAndCausesNoDeadLetter(@TempDir Path data) throws Exception {
        execute("CREATE TABLE with_schemas (order_id bigint PRIMARY KEY)");
        write("a", record(SchemaType.AVRO, KEY, "{\"order_id\":1}"));
        String address = FreePorts.nextAddress();
        Map<String, String> other = Map.of(RegistryClient.URL, "http://" + address);
        try (Splashdam before = Splashdam.open(data, Map.of("schemas.listener", "127.0.0.1:0"))) {
            new RegistryClient(Map.of(RegistryClient.URL, before.schemaRegistryUrl()), failure -> true)
                    .id("key", SchemaFiles.of(SchemaType.AVRO, KEY), true, true);
        }

        try (var runner = new ConnectRunner("app", Embedded.on(splashdam), other)) {
            runner.sink("out", List.of("orders"), JdbcSink.into(database, "with_schemas"), TOLERANT);
            await().atMost(TIMEOUT).until(() -> runner.status("out").retries() >= 3);
            assertThat(runner.status("out").error()).contains(address);
            try (Splashdam unused = Splashdam.open(data, Map.of("schemas.listener", address))) {
                await().atMost(TIMEOUT).until(runner::isWritten);
            }
            assertThat(runner.status("out").rejected()).isZero();
        }
        assertThat(ids("TRUE")).containsExactly(1L);
    }

    private byte[] record(SchemaType type, String schema, String json) {
        int id = registry.id("subject" + schema.hashCode(), SchemaFiles.of(type, schema), true, true);
        return WireFormat.of(id, registry.schema(id).fromJson(json, null));
    }

    private void write(String key, byte[] value) {
        write(key.getBytes(UTF_8), value);
    }

    private void write(byte[] key, byte[] value) {
        try (var writer = TopicWriter.of(splashdam, "orders", Serdes.ByteArray(), Serdes.ByteArray())) {
            writer.write(key, value, System.currentTimeMillis());
        }
    }

    private void copy(SinkConnector sink, ConnectSettings settings) {
        try (var runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            runner.sink("with-schemas", List.of("orders"), sink, settings);
            await().atMost(TIMEOUT)
                    .until(() -> runner.isWritten() || runner.status().get(0).state() == ConnectorState.FAILED);
            assertThat(runner.status().get(0).error()).isNull();
        }
    }

    private void execute(String statement) throws Exception {
        try (Connection connection = database.client().connect();
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
            connection.commit();
        }
    }

    private List<Long> ids(String condition) throws Exception {
        try (Connection connection = database.client().connect();
                Statement sql = connection.createStatement();
                ResultSet rows =
                        sql.executeQuery("SELECT order_id FROM with_schemas WHERE " + condition + " ORDER BY 1")) {
            List<Long> ids = new ArrayList<>();
            while (rows.next()) {
                ids.add(rows.getLong(1));
            }
            return ids;
        }
    }
}

package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.tests.connect.PluginLibrary.Handle;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Installs the plugins of docs/reference/compatibility.md with its commands, and kills the broker while they copy records. */
@Tag("soak")
class RealPluginsIT {
    /** Each start has other ports. */
    private static final String BROKER = "broker --data data --listen 127.0.0.1:0 --connect 127.0.0.1:0";

    private static final int BATCH = 20;

    private final List<String> written = new ArrayList<>();
    private Machine machine;
    private Machine.Running broker;
    private String login = "";
    private String options = "";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path temp;

    @BeforeEach
    void open() {
        machine = new Machine(temp);
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void fileStreamRunsAsInTheGuide() throws Throwable {
        machine.start(documented("guides/kafka-connect.md", "(connectors --install \\S+connect-file\\S+)"))
                .awaitExit(0);
        machine.write("README.md");
        start(
                machine.write("lines.json", documented("guides/kafka-connect.md", "(?s)```json\n(.*?)```")),
                machine.write(
                        "out.properties",
                        "connector.class=FileStreamSink",
                        "topics=lines",
                        "file=copy",
                        TestPlugins.STRINGS));

        copyThroughAKill(
                batch -> Files.write(temp.resolve("README.md"), batch, StandardOpenOption.APPEND),
                () -> machine.lines("copy"));

        assertThat(consume("lines")).isEqualTo(written);
    }

    @Test
    void icebergFindsTheLoginOfTheWorkerAndKeepsItsFirstCommit() throws Throwable {
        Path plugin = install("iceberg-kafka-connect");
        command(0, "secure --data " + temp.resolve("data"));
        login = " --command-config " + temp.resolve("data/security/client.properties");
        machine.environment.put("INTERVAL", "20000");
        start(machine.write("lake.properties", """
                connector.class=org.apache.iceberg.connect.IcebergSinkConnector
                topics=events
                value.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter.schemas.enable=false
                iceberg.tables=db.events
                iceberg.tables.auto-create-enabled=true
                iceberg.control.commit.interval-ms=${env:INTERVAL}
                iceberg.catalog.type=hadoop
                iceberg.catalog.warehouse=""" + temp.toUri()));

        killDuringFirstCommit();
        try (var iceberg = new PluginLibrary(plugin)) {
            List<String> copied = copyThroughAKill(batch -> produce(broker, batch), () -> numbers(rows(iceberg)));
            assertThat(copied).doesNotHaveDuplicates();
        }
    }

    @Test
    void debeziumWritesAvroAndIcebergReadsIt() throws Throwable {
        Path plugin = install("iceberg-kafka-connect");
        machine.start(documented("../samples/postgres/README.md", "(connectors --install \\S+connector-postgres\\S+)"))
                .awaitExit(0);
        // The converter must find the login for the registry by itself.
        command(0, "secure --data " + temp.resolve("data"));
        login = " --command-config " + temp.resolve("data/security/client.properties");
        options = " --schemas 127.0.0.1:0";
        String converters = "key.converter=AvroConverter\nvalue.converter=AvroConverter";
        try (var postgres = Postgres.start();
                Connection database = postgres.connect();
                Statement sql = database.createStatement()) {
            sql.execute("""
                    CREATE TABLE events (n int PRIMARY KEY, price numeric(30, 4) DEFAULT 12345678901234567890.1234,
                        day date DEFAULT '2026-02-28', big bigint DEFAULT 9007199254740993, data bytea DEFAULT '\\x00ff',
                        at timestamptz DEFAULT '2026-02-28T01:02:03.456789Z', note text DEFAULT 'none', free numeric DEFAULT 1.5)""");
            start(
                    machine.write("shop.properties", converters, """
                    connector.class=io.debezium.connector.postgresql.PostgresConnector
                    database.hostname=127.0.0.1
                    database.user=splashdam
                    database.dbname=postgres
                    plugin.name=pgoutput
                    topic.prefix=shop
                    time.precision.mode=connect
                    database.port=""" + postgres.port()),
                    machine.write("lake.properties", converters, """
                    connector.class=org.apache.iceberg.connect.IcebergSinkConnector
                    topics=shop.public.events
                    transforms=row
                    transforms.row.type=org.apache.kafka.connect.transforms.ExtractField$Value
                    transforms.row.field=after
                    iceberg.tables=db.events
                    iceberg.tables.auto-create-enabled=true
                    iceberg.control.commit.interval-ms=1000
                    iceberg.catalog.type=hadoop
                    iceberg.catalog.warehouse=""" + temp.toUri()));

            try (var iceberg = new PluginLibrary(plugin)) {
                List<String> copied = copyThroughAKill(
                        batch -> sql.execute(
                                "INSERT INTO events (n, note) SELECT (e ->> 'n')::int, NULL FROM json_array_elements('"
                                        + batch + "') e"),
                        () -> numbers(rows(iceberg)));

                assertThat(copied).doesNotHaveDuplicates();
                for (Handle row : rows(iceberg)) {
                    assertThat(row.call("getField", "price").value())
                            .isEqualTo(new BigDecimal("12345678901234567890.1234"));
                    assertThat(row.call("getField", "day").value()).isEqualTo(LocalDate.of(2026, 2, 28));
                    assertThat(row.call("getField", "big").value()).isEqualTo(9007199254740993L);
                    assertThat(row.call("getField", "data").value()).isEqualTo(ByteBuffer.wrap(new byte[] {0, -1}));
                    assertThat(row.call("getField", "at").value()).isEqualTo("2026-02-28T01:02:03.456789Z");
                    assertThat(row.call("getField", "note").value()).isNull();
                }
            }
        }
    }

    private List<Handle> rows(PluginLibrary iceberg) throws Exception {
        assertThat(temp.resolve("db/events/metadata/version-hint.text")).exists();
        Handle tables = iceberg.type("org.apache.iceberg.hadoop.HadoopTables").call("new");
        Handle scan = iceberg.type("org.apache.iceberg.data.IcebergGenerics")
                .call("read", tables.call("load", temp + "/db/events").value())
                .call("build");
        List<Handle> rows = new ArrayList<>();
        ((Iterable<?>) scan.value()).forEach(row -> rows.add(new Handle(row)));
        return rows;
    }

    private static List<String> numbers(List<Handle> rows) throws Exception {
        List<String> numbers = new ArrayList<>();
        for (Handle row : rows) {
            numbers.add(record(row.call("getField", "n").value()));
        }
        return numbers;
    }

    @Test
    void icebergGetsNoRecordsIfItsCoordinatorCannotGetOffsets() throws Throwable {
        install("iceberg-kafka-connect");
        start();
        Path file = machine.write(
                "lake.properties",
                "connector.class=org.apache.iceberg.connect.IcebergSinkConnector",
                "topics=events",
                "iceberg.tables=db.events",
                "iceberg.control.topic=in/valid",
                "iceberg.catalog.type=hadoop",
                "iceberg.catalog.warehouse=" + temp.toUri());
        assertThat(command(1, "connectors --apply " + file + " --connect " + broker.field("connect")))
                .contains("Group connect-lake-coord needs offsets of topic in/valid");
    }

    /** The task commits its offsets, but the coordinator cannot read the table. */
    private void killDuringFirstCommit() throws Exception {
        produce(broker, nextBatch());
        eventually(() ->
                assertThat(temp.resolve("db/events/metadata/version-hint.text")).exists());
        eventually(
                () -> assertThat(command(0, "connectors --list -o json --connect " + broker.field("connect") + login))
                        .contains("\"lag\":" + BATCH));
        Path metadata = temp.resolve("db/events/metadata/v1.metadata.json");
        byte[] intact = Files.readAllBytes(metadata);
        Files.writeString(metadata, "damaged");
        // On a busy machine, the task's three logins advance only with its polls, which are five seconds apart.
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(
                                command(0, "connectors --offsets lake --connect " + broker.field("connect") + login))
                        .contains("kafka_offset=" + BATCH));
        broker.kill();
        Files.write(metadata, intact);
        machine.environment.put("INTERVAL", "1000");
        broker = machine.start(BROKER + options);
    }

    @Test
    void mirrorMakerCopiesRecordsAndTheOffsetsOfGroups() throws Throwable {
        install("connect-mirror");
        var far = machine.start("broker --data far --listen 127.0.0.1:0");
        produce(far, nextBatch());
        command(0, "consume --topic events --group readers --from-beginning -e --bootstrap " + far.field("kafka"));
        String both = """
                key.converter=org.apache.kafka.connect.converters.ByteArrayConverter
                value.converter=org.apache.kafka.connect.converters.ByteArrayConverter
                topics=events
                replication.factor=1
                offset-syncs.topic.replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                emit.checkpoints.interval.seconds=1
                sync.group.offsets.enabled=true
                sync.group.offsets.interval.seconds=1
                target.cluster.bootstrap.servers=${worker:bootstrap.servers}
                source.consumer.isolation.level=read_committed
                source.cluster.alias=far
                source.cluster.bootstrap.servers=""" + far.field("kafka");
        start(
                machine.write(
                        "records.properties",
                        "connector.class=MirrorSourceConnector",
                        "exactly.once.support=required",
                        both),
                machine.write("groups.properties", "connector.class=MirrorCheckpointConnector", both),
                machine.write("beats.properties", "connector.class=MirrorHeartbeatConnector", both));

        assertThat(copyThroughAKill(batch -> produce(far, batch), () -> consume("far.events")))
                .isEqualTo(written);

        String near = " --bootstrap " + broker.field("kafka");
        eventually(() -> assertThat(command(0, "groups --describe --group readers" + near))
                .contains("far.events"));
        command(0, "consume --topic heartbeats --from-beginning --max-messages 1 --timeout-ms 60000" + near);
    }

    @Test
    void mongoDbCopiesACollection() throws Throwable {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "mongod"))),
                "mongod is not on the PATH");
        Path plugin = install("mongo-kafka-connect");
        String address = FreePorts.nextAddress();
        Files.createDirectory(temp.resolve("db"));
        machine.start(
                List.of(("mongod --replSet rs --dbpath db --nounixsocket --bind_ip " + address.replace(":", " --port "))
                        .split(" ")));
        String uri = "mongodb://" + address + "/?directConnection=true";
        try (var mongo = new PluginLibrary(plugin);
                var client = (AutoCloseable) mongo.type("com.mongodb.client.MongoClients")
                        .call("create", uri)
                        .value()) {
            Handle admin = new Handle(client).call("getDatabase", "admin");
            Handle shop = new Handle(client).call("getDatabase", "shop");
            run(mongo, admin, "{replSetInitiate: {}}");
            eventually(() -> assertThat(run(mongo, admin, "{hello: 1}").get("isWritablePrimary"))
                    .isEqualTo(true));
            run(mongo, shop, "{create: 'events'}");
            String both = String.join("\n", "connection.uri=" + uri, "database=shop", TestPlugins.STRINGS);
            start(machine.write("in.properties", both, """
                            connector.class=com.mongodb.kafka.connect.MongoSourceConnector
                            collection=events
                            publish.full.document.only=true"""), machine.write("out.properties", both, """
                            connector.class=com.mongodb.kafka.connect.MongoSinkConnector
                            topics=shop.events
                            collection=copy"""));

            List<String> copied =
                    copyThroughAKill(batch -> run(mongo, shop, "{insert: 'events', documents: " + batch + "}"), () -> {
                        var cursor = (Map<?, ?>) run(mongo, shop, "{find: 'copy', batchSize: 1000000}")
                                .get("cursor");
                        return ((List<?>) cursor.get("firstBatch"))
                                .stream()
                                        .map(row -> record(((Map<?, ?>) row).get("n")))
                                        .toList();
                    });

            assertThat(copied).doesNotHaveDuplicates();
            assertThat(consume("shop.events")).hasSameSizeAs(written);
        }
    }

    private static Map<?, ?> run(PluginLibrary mongo, Handle database, String json) throws Exception {
        Handle document = mongo.type("org.bson.Document").call("parse", json);
        return (Map<?, ?>) database.call("runCommand", document.value()).value();
    }

    @Test
    void camelWritesAFile() throws Throwable {
        install("camel-kafka-connector");
        start(machine.write("out.properties", TestPlugins.STRINGS, """
                connector.class=org.apache.camel.kafkaconnector.CamelSinkConnector
                topics=events
                camel.sink.url=file:out?fileName=copy&fileExist=Append"""));

        copyThroughAKill(
                batch -> produce(broker, batch),
                () -> List.of(String.join("", machine.lines("out/copy")).split("(?<=})")));
    }

    private static String documented(String page, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(Path.of("../../docs", page)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private Path install(String artifact) throws Exception {
        String install =
                documented("reference/compatibility.md", "(connectors --install \\S+:" + artifact + ":(.*\\\\\n)*.*)");
        machine.start(install.replace("\\\n", "")).awaitExit(0);
        return temp.resolve("plugins").toFile().listFiles()[0].toPath();
    }

    private void start(Path... connectors) throws IOException {
        broker = machine.start(BROKER + options);
        for (Path file : connectors) {
            command(0, "connectors --apply " + file + " --connect " + broker.field("connect") + login);
        }
    }

    /** Returns the records of the target when none is missing. */
    private List<String> copyThroughAKill(ThrowingConsumer<List<String>> source, Callable<List<String>> target)
            throws Throwable {
        eventually(() -> {
            source.accept(nextBatch());
            assertThat(target.call()).hasSizeGreaterThan(40 * BATCH);
        });
        source.accept(nextBatch());
        broker.kill();
        broker = machine.start(BROKER + options);
        source.accept(nextBatch());
        eventually(() -> assertThat(new HashSet<>(target.call())).isEqualTo(new HashSet<>(written)));
        assertThat(command(0, "connectors --list --connect " + broker.field("connect") + login))
                .doesNotContain("FAILED");
        return target.call();
    }

    private List<String> nextBatch() {
        List<String> batch = IntStream.range(written.size(), written.size() + BATCH)
                .mapToObj(RealPluginsIT::record)
                .toList();
        written.addAll(batch);
        return batch;
    }

    private static String record(Object number) {
        return "{\"n\":" + number + "}";
    }

    private void produce(Machine.Running to, List<String> batch) throws IOException {
        command(
                0,
                "produce --topic events --lines " + Files.write(temp.resolve("batch"), batch) + " --bootstrap "
                        + to.field("kafka") + login);
    }

    private List<String> consume(String topic) throws IOException {
        return command(
                        0,
                        "consume --from-beginning -e --isolation-level read_committed --topic " + topic
                                + " --bootstrap " + broker.field("kafka"))
                .lines()
                .filter(line -> line.startsWith("{"))
                .toList();
    }
}

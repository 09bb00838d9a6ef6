package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.jdbc.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of samples/postgres/README.md, adds a column, and kills the pipeline while both tables change. */
class PostgresSampleIT {
    private static final Path SAMPLES = Path.of("../../samples").toAbsolutePath();
    private static final String JOIN = "SELECT o.*, name FROM orders o JOIN customers c ON c.id = customer ORDER BY 1";
    private static final String REPORT = "SELECT * FROM report ORDER BY 1";

    /** Replaces the sink of the sample. */
    private static final String SINK_OF_DEBEZIUM = """
            sink.report.connector.class=io.debezium.connector.jdbc.JdbcSinkConnector
            sink.report.topics=report
            sink.report.key.converter=StringConverter
            sink.report.value.converter=AvroConverter
            sink.report.transforms=number,id
            sink.report.transforms.number.type=org.apache.kafka.connect.transforms.Cast$Key
            sink.report.transforms.number.spec=int64
            sink.report.transforms.id.type=org.apache.kafka.connect.transforms.HoistField$Key
            sink.report.transforms.id.field=id
            sink.report.connection.url=jdbc:postgresql://127.0.0.1:${env:PGPORT}/reports
            sink.report.connection.username=${env:PGUSER}
            sink.report.connection.password=${env:PGPASSWORD}
            sink.report.insert.mode=upsert
            sink.report.primary.key.mode=record_key
            sink.report.delete.enabled=true
            sink.report.schema.evolution=basic
            """;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private long nextOrder = 4;
    private boolean hasNotes;
    private boolean usesSinkOfDebezium;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path temp;

    @Test
    @Tag("soak")
    void theTablesAreEqualAfterManyKills() throws Exception {
        run(Soak.size(10, 2), false);
    }

    @Test
    @Tag("soak")
    void theTablesAreEqualAtTheEndOfARunAndAfterARecalculation() throws Exception {
        run(0, true);
    }

    @Test
    @Tag("soak")
    void theTablesAreEqualWithTheSinkOfDebezium() throws Exception {
        usesSinkOfDebezium = true;
        run(Soak.size(5, 1), false);
    }

    private void run(int kills, boolean isEnded) throws Exception {
        List<String> blocks = Pattern.compile("(?s)```sh\n(.*?)\n```")
                .matcher(Files.readString(SAMPLES.resolve("postgres/README.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        Files.createSymbolicLink(temp.resolve("samples"), SAMPLES);
        Files.createSymbolicLink(
                Files.createDirectory(temp.resolve("bin")).resolve("splashdam"),
                Machine.INSTALLATION.resolve("bin/splashdam"));
        try (var postgres = Postgres.start();
                var machine = new Machine(temp)) {
            String address = FreePorts.nextAddress();
            machine.environment.putAll(Map.of(
                    "PGHOST",
                    "127.0.0.1",
                    "PGPORT",
                    "" + postgres.port(),
                    "PGUSER",
                    "splashdam",
                    "PGPASSWORD",
                    "unchecked",
                    "SPLASHDAM_CONNECT",
                    address));
            machine.start(List.of("sh", "-ec", blocks.get(1))).awaitExit(0);
            String serve = blocks.get(2)
                    .replace("bin/splashdam ", "")
                    .replace("&", "--listen 0 --schemas 127.0.0.1:0 --set connect=" + address);
            if (usesSinkOfDebezium) {
                machine.start("connectors --install io.debezium:debezium-connector-jdbc:3.5.0.Final")
                        .awaitExit(0);
                String sample = Files.readString(SAMPLES.resolve("postgres/orders.properties"));
                machine.write("orders.properties", sample.replaceAll("(?m)^sink\\..*", ""), SINK_OF_DEBEZIUM);
                serve = serve.replace("samples/postgres/", "");
            }
            assertThat(blocks.get(4)).startsWith("kill -9").endsWith(blocks.get(2));
            try (Connection shop = connect(postgres, "shop");
                    Connection reports = connect(postgres, "reports")) {
                var pipeline = machine.start(serve);
                pipeline.field("connect");
                try (Statement sql = shop.createStatement()) {
                    assertThatThrownBy(() -> sql.execute("TRUNCATE orders")).hasMessageContaining("use DELETE");
                }
                // These orders stay in the store with the first schema.
                changeUntilCopied(shop, reports);
                awaitEqual(shop, reports);
                assertThat(machine.start(List.of("sh", "-ec", blocks.get(3))).awaitExit(0))
                        .containsPattern("orders-shop +source +PostgresConnector +RUNNING");
                hasNotes = true;
                for (int kill = 0; kill < kills; kill++) {
                    changeUntilCopied(shop, reports);
                    pipeline.kill();
                    machine.start(List.of(
                                    "sh", "-ec", blocks.get(4).lines().toList().get(1)))
                            .awaitExit(0);
                    change(shop);
                    pipeline = machine.start(serve);
                }
                changeUntilCopied(shop, reports);
                awaitEqual(shop, reports);
                machine.start(List.of("bash", "-ec", blocks.get(5))).awaitExit(0);
                assertThat(rows(reports, REPORT))
                        .anyMatch(row -> String.valueOf(row.get("note")).startsWith("note"));
                String registry = " --schemas " + pipeline.field("schemas");
                // Each change of an order has new cents, so a repeated change would be an equal record.
                assertThat(Machine.command(
                                        0,
                                        "consume --topic shop.public.orders --from-beginning -e --isolation-level read_committed --bootstrap "
                                                + pipeline.field("kafka") + registry)
                                .lines()
                                .filter(line -> line.contains("cents")))
                        .hasSizeGreaterThan((int) nextOrder)
                        .doesNotHaveDuplicates();
                pipeline.stop();
                if (isEnded) {
                    change(shop);
                    machine.start(serve.replaceFirst("^serve", "run") + " --set source.shop.end.quiet.ms=5000")
                            .awaitExit(0);
                    assertThat(rows(reports, REPORT)).isEqualTo(rows(shop, JOIN));
                    rereadAsDocumented(machine, shop);
                    assertThat(rows(reports, REPORT))
                            .as("after a recalculation")
                            .isEqualTo(rows(shop, JOIN));
                }
            }
        }
    }

    private void rereadAsDocumented(Machine machine, Connection shop) throws Exception {
        change(shop);
        assertThat(rows(shop, "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"))
                .hasSize(1);
        machine.start("recalculate samples/postgres/orders.properties --embedded data --reread shop"
                        + " --allow source.shop --set sink.report.table.owned=true --set source.shop.end.quiet.ms=5000")
                .awaitExit(0);
    }

    private static Connection connect(Postgres postgres, String database) throws SQLException {
        return DriverManager.getConnection(postgres.url().replaceFirst("postgres$", database), "splashdam", "");
    }

    private void awaitEqual(Connection shop, Connection reports) {
        eventually(() -> assertThat(rows(reports, REPORT))
                .as("repeat with: mvn -pl tests/connect -am verify -Dtest=PostgresSampleIT -Dseed=" + seed)
                .isNotEmpty()
                .isEqualTo(rows(shop, JOIN)));
    }

    /** Returns while the latest changes are still on their way. */
    private void changeUntilCopied(Connection shop, Connection reports) {
        long first = nextOrder;
        eventually(() -> {
            change(shop);
            assertThat(rows(reports, REPORT.replace("ORDER", "WHERE id > " + (first + 100) + " ORDER")))
                    .isNotEmpty();
        });
    }

    private void change(Connection shop) throws SQLException {
        try (Statement sql = shop.createStatement()) {
            for (int i = 0; i < 20; i++) {
                int customer = random.nextInt(30);
                long order = random.nextLong(nextOrder);
                sql.execute("INSERT INTO orders VALUES (" + nextOrder++ + ", " + customer
                        + (hasNotes && i % 2 == 0 ? ", 0, 'note " + i + "')" : ", 0)"));
                sql.execute(
                        switch (random.nextInt(8)) {
                            case 0 -> "DELETE FROM customers WHERE id = " + customer;
                            case 1, 2 -> "DELETE FROM orders WHERE id = " + order;
                            case 3, 4 ->
                                "UPDATE orders SET cents = cents + 1, customer = " + customer + " WHERE id = " + order;
                            default ->
                                "INSERT INTO customers VALUES (" + customer + ", 'n" + nextOrder
                                        + "') ON CONFLICT (id) DO UPDATE SET name = excluded.name";
                        });
            }
        }
    }

    /** Returns the values by the names of their columns, whose order differs between the tables. */
    private static List<Map<String, Object>> rows(Connection database, String query) throws SQLException {
        try (Statement sql = database.createStatement();
                ResultSet result = sql.executeQuery(query)) {
            List<Map<String, Object>> rows = new ArrayList<>();
            while (result.next()) {
                Map<String, Object> row = new TreeMap<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.put(result.getMetaData().getColumnLabel(i), result.getObject(i));
                }
                rows.add(row);
            }
            return rows;
        }
    }
}

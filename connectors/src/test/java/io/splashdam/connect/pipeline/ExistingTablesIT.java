package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.Delivery;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.jdbc.Mysql;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads and writes tables that their owner has created, or an earlier version. */
class ExistingTablesIT {
    sealed interface Event {}

    record Deposit(int id, long cents) implements Event {}

    record Withdrawal(int id, long cents) implements Event {}

    record Invoice(
            int id,
            @JsonFormat(pattern = "dd/MM/yyyy") LocalDate due,
            @JsonFormat(pattern = "dd/MM/yyyy") Optional<LocalDate> sent,
            @JsonFormat(timezone = "Asia/Tokyo") Instant paidAt) {}

    record Flags(int id, int active, boolean paid) {}

    @TempDir
    Path temp;

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("out.db");
    }

    private PipelineBuilder pipeline(String id) {
        return Pipeline.builder(id).set("state.dir", temp.resolve("state"));
    }

    private PipelineBuilder reading(String csv) throws IOException {
        Path input = Files.writeString(temp.resolve("in.csv"), csv);
        return pipeline("write").source("in", LogFiles.of(input).as(CsvLines.of("id")));
    }

    private static void run(PipelineBuilder pipeline) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.run(new RunOptions().closeWindows());
        }
    }

    private <T> List<T> read(Database database, String table, Class<T> type) throws InterruptedException {
        List<T> rows = new CopyOnWriteArrayList<>();
        run(pipeline("read")
                .source("in", JdbcTableSource.of(database, table))
                .application(
                        "collect",
                        builder -> builder.stream("in", Consumed.of(type)).foreach((key, row) -> rows.add(row))));
        return rows;
    }

    @Test
    void aTableNeedsNoColumnForTheClassOfASealedTypeButANewTableGetsOne() throws Exception {
        Database sqlite = Database.at(url());
        try (Connection connection = DriverManager.getConnection(url())) {
            Tables.execute(connection, "CREATE TABLE deposits (id INT PRIMARY KEY, cents BIGINT)");

            run(reading("id,cents\n1,5\n")
                    .application(
                            "copy",
                            builder -> builder.withTypes(Event.class).stream("in", Consumed.of(Deposit.class))
                                    .mapValues(deposit -> new Deposit(deposit.id(), 2 * deposit.cents()))
                                    .to("out"))
                    .sink("old", "out", JdbcSink.into(sqlite, "deposits"))
                    .sink("new", "out", JdbcSink.into(sqlite, "events").creatingTable()));

            assertThat(Tables.rows(connection, "SELECT cents FROM deposits")).containsExactly("10");
            assertThat(Tables.rows(connection, "SELECT name || ' ' || type FROM pragma_table_info('events')"))
                    .containsExactly("@type TEXT", "id INT", "cents BIGINT");
        }
    }

    @Test
    void aTimeWithAFormatReachesItsColumnAsTheSameTime() throws Exception {
        Postgres postgres = Postgres.shared();
        try (Connection connection = postgres.connect()) {
            Tables.execute(
                    connection,
                    "CREATE TABLE formatted (id int PRIMARY KEY, due date, sent date, paid_at timestamptz)");

            run(reading("id,due,sent,paid_at\n1,01/02/2026,03/01/2026,2026-01-01 09:00:00\n")
                    .application(
                            "copy",
                            builder -> builder.stream("in", Consumed.of(Invoice.class))
                                    .to("out"))
                    .sink("out", JdbcSink.into(postgres.database(), "formatted")));

            String times = "SELECT concat_ws(' ', due, sent, paid_at AT TIME ZONE 'UTC') FROM formatted";
            assertThat(Tables.rows(connection, times)).containsExactly("2026-02-01 2026-01-03 2026-01-01 00:00:00");
        }
        assertThat(read(postgres.database(), "formatted", Invoice.class))
                .containsExactly(new Invoice(
                        1,
                        LocalDate.of(2026, 2, 1),
                        Optional.of(LocalDate.of(2026, 1, 3)),
                        Instant.parse("2026-01-01T00:00:00Z")));
    }

    @Test
    void aBooleanOfSqliteFitsANumberAndABoolean() throws Exception {
        try (Connection connection = DriverManager.getConnection(url())) {
            Tables.execute(connection, "CREATE TABLE flags (id INT PRIMARY KEY, active BOOLEAN, paid BOOLEAN)");
            Tables.execute(connection, "INSERT INTO flags VALUES (1, TRUE, TRUE)");
        }

        assertThat(read(Database.at(url()), "flags", Flags.class)).containsExactly(new Flags(1, 1, true));
    }

    record Payment(
            int id, Instant at, LocalDateTime local, BigInteger serial, float share, boolean paid, List<String> tags) {}

    @Test
    void aTableOfMariaDbIsReadBackIntoItsClass() throws Exception {
        Database database = Database.at(Mysql.sharedMariaDb().newUrl("mariadb"));
        var payment = new Payment(
                1,
                Instant.parse("2027-01-02T10:00:00.250Z"),
                LocalDateTime.parse("2027-01-02T11:00"),
                BigInteger.TEN.pow(20),
                0.1f,
                true,
                List.of("a"));

        run(reading("id\n1\n")
                .application(
                        "copy",
                        builder -> builder.stream("in", Consumed.of(Map.class))
                                .mapValues(_ -> payment)
                                .to("out", Produced.with(Serdes.String(), JsonSerde.of(Payment.class))))
                .sink("out", JdbcSink.into(database, "payments").upserting("id").creatingTable()));

        assertThat(read(database, "payments", Payment.class)).containsExactly(payment);
    }

    record Refund(int id, Instant paidAt, LocalDateTime local, BigInteger serial) {}

    record LocalRefund(int id, LocalDateTime paidAt) {}

    @Test
    void aSinkKeepsTheFormInWhichOthersReadAnOlderTableOfMariaDb() throws Exception {
        String url = Mysql.sharedMariaDb().newUrl("mariadb");
        try (Connection connection = DriverManager.getConnection(url)) {
            Tables.execute(
                    connection,
                    "CREATE TABLE refunds (id INT NOT NULL, paid_at DATETIME(6), local DATETIME(6), serial DECIMAL(65, 30),"
                            + " PRIMARY KEY (id), CONSTRAINT splashdam_0123456789abcdef CHECK (1 = 1))");
            Tables.execute(
                    connection, "INSERT INTO refunds VALUES (1, '2027-01-02 10:00:00', '2027-01-02 11:00:00', 1e20)");
        }

        run(reading("id,paidAt,local,serial\n2,2027-01-02T10:00:00Z,2027-01-02T11:00:00,100000000000000000000\n")
                .sink(
                        "in",
                        JdbcSink.into(Database.at(url), "refunds")
                                .upserting("id")
                                .creatingTable(),
                        Refund.class));

        LocalDateTime paidAt = LocalDateTime.parse("2027-01-02T10:00");
        assertThat(read(Database.at(url), "refunds", LocalRefund.class))
                .extracting(LocalRefund::paidAt)
                .containsExactly(paidAt, paidAt);
    }

    @Test
    void aTableOfMariaDbMayHaveAKeyOfFourTexts() throws Exception {
        Database database = Database.at(Mysql.sharedMariaDb().newUrl("mariadb"));
        JdbcSink sink = JdbcSink.into(database, "made").upserting("a", "b", "c", "d", "n");

        assertThat(Delivery.deliver(sink.creatingTable(), "{\"a\":\"1\",\"b\":\"2\",\"c\":\"3\",\"d\":\"4\",\"n\":5}"))
                .isEmpty();
    }
}

package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.file.FileTail;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Source;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Creates tables for records of a known class, and reads the tables into the same class. */
class RecordTablesIT {
    record Price(int id, BigDecimal unitPrice, boolean paid) {}

    record Visit(int id, Instant at) {}

    @TempDir
    Path temp;

    private Database sqlite() {
        return Database.at("jdbc:sqlite:" + temp.resolve("out.db"));
    }

    private PipelineBuilder reading(String id, List<String> lines) throws IOException {
        Path input = Files.write(temp.resolve(id + ".jsonl"), lines);
        return Pipeline.builder(id)
                .set("state.dir", temp.resolve("state"))
                .source("in", FileTail.of(input).as(new JsonLines(null)));
    }

    private static void run(PipelineBuilder pipeline) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.runToEnd();
        }
    }

    private static List<String> read(Database database, String table) throws IOException {
        CollectingOutput output = new CollectingOutput();
        try (Source source = JdbcTableSource.of(database, table).once().open(Map.of())) {
            while (!source.isExhausted()) {
                source.poll(output, 1 << 20);
            }
        }
        return output.values;
    }

    @Test
    void aCreatedTableHasTheTypesOfTheClassAndIsReadIntoEqualRecords() throws Exception {
        Postgres postgres = Postgres.shared();
        PipelineBuilder pipeline = reading("every", EveryType.lines())
                .application(
                        "copy",
                        builder -> builder.stream("in", Consumed.of(EveryType.class))
                                .to("out"));
        Map<String, Database> databases = Map.of("sqlite", sqlite(), "postgres", postgres.database());
        databases.forEach((name, database) -> pipeline.sink(
                name,
                "out",
                JdbcSink.into(database, "every_type").replacing("id").creatingTable()));

        run(pipeline);

        for (Database database : databases.values()) {
            EveryType.assertRows(read(database, "every_type"));
        }
        try (Connection connection = postgres.connect()) {
            String types = "SELECT udt_name FROM information_schema.columns WHERE table_name = 'every_type'"
                    + " ORDER BY ordinal_position";
            assertThat(String.join(" ", Tables.rows(connection, types)))
                    .isEqualTo("int4 bool int4 int8 float4 float8 numeric numeric text text uuid bytea timestamptz date"
                            + " time timestamp text text text jsonb jsonb jsonb int8");
        }
    }

    private List<String> guessesOf(PipelineBuilder pipeline) throws InterruptedException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.splashdam.connect.jdbc");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            run(pipeline);
        } finally {
            logger.detachAppender(log);
        }
        return log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains("guessed"))
                .toList();
    }

    private JdbcSink table(Database database, String name) {
        return JdbcSink.into(database, name).replacing("id").creatingTable();
    }

    @Test
    void aDeclaredClassConvertsTextsAndOnlyASinkWithoutOneSaysThatItGuesses() throws Exception {
        PipelineBuilder pipeline = reading("prices", List.of("{\"id\":\"1\",\"unit_price\":\"9.5\",\"paid\":\"true\"}"))
                .sink("in", table(sqlite(), "declared"), Price.class)
                .sink("other", "in", table(sqlite(), "unknown"));

        assertThat(guessesOf(pipeline))
                .singleElement(as(STRING))
                .contains("[id, unit_price, paid] of table unknown", "value.class", "sink(topic, sink, Row.class)");
        assertThat(read(sqlite(), "declared")).containsExactly("{\"id\":1,\"unit_price\":9.5,\"paid\":1}");
    }

    @Test
    void aValueThatItsColumnWouldRoundIsRefusedByName() throws Exception {
        Postgres postgres = Postgres.shared();
        String third = "{\"id\":1,\"unitPrice\":0.33333333333333333333,\"paid\":true}";
        String nanos = "{\"id\":1,\"at\":\"2027-01-02T10:00:00.123456789Z\"}";

        assertThatThrownBy(() -> run(reading("a", List.of(third)).sink("in", table(sqlite(), "thirds"), Price.class)))
                .hasMessageContainingAll("column unit_price", "0.33333333333333333333", "type TEXT to keep it");
        assertThatThrownBy(() ->
                        run(reading("b", List.of(nanos)).sink("in", table(postgres.database(), "nanos"), Visit.class)))
                .hasMessageContainingAll("column at", "00.123456789Z", "precision 3");

        try (Connection lite = DriverManager.getConnection("jdbc:sqlite:" + temp.resolve("out.db"));
                Connection server = postgres.connect()) {
            Tables.execute(lite, "CREATE TABLE kept (id INT PRIMARY KEY, unit_price TEXT, paid BOOLEAN)");
            Tables.execute(server, "CREATE TABLE millis (id INT PRIMARY KEY, at timestamptz(3))");
        }
        run(reading("c", List.of(third)).sink("in", table(sqlite(), "kept"), Price.class));
        run(reading("d", List.of(nanos)).sink("in", table(postgres.database(), "millis"), Visit.class));
        assertThat(read(sqlite(), "kept")).singleElement(as(STRING)).contains("0.33333333333333333333");
        assertThat(read(postgres.database(), "millis"))
                .singleElement(as(STRING))
                .contains("10:00:00.123+00:00");
    }
}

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
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KeyValue;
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

/** Creates tables for records of a known class. {@code RecordMatrixIT} passes all types through them. */
class RecordTablesIT {
    record Price(int id, BigDecimal unitPrice, boolean paid) {}

    record Visit(int id, Instant at) {}

    sealed interface State permits Waiting, Paid {}

    record Waiting(int id, String reason) implements State {}

    record Paid(int id, BigDecimal amount) implements State {}

    @TempDir
    Path temp;

    private Database sqlite() {
        return Database.at("jdbc:sqlite:" + temp.resolve("out.db"));
    }

    private PipelineBuilder reading(String id, List<String> lines) throws IOException {
        Path input = Files.write(temp.resolve(id + ".jsonl"), lines);
        return Pipeline.builder(id)
                .set("state.dir", temp.resolve("state"))
                .source("in", LogFiles.of(input).as(new JsonLines(null)));
    }

    private static void run(PipelineBuilder pipeline) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.run(new RunOptions().closeWindows());
        }
    }

    private static List<String> read(Database database, String table) throws IOException {
        CollectingOutput output = new CollectingOutput();
        try (Polled source =
                TestSource.of(JdbcTableSource.of(database, table)).once().open(Map.of())) {
            while (!source.isExhausted()) {
                source.poll(output, 1 << 20);
            }
        }
        return output.values;
    }

    private List<String> warningsOf(PipelineBuilder pipeline, String word) throws InterruptedException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.splashdam.connect.internal.jdbc");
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
                .filter(line -> line.contains(word))
                .toList();
    }

    private JdbcSink table(Database database, String name) {
        return JdbcSink.into(database, name).upserting("id").creatingTable();
    }

    @Test
    void aDeclaredClassConvertsTextsAndOnlyASinkWithoutOneSaysThatItGuesses() throws Exception {
        PipelineBuilder pipeline = reading("prices", List.of("{\"id\":\"1\",\"unit_price\":\"9.5\",\"paid\":\"true\"}"))
                .sink("in", table(sqlite(), "declared"), Price.class)
                .sink("other", "in", table(sqlite(), "unknown"));

        assertThat(warningsOf(pipeline, "guessed"))
                .singleElement(as(STRING))
                .contains("[id, unit_price, paid] of table unknown", "value.class", "sink(topic, sink, Row.class)");
        assertThat(read(sqlite(), "declared")).containsExactly("{\"id\":1,\"unit_price\":9.5,\"paid\":1}");
    }

    @Test
    void aDecimalThatSqliteWouldRoundIsRefusedWithARemedy() throws Exception {
        String third = "{\"id\":1,\"unitPrice\":0.33333333333333333333,\"paid\":true}";

        assertThatThrownBy(() -> run(reading("a", List.of(third)).sink("in", table(sqlite(), "thirds"), Price.class)))
                .hasMessageContainingAll("column unit_price", "0.33333333333333333333", "type TEXT to keep it");

        try (Connection lite = DriverManager.getConnection("jdbc:sqlite:" + temp.resolve("out.db"))) {
            Tables.execute(lite, "CREATE TABLE kept (id INT PRIMARY KEY, unit_price TEXT, paid BOOLEAN)");
        }
        run(reading("c", List.of(third)).sink("in", table(sqlite(), "kept"), Price.class));
        assertThat(read(sqlite(), "kept")).singleElement(as(STRING)).contains("0.33333333333333333333");
    }

    @Test
    void nanosecondsAreRoundedWithOneWarningUnlessTheColumnDecides() throws Exception {
        Postgres postgres = Postgres.shared();
        try (Connection server = postgres.connect()) {
            Tables.execute(server, "CREATE TABLE millis (id INT PRIMARY KEY, at timestamptz(3))");
            Tables.execute(server, "CREATE TABLE nanos (id INT PRIMARY KEY, at text)");
        }
        String line = "{\"id\":1,\"at\":\"2027-01-02T10:00:00.123456789Z\"}";
        PipelineBuilder pipeline = reading("visits", List.of(line, line));
        for (String name : List.of("millis", "micros", "nanos")) {
            pipeline.sink(name, "in", table(postgres.database(), name), Visit.class);
        }

        assertThat(warningsOf(pipeline, "rounds"))
                .singleElement(as(STRING))
                .contains("column at of table micros", "00.123456789Z", "type text");
        assertThat(read(postgres.database(), "millis"))
                .singleElement(as(STRING))
                .contains("00.123+00:00");
        assertThat(read(postgres.database(), "micros"))
                .singleElement(as(STRING))
                .contains("00.123457+00:00");
        assertThat(read(postgres.database(), "nanos")).containsExactly(line);
    }

    @Test
    void aMemberOfASealedTypeReplacesTheWholeRowAndNeedsOnlyItsOwnColumns() throws Exception {
        try (Connection lite = DriverManager.getConnection("jdbc:sqlite:" + temp.resolve("out.db"))) {
            Tables.execute(lite, "CREATE TABLE payments (id INT PRIMARY KEY, amount NUMERIC)");
        }
        List<String> lines = List.of("{\"id\":1,\"reason\":\"card\"}", "{\"id\":1,\"amount\":9.5}");
        PipelineBuilder pipeline = reading("states", lines)
                .application("copy", builder -> {
                    var states = builder.withTypes(State.class).stream("in", Consumed.of(State.class));
                    states.map(KeyValue::pair).to("states");
                    states.map(KeyValue::pair)
                            .filter((key, state) -> state instanceof Paid)
                            .to("payments");
                })
                .sink("states", table(sqlite(), "states"))
                .sink("payments", JdbcSink.into(sqlite(), "payments"));

        assertThat(warningsOf(pipeline, "guessed")).isEmpty();
        assertThat(read(sqlite(), "states"))
                .containsExactly("{\"id\":1,\"@type\":\"Paid\",\"reason\":null,\"amount\":9.5}");
        assertThat(read(sqlite(), "payments")).containsExactly("{\"id\":1,\"amount\":9.5}");
    }
}

package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Combines recalculations with resets, acceptances, and changes that the user makes to the targets of sinks. */
@Timeout(120)
class TargetsAndEffectsIT {
    private static final Shop SHOP = Shop.FIRST;

    private final Splashdam splashdam = Splashdam.inMemory();
    private ShopFiles input;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        input = new ShopFiles(directory);
        input.add("march", "s1", 0, 1200);
        input.add("march", "s2", 2, 500);
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void renamedApplicationDoesNotRepeatItsCalls() throws Exception {
        var calls = new LongAdder();
        Function<String, PipelineBuilder> named = name -> orders().application(name, builder -> {
                    var orders = builder.withTypes().stream("orders", Consumed.of(String.class));
                    orders.foreach((shop, order) -> calls.increment());
                    orders.to("sent");
                })
                .recalculateOnChange();
        run(named.apply("mail"));

        assertThatThrownBy(() -> run(named.apply("letters").set("code.version", "2")))
                .hasMessageContainingAll("app.letters", "foreach");
        run(named.apply("letters"));

        assertThat(calls.sum()).isEqualTo(2);
    }

    @Test
    void resultsThatAreAboutToBeReplacedCannotBeAccepted() throws Exception {
        run(program(SHOP));
        change(program(SHOP.withFactor(2)), Pipeline::recalculate);

        assertThatThrownBy(() -> change(program(SHOP), Pipeline::accept))
                .hasMessageContaining("finish it with `pipeline.recalculate()`");
    }

    @Test
    void tableThatIsAcceptedBeforeItIsReadStaysAccepted() throws Exception {
        run(program(SHOP));
        ShopFiles.Results before = input.found(SHOP);
        input.cities.put("s2", "Bodo");
        input.writeShops();

        change(program(SHOP), Pipeline::accept);

        assertThat(run(program(SHOP).recalculateOnChange()).differences()).isEmpty();
        assertThat(input.found(SHOP)).isEqualTo(before);
    }

    @Test
    void removedFolderIsWrittenAgainUnlessThatIsAccepted() throws Exception {
        Shop shop = SHOP.withLargeCents(600);
        Path folder = input.directory.resolve("large");
        run(program(shop));

        Files.move(folder, folder.resolveSibling("first"));
        assertThat(run(program(shop)).toString()).contains("sink.files is stale", "has been removed");
        assertThat(run(program(shop).recalculateOnChange()).recalculation().parts())
                .containsExactly("sink.files");
        expectFresh(shop);

        Files.move(folder, folder.resolveSibling("second"));
        change(program(shop), Pipeline::accept);
        assertThat(run(program(shop).recalculateOnChange()).recalculation()).isEqualTo(Recalculation.NONE);
    }

    @Test
    void tableThatTheUserHasEmptiedGetsAllRowsAgain() throws Exception {
        execute("CREATE TABLE copies (id, cents)");
        run(orders().sink("orders", JdbcSink.into(database(), "copies", List.of("id"))));
        PipelineBuilder wider = orders().sink("orders", JdbcSink.into(database(), "copies", List.of("id", "cents")))
                .recalculateOnChange();
        assertThatThrownBy(() -> run(wider)).hasMessageContaining("empty the table");

        execute("DELETE FROM copies");

        assertThat(run(wider).differences()).isEmpty();
        assertThat(input.rows("copies", "id, cents")).containsExactly("o1000,1200", "o1001,500");
    }

    @Test
    void sinkThatContinuesKeepsItsDeadLetters() throws Exception {
        execute("CREATE TABLE copies (id PRIMARY KEY, shop, cents CHECK (cents + 0 > 600))");
        var settings =
                ConnectSettings.parse(Map.of("errors.tolerance", "all", "errors.dead.letter.queue.topic.name", "bad"));
        Function<List<String>, PipelineBuilder> copying = columns -> orders().sink(
                        "copies",
                        List.of("orders"),
                        JdbcSink.into(database(), "copies", columns).upserting("id"),
                        settings)
                .recalculateOnChange();
        run(copying.apply(List.of("id", "cents")));
        LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
        long end = log.endOffset(new TopicPartition("bad", 0));

        run(copying.apply(List.of("id", "shop", "cents")));

        assertThat(log.endOffset(new TopicPartition("bad", 0))).isPositive().isEqualTo(end);
    }

    @Test
    void changesOfATableThatAreReadAsEventsAreNotLostUnasked() throws Exception {
        execute("CREATE TABLE prices (item TEXT PRIMARY KEY, cents INT)");
        execute("INSERT INTO prices VALUES ('tea', 300)");
        Function<String, PipelineBuilder> writing = output -> Pipeline.builder("prices")
                .source("prices", JdbcTableSource.of(database(), "prices"))
                .application(
                        "log",
                        builder -> builder.withTypes().stream("prices", Consumed.of(String.class))
                                .to(output))
                .recalculateOnChange();
        run(writing.apply("changes"));
        execute("UPDATE prices SET cents = 350");
        run(writing.apply("changes"));

        assertThat(run(writing.apply("history")).application("log").written()).isEqualTo(2);
        assertThatThrownBy(() -> change(
                        writing.apply("history"),
                        pipeline -> pipeline.recalculate(new RecalculateOptions().reread("prices"))))
                .hasMessageContaining("earlier version");
    }

    private PipelineBuilder program(Shop shop) {
        return shop.pipeline(input.directory);
    }

    private PipelineBuilder orders() {
        return Pipeline.builder("orders")
                .set("state.dir", input.directory.resolve("state").toString())
                .source(
                        "orders",
                        DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("shop")));
    }

    private Database database() {
        return Database.at("jdbc:sqlite:" + input.directory.resolve("shop.db"));
    }

    private void execute(String sql) throws SQLException {
        try (Connection database = input.connect()) {
            database.createStatement().execute(sql);
        }
    }

    private void change(PipelineBuilder program, Consumer<Pipeline> command) {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            command.accept(pipeline);
        }
    }

    private PipelineSummary run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            return pipeline.run();
        }
    }

    private void expectFresh(Shop shop) throws IOException, SQLException {
        assertThat(input.found(shop)).isEqualTo(input.expected(shop));
    }
}

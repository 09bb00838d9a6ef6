package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table that a sink writes by replacing rows is right with any number of partitions. */
class UpsertedRowsIT extends SavedStateFixture {
    /** The price of an event is also its timestamp. */
    record Event(String item, long price) {}

    record Player(String league, long points) {}

    record Place(String league, int place) {}

    record Holder(String name, long points) {}

    private static final List<Event> EVENTS = IntStream.range(0, 200)
            .mapToObj(number -> new Event("item" + number % 12, number + 1))
            .toList();

    @Test
    void rowsFromSeveralPartitionsGetTheirNewestRecordAlsoInARecalculation() throws Exception {
        writeEvents(4, EVENTS);

        runBounded(prices(events -> events));
        assertThat(rows("item, price from prices")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS));

        runBounded(prices(events -> events.filter((id, event) -> event.price() <= 100))
                .recalculateOnChange());
        assertThat(rows("item, price from prices"))
                .containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS.subList(0, 100)));
    }

    /** The records of a row reach one partition, but from several tasks. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewKeyNeedsNoRepartitioning(boolean isByRecordKey) throws Exception {
        writeEvents(4, EVENTS);
        JdbcSink sink = isByRecordKey
                ? table("prices").upsertingByRecordKey("item")
                : table("prices").upserting("item");

        runBounded(
                events(events -> events.selectKey((id, event) -> event.item())).sink("out", sink.creatingTable()));

        assertThat(rows("item, price from prices")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS));
    }

    @Test
    void thePrimaryKeyOfAnExistingTableNamesTheRowToo() throws Exception {
        execute("create table prices (item text primary key, price integer)");
        writeEvents(4, EVENTS);

        runBounded(events(events -> events).sink("out", table("prices")));

        assertThat(rows("item, price from prices")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS));
    }

    @Test
    void fieldsThatTheSinkDoesNotWriteMayDiffer() throws Exception {
        broker.client().createTopic("events", 4, Map.of());
        try (var writer = TopicWriter.of(broker, "events", TEXT, TEXT)) {
            EVENTS.forEach(event -> writer.write("id" + event.price(), json(event), 1));
        }
        JdbcSink items = JdbcSink.into(Database.at(url()), "items", List.of("item"));

        runBounded(events(events -> events).sink("out", items.upserting("item").creatingTable()));

        assertThat(rows("item from items")).hasSize(12);
    }

    @Test
    void onePartitionGivesTheSameRows() throws Exception {
        writeEvents(1, EVENTS);

        runBounded(prices(UpsertedRowsIT::byItem));

        assertThat(rows("item, price from prices")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS));
    }

    /** Each partition keeps its order, so a repartitioning alone does not put the newest event last. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void unsortedEventsNeedAReductionThatKeepsTheNewest(int partitions) throws Exception {
        List<Event> shuffled = new ArrayList<>(EVENTS);
        Collections.shuffle(shuffled, new Random(1));
        writeEvents(partitions, shuffled);

        runBounded(prices(events -> {
                    byItem(events).to("last");
                    return events.groupBy((id, event) -> event.item())
                            .reduce((old, event) -> event.price() > old.price() ? event : old)
                            .toStream();
                })
                .sink("last", table("last").upserting("item").creatingTable()));

        assertThat(rows("item, price from prices")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(EVENTS));
        assertThat(rows("item, price from last")).hasSize(12).isNotEqualTo(rows("item, price from prices"));
        if (partitions == 1) {
            assertThat(rows("item, price from last")).containsExactlyInAnyOrderElementsOf(lastOfEachItem(shuffled));
        }
    }

    @Test
    void windowedResultsAreNoConflictAfterGrowthAndRescaling() throws Exception {
        PipelineBuilder counts = pipeline(builder -> in(builder)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(10), Duration.ofDays(1)))
                        .count()
                        .toStream()
                        .mapValues((key, count) -> "{\"start\":%d,\"id\":\"%s\",\"n\":%d}"
                                .formatted(key.window().start(), key.key(), count))
                        .to("out", Produced.keySerde(WindowedSerdes.timeWindowedSerdeFrom(String.class, 10))))
                .set("statestore.cache.max.bytes", 0);
        broker.client().createTopic("out", 2, Map.of());
        write("a", 1);
        run(counts, "a", 11);
        Embedded.on(broker).unwrap(LogClient.class).growTopic("out", 5);
        run(counts, "b", 2);
        call(counts, pipeline -> pipeline.rescale(3));
        run(counts, "c", 12);

        // The sink finds the records of one key in its old and in its new partition.
        PipelineSummary summary = runBounded(
                counts.sink("out", table("counts").upserting("start", "id").creatingTable()));

        assertThat(summary.connectors().get(0).records()).isEqualTo(4 * KEYS);
        assertThat(rows("start, id from counts")).hasSize(2 * KEYS);
    }

    /** The wrong version gives the records other keys, so the records of a row are in different partitions. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackIsNoConflict(boolean hasSinkSeenWrongVersion) throws Exception {
        Function<String, PipelineBuilder> version = suffix -> pipeline(builder -> in(builder)
                        .map((key, value) -> KeyValue.pair(
                                key + suffix, "{\"id\":\"%s\",\"text\":\"%s\"}".formatted(key, value + suffix)))
                        .to("out"))
                .topic("out", 4)
                .sink("out", table("texts").upserting("id").creatingTable());
        run(version.apply(""), "a", 1);
        call(version.apply(""), pipeline -> pipeline.savepoint(temp.resolve("saved")));
        PipelineBuilder wrong = version.apply("-wrong");
        run(hasSinkSeenWrongVersion ? wrong : wrong.withoutConnectors(), "b", 2);
        call(version.apply(""), pipeline -> pipeline.rollback(temp.resolve("saved")));

        runBounded(version.apply("-repaired"));

        assertThat(rows("text from texts")).hasSize(KEYS).containsOnly("b-repaired");
    }

    @Test
    void aLiveRankingEqualsAQueryAfterEachChangeAndRestart() throws Exception {
        broker.client().createTopic("players", 4, Map.of());
        execute("create table players (name text primary key, league text, points integer)");
        PipelineBuilder ranking = Pipeline.builder("p")
                .application(
                        "a",
                        builder -> builder.withTypes(UpsertedRowsIT.class)
                                .table("players", Consumed.of(Player.class))
                                .top(3, (name, player) -> player.league(), Comparator.comparing(Player::points))
                                .toRows((league, best) -> best.stream()
                                        .map(row -> KeyValue.pair(
                                                new Place(league, row.rank()),
                                                new Holder(
                                                        row.key(), row.value().points())))
                                        .toList())
                                .to("best"))
                .set("state.dir", temp.resolve("state"))
                .sink(
                        "best",
                        table("best").upsertingByRecordKey("league", "place").creatingTable());
        String query = "* from (select league, row_number() over (partition by league order by points desc, name)"
                + " as place, name, points from players) where place <= 3";
        Random random = new Random(1);
        List<Integer> sizes = new ArrayList<>();

        // The first round of each run deletes players whose ranks the previous run has written.
        for (List<Integer> percentsDeleted : List.of(List.of(0, 50, 0), List.of(85, 10), List.of(100, 30))) {
            try (Pipeline pipeline = ranking.build(Embedded.on(broker))) {
                pipeline.serve();
                for (int percentDeleted : percentsDeleted) {
                    changePlayers(random, percentDeleted);
                    assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();

                    assertThat(rows("league, place, name, points from best"))
                            .containsExactlyInAnyOrderElementsOf(rows(query));
                    sizes.add(rows(query).size());
                }
                assertThat(pipeline.summary().losses()).isEmpty();
            }
        }

        assertThat(sizes).contains(0, 12).anyMatch(size -> size > 0 && size < 12);
    }

    @Test
    void rowsOfANewTableAreFilledAndLaterDeleted() throws Exception {
        Function<Boolean, PipelineBuilder> version = hasRows -> pipeline(builder -> {
            var texts = in(builder).toTable(Materialized.as("texts"));
            if (hasRows) {
                texts.mapValues(text -> text, Materialized.as("copy"))
                        .toRows((key, text) -> Stream.of(text.split(","))
                                .map(word -> KeyValue.pair(key + word, word))
                                .toList())
                        .to("out");
            }
        });
        run(version.apply(false), "a,b", 1);

        runBounded(version.apply(true));
        assertThat(TopicReader.latest(broker, "out", TEXT, TEXT)).hasSize(2 * KEYS);

        run(version.apply(true), "b", 2);
        expect("out", "b");
    }

    /** Moves or deletes each player twice, in the topic and in the table {@code players}. */
    private void changePlayers(Random random, int percentDeleted) throws SQLException {
        List<String> statements = new ArrayList<>();
        try (var writer = TopicWriter.of(broker, "players", TEXT, TEXT)) {
            for (int change = 0; change < 60; change++) {
                String name = "player" + change % 30;
                String league = "league" + random.nextInt(4);
                int points = random.nextInt(8);
                if (random.nextInt(100) < percentDeleted) {
                    writer.write(name, null, 1);
                    statements.add("delete from players where name = '%s'".formatted(name));
                } else {
                    writer.write(name, "{\"league\":\"%s\",\"points\":%d}".formatted(league, points), 1);
                    statements.add("replace into players values ('%s', '%s', %d)".formatted(name, league, points));
                }
            }
        }
        execute("begin; " + String.join("; ", statements) + "; commit");
    }

    private static KStream<String, Event> byItem(KStream<String, Event> events) {
        return events.selectKey((id, event) -> event.item()).repartition();
    }

    private PipelineBuilder prices(UnaryOperator<KStream<String, Event>> steps) {
        return events(steps).sink("out", table("prices").upserting("item").creatingTable());
    }

    private PipelineBuilder events(UnaryOperator<KStream<String, Event>> steps) {
        return Pipeline.builder("p")
                .application(
                        "a",
                        builder -> steps.apply(
                                        builder.withTypes(Event.class).stream("events", Consumed.of(Event.class)))
                                .to("out"))
                .set("default.dsl.store", "in_memory")
                .set("state.dir", temp.resolve("state"));
    }

    private void writeEvents(int partitions, List<Event> events) {
        broker.client().createTopic("events", partitions, Map.of());
        try (var writer = TopicWriter.of(broker, "events", TEXT, TEXT)) {
            for (Event event : events) {
                writer.write("id" + event.price(), json(event), event.price());
            }
        }
    }

    private static String json(Event event) {
        return "{\"item\":\"%s\",\"price\":%d}".formatted(event.item(), event.price());
    }

    private static List<String> lastOfEachItem(List<Event> events) {
        Map<String, String> rows = new HashMap<>();
        events.forEach(event -> rows.put(event.item(), event.item() + "|" + event.price()));
        return List.copyOf(rows.values());
    }

    private PipelineSummary runBounded(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            return pipeline.run(new RunOptions().closeWindows());
        }
    }

    private JdbcSink table(String name) {
        return JdbcSink.into(Database.at(url()), name);
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("db");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url());
                var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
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
        Collections.sort(rows);
        return rows;
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits topologies in ways that need no setting. */
class MovedStoresIT {
    private final Map<String, Object> results = new ConcurrentHashMap<>();
    private Rig rig;

    record Visits(long count) {}

    record PageVisits(long count) {}

    record Page(String name) {}

    record Site(String name) {}

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Writes a record for each character, which is its key, and processes the records. */
    private void run(String keys, Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        write(keys);
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private void write(String keys) {
        keys.chars().forEach(key -> rig.lines.writeByKey("in", Character.toString(key), "x"));
    }

    private static KStream<String, String> input(StreamsBuilder builder, int peeks) {
        KStream<String, String> stream = builder.stream("in", Consumed.of(String.class));
        for (int i = 0; i < peeks; i++) {
            stream = stream.peek((key, value) -> {});
        }
        return stream;
    }

    private Consumer<StreamsBuilder> ranking(int peeks) {
        return builder -> input(builder.withTypes(), peeks)
                .groupByKey()
                .count()
                .top(2, (key, count) -> "all", Comparator.<Long>naturalOrder())
                .toStream()
                .foreach((group, ranks) -> results.put(
                        group,
                        ranks.stream().map(row -> row.key() + row.value()).toList()));
    }

    @ParameterizedTest
    @CsvSource({"local, rocksDB", "topic, in_memory"})
    void unnamedRankingContinuesAfterEachNewOrRemovedPeek(String exchange, String stores) throws Exception {
        Object[] settings = {"exchange", exchange, "default.dsl.store", stores};
        run("aaaaaaaaabbc", ranking(0), settings);
        var topics = rig.client.cluster().topics().size();

        int count = 2;
        for (int peeks : List.of(1, 1, 3, 2, 0)) {
            run("b", ranking(peeks), settings);
            count++;
            assertThat(results).containsEntry("all", List.of("a9", "b" + count));
        }

        assertThat(rig.client.cluster().topics()).hasSize(topics);
    }

    @Test
    void twoInstancesContinueWithTheMovedStores(@TempDir Path second) throws Exception {
        rig.client.growTopic("in", 2);
        run("aaabbc", ranking(0), "exchange", "topic");

        KafkaStreams one = rig.start(Mode.MEMBER, ranking(1), "exchange", "topic");
        KafkaStreams other = rig.start(Mode.MEMBER, ranking(1), "exchange", "topic", "state.dir", second.toString());
        write("cccc");

        await().atMost(Rig.TIMEOUT).untilAsserted(() -> assertThat(results).containsEntry("all", List.of("c5", "a3")));
        assertThat(List.of(one.state(), other.state())).allMatch(KafkaStreams.State::isRunningOrRebalancing);
    }

    @Test
    void countThatIsInsertedBeforeAMovedOneIsRefused() throws Exception {
        run("aa", builder -> input(builder, 0).groupByKey().count());
        run("a", builder -> input(builder, 1).groupByKey().count());

        assertThatThrownBy(() -> run("", builder -> {
                    KStream<String, String> stream = input(builder, 1);
                    stream.groupByKey().count();
                    stream.groupByKey().count();
                }))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("one of them is new; give that one a name");
    }

    @Test
    void newStoreDoesNotGetTheDataOfTheStoreThatHadItsName() throws Exception {
        run("aa", builder -> input(builder, 0).groupByKey().count());
        run("a", builder -> input(builder, 3).groupByKey().count());
        Consumer<StreamsBuilder> both = builder -> {
            builder.stream("out").groupByKey().count().toStream().foreach((key, count) -> results.put("out", count));
            input(builder, 0).groupByKey().count().toStream().foreach((key, count) -> results.put("in", count));
        };

        for (long round = 1; round <= 2; round++) {
            rig.lines.writeByKey("out", "a", "x");
            run("a", both);
            assertThat(results).isEqualTo(Map.of("in", 3 + round, "out", round));
        }
    }

    private static Consumer<StreamsBuilder> writing(Class<?> type, Function<Long, Object> row) {
        return builder -> input(builder.withTypes(type), 0)
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(row::apply)
                .to("out");
    }

    @Test
    void recordThatIsOnlyWrittenCanBeRenamed() throws Exception {
        run("aa", writing(Visits.class, Visits::new));

        run("a", writing(PageVisits.class, PageVisits::new));

        assertThat(rig.lines.values("out")).last().isEqualTo("{\"count\":3}");
    }

    private static Consumer<StreamsBuilder> grouping(Class<?> type, Function<String, Object> key) {
        return builder -> input(builder.withTypes(type), 0)
                .groupBy((name, value) -> key.apply(name))
                .count(Materialized.as("counts"));
    }

    @Test
    void recordInTheKeysOfAStoreCannotBeRenamed() throws Exception {
        run("a", grouping(Page.class, Page::new));

        assertThatThrownBy(() -> run("a", grouping(Site.class, Site::new)))
                .hasMessageContaining("types from Page to Site");
    }

    @Test
    void reportOfAnInstanceHasItsDifferences() {
        Lifecycle app = rig.start(Mode.EMBEDDED, Rig::copy).unwrap(Lifecycle.class);

        app.showDifferences(List.of("The code has changed"));

        var report = new InstanceReporter(app).report();
        assertThat(report.differences()).containsExactly("The code has changed");
        assertThat(report.shownSettings().values()).doesNotContain("The code has changed");
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedTable;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds stores to an application whose tables have rows. */
// The functions of these tests add operators, whether or not their tables are used.
@SuppressWarnings("ReturnValueIgnored")
class FilledStoresIT {
    private static final Serde<String> STRING = Serdes.String();

    private Rig rig;
    private Path temp;
    private Mode mode = Mode.EMBEDDED;
    private String exchange = "local";
    private long timeMs;

    @BeforeEach
    void open(@TempDir Path directory) {
        temp = directory;
        rig = new Rig(directory);
        List.of("people", "other").forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
        write("people", "ada=London", "bob=London", "cy=London", "di=Rome", "di=Oslo", "ed=Oslo", "ed");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** A key without a value is deleted. */
    private void write(String topic, String... rows) {
        try (var writer = TopicWriter.of(rig.splashdam, topic, STRING, STRING)) {
            for (String row : rows) {
                String[] pair = row.split("=");
                writer.write(pair[0], pair.length == 1 ? null : pair[1], ++timeMs);
            }
        }
    }

    private KafkaStreams start(Consumer<StreamsBuilder> topology, Object... more) {
        Properties settings = rig.settings(more);
        settings.put("exchange", exchange);
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        return rig.start(mode, builder.build(settings), settings);
    }

    private void run(Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        try (KafkaStreams app = start(topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private static KTable<String, String> table(StreamsBuilder builder, String topic) {
        return builder.table(topic, Materialized.as(topic));
    }

    private static KTable<String, Long> countValues(KTable<?, ?> table, String store) {
        return table.groupBy((key, value) -> KeyValue.pair(value.toString(), ""))
                .count(Materialized.as(store));
    }

    private Map<String, Long> counts(String store) {
        return TopicReader.latest(rig.splashdam, "app-" + store + "-changelog", STRING, Serdes.Long());
    }

    private Map<String, String> rows(String store) {
        return TopicReader.latest(rig.splashdam, "app-" + store + "-changelog", STRING, STRING);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, local, cities", "EMBEDDED, topic, ''", "MEMBER, packed, ''"})
    void londonHasTwo(Mode how, String exchanged, String accepted) throws Exception {
        mode = how;
        exchange = exchanged;
        run(builder -> table(builder, "people").toStream().to("out"));
        int forwarded = rig.lines.records("out");
        Consumer<StreamsBuilder> changed = builder -> {
            KTable<String, String> people = table(builder, "people");
            people.toStream().to("out");
            countValues(people, "cities");
        };

        write("people", "flo=London", "ada=Oslo", "bob");
        run(changed, "state.changes.allow", accepted);
        run(changed, "state.changes.allow", accepted);

        assertThat(counts("cities")).isEqualTo(Map.of("London", 2L, "Oslo", 2L));
        assertThat(rig.lines.records("out")).isEqualTo(forwarded + 3);
    }

    private static void derived(StreamsBuilder builder, boolean hasAll) {
        KTable<String, String> people = table(builder, "people");
        KTable<String, String> other = hasAll ? table(builder, "other") : builder.table("other");
        KTable<String, String> upper = hasAll
                ? people.mapValues(city -> city + "!", Materialized.as("mapped"))
                : people.mapValues(city -> city + "!");
        KTable<String, Long> kept = countValues(upper, "kept");
        KTable<String, String> held = people.suppress(
                Suppressed.<String>untilTimeLimit(Duration.ofDays(1), Suppressed.BufferConfig.maxRecords(1))
                        .withName("held"));
        KTable<String, String> versions = people.mapValues(
                city -> city, Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofDays(1))));
        if (hasAll) {
            countValues(kept, "sizes");
            countValues(held, "of-held");
            countValues(versions, "of-versions");
            countValues(people.filter((name, city) -> city.equals("London"), Materialized.as("some")), "of-filter");
            countValues(people.outerJoin(other, (a, b) -> a + b), "of-outer");
            countValues(people.leftJoin(other, (a, b) -> a + b, Materialized.as("left")), "of-left");
            countValues(other.leftJoin(countValues(people, "cities"), (a, b) -> a + b), "of-new");
            countValues(people.join(other, city -> city, (a, b) -> b, Materialized.as("foreign")), "of-foreign");
            var shared = people.groupBy((name, city) -> KeyValue.pair(city, "x"), Grouped.as("shared"));
            shared.count(Materialized.as("of-shared"));
            shared.reduce(String::concat, (all, one) -> all.substring(1), Materialized.as("reduced"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "topic"})
    void storesEqualThoseOfAnApplicationThatAlwaysHadThem(String exchanged) throws Exception {
        exchange = exchanged;
        Object[] always = {"application.id", "app-always", "statestore.cache.max.bytes", 0};
        write("other", "ada=cook", "zoe=pilot", "London=UK", "Oslo=DK");
        run(builder -> derived(builder, false), "statestore.cache.max.bytes", 0);
        write("people", "flo=London", "bob=Oslo");
        write("other", "cy=cook", "Oslo=NO");

        run(builder -> derived(builder, true));
        run(builder -> derived(builder, true), always);

        for (String store : List.of("other", "mapped", "some", "left", "foreign")) {
            assertThat(rows(store)).as(store).isEqualTo(rows("always-" + store));
        }
        for (String store :
                "kept sizes of-held of-versions of-filter of-outer of-left of-new of-foreign of-shared".split(" ")) {
            assertThat(withoutZeros(store)).as(store).isNotEmpty().isEqualTo(withoutZeros("always-" + store));
        }
        assertThat(rows("reduced")).isEqualTo(Map.of("London", "xxx", "Oslo", "xx"));
    }

    private Map<String, Long> withoutZeros(String store) {
        Map<String, Long> counts = new HashMap<>(counts(store));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    @Test
    void onlyAnOutputWithoutRecordsGetsTheRowsOfANewStore() throws Exception {
        run(builder ->
                builder.table("people").mapValues(city -> city + "!").toStream().to("out"));

        run(builder -> {
            var mapped = builder.table("people").mapValues(city -> city + "!", Materialized.as("mapped"));
            mapped.toStream().to("out");
            mapped.toStream().to("other");
        });

        assertThat(rig.lines.records("out")).isEqualTo(7);
        assertThat(rig.lines.values("other")).containsExactlyInAnyOrder("London!", "London!", "London!", "Oslo!");
    }

    @Test
    void streamIsJoinedWithTheFilledTable() throws Exception {
        exchange = "packed";
        run(builder -> table(builder, "people"));
        write("other", "London=visit");

        run(
                builder -> builder.<String, String>stream("other")
                        .leftJoin(countValues(table(builder, "people"), "cities"), (visit, count) -> visit + count)
                        .to("out"),
                "num.stream.threads",
                6);

        assertThat(rig.lines.values("out")).containsExactly("visit3");
    }

    @Test
    void windowsAreAggregatedAfterAConfirmation() throws Exception {
        Function<StreamsBuilder, KTable<?, Long>> windows = builder -> builder.stream("people")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count(Materialized.as("moves"));
        Consumer<StreamsBuilder> changed = builder -> countValues(windows.apply(builder), "sizes");
        run(windows::apply);
        write("people", "ada=Rome");

        assertThatThrownBy(() -> run(changed)).hasMessageContainingAll("expired", "state.changes.allow=sizes");
        run(changed, "state.changes.allow", "sizes");

        // Windows also count the record without a value.
        assertThat(counts("sizes")).isEqualTo(Map.of("1", 2L, "2", 3L));
    }

    @Test
    void aggregationCannotBeAddedToARepartitioningThatIsInUse() throws Exception {
        Function<KTable<String, String>, KGroupedTable<String, String>> counted = people -> {
            var grouped = people.groupBy((name, city) -> KeyValue.pair(city, name), Grouped.as("shared"));
            grouped.count(Materialized.as("first"));
            return grouped;
        };
        run(builder -> counted.apply(table(builder, "people")));

        assertThatThrownBy(() -> run(
                        builder -> counted.apply(table(builder, "people")).count(Materialized.as("second")),
                        "state.changes.allow",
                        "second"))
                .hasMessageContaining("groupBy of its own");
        run(builder -> {
            KTable<String, String> people = table(builder, "people");
            counted.apply(people);
            countValues(people, "second");
        });

        assertThat(counts("second")).containsEntry("London", 3L).isEqualTo(withoutZeros("first"));
    }

    @Test
    void foreignKeyJoinNeedsANewNameToGetAStore() throws Exception {
        BiFunction<String, String, Consumer<StreamsBuilder>> named =
                (join, store) -> builder -> table(builder, "people")
                        .join(
                                table(builder, "other"),
                                city -> city,
                                (a, b) -> b,
                                TableJoined.as(join),
                                store == null ? Materialized.with(null, null) : Materialized.as(store));
        write("other", "Oslo=NO");
        run(named.apply("first", null));

        assertThatThrownBy(() -> run(named.apply("first", "joined"))).hasMessageContaining("TableJoined.as");
        run(named.apply("second", "joined"), "state.changes.allow", "second-subscription-store");

        assertThat(rows("joined")).isEqualTo(Map.of("di", "NO"));
    }

    @Test
    void aggregationsThatWouldBeWrongNeedNewNames() throws Exception {
        BiFunction<String, String, Consumer<StreamsBuilder>> named =
                (first, second) -> builder -> countValues(countValues(table(builder, "people"), first), second);
        run(named.apply("cities", "sizes"));

        assertThatThrownBy(() -> run(named.apply("towns", "sizes"), "state.changes.allow", "towns"))
                .hasMessageContainingAll("[sizes] would count its rows twice", "state.names=towns=cities");
        run(named.apply("towns", "numbers"), "state.changes.allow", "towns,numbers");

        assertThat(withoutZeros("numbers")).isEqualTo(Map.of("3", 1L, "1", 1L));
        assertThatThrownBy(() -> run(named.apply("cities", "sizes")))
                .hasMessageContaining("given up earlier")
                .hasMessageNotContaining("state.changes.allow");
    }

    @ParameterizedTest
    @CsvSource({"first, false", "empty, false", "first, true"})
    void tableKeepsItsRowsWithoutTheOptimization(String files, boolean isInputDeleted) throws Exception {
        runIn("first", "all", "");
        if (isInputDeleted) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
                for (int i = 0; i < 3; i++) {
                    admin.deleteRecords(Map.of(new TopicPartition("people", i), RecordsToDelete.beforeOffset(-1)))
                            .all()
                            .get();
                }
            }
            assertThatThrownBy(() -> runIn(files, "none", ""))
                    .hasMessageContainingAll("topic people has deleted", "state.changes.allow=people");
        }

        write("people", "ada=Oslo");
        runIn(files, "none", isInputDeleted ? "people" : "");
        write("people", "bob=Oslo");
        runIn("restored", "none", "");

        assertThat(rows("people")).isEqualTo(Map.of("ada", "Oslo", "bob", "Oslo", "cy", "London", "di", "Oslo"));
        assertThat(withoutZeros("cities")).isEqualTo(Map.of("London", 1L, "Oslo", 3L));
    }

    private void runIn(String directory, String optimization, String accepted) throws InterruptedException {
        run(
                builder -> countValues(
                        builder.table(
                                "people",
                                Consumed.<String, String>with(null, null).withProducerPartitioning(),
                                Materialized.as("people")),
                        "cities"),
                "default.dsl.store",
                "rocksDB",
                "state.dir",
                temp.resolve(directory).toString(),
                "topology.optimization",
                optimization,
                "state.changes.allow",
                accepted);
    }

    @Test
    void fillContinuesAfterAFailureAndAStop() throws Exception {
        interruptedFill(Mode.EMBEDDED, "local", 6_000);
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({"EMBEDDED, local, 300000", "STANDALONE, local, 60000", "MEMBER, topic, 60000", "MEMBER, packed, 150000"
    })
    void interruptedFill(Mode how, String exchanged, int rows) throws Exception {
        mode = how;
        exchange = exchanged;
        write("other", IntStream.range(0, rows).mapToObj(i -> i + "=" + i % 2).toArray(String[]::new));
        run(builder -> builder.table("other"));
        AtomicInteger calls = new AtomicInteger();
        AtomicReference<KafkaStreams> stopped = new AtomicReference<>();
        Consumer<StreamsBuilder> changed = builder -> {
            KTable<String, String> seen = table(builder, "other").mapValues(value -> {
                int call = calls.incrementAndGet();
                if (call == rows / 4) {
                    throw new IllegalStateException("planted");
                } else if (call == rows / 2) {
                    Rig.eventually(() -> assertThat(stopped).doesNotHaveNullValue());
                    stopped.get().close(Duration.ZERO);
                }
                return value;
            });
            seen.groupBy((key, value) -> KeyValue.pair(key, value)).count(Materialized.as("each"));
        };
        Function<String, KafkaStreams> instance = name -> start(
                changed,
                "default.dsl.store",
                "rocksDB",
                "state.dir",
                temp.resolve(name).toString(),
                "session.timeout.ms",
                6_000,
                "heartbeat.interval.ms",
                100);

        assertThat(Rig.failureOf(instance.apply("first"))).hasMessageContainingAll("planted", "FilledStoresIT");
        stopped.set(instance.apply("first"));
        stopped.get().awaitTermination();
        assertThat(calls.get()).isLessThan(rows);
        write("other", "0", "last=0");
        if (how == Mode.MEMBER) {
            stopped.set(instance.apply("first"));
        }
        assertThat(instance.apply("second").awaitCaughtUp(Duration.ofMinutes(2)))
                .isTrue();

        Map<String, Long> counts = withoutZeros("each");
        assertThat(counts.size()).isEqualTo(rows);
        assertThat(Set.copyOf(counts.values())).containsExactly(1L);
    }
}

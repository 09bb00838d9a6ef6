package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts 100 keys in two tasks, adds partitions, and continues with the state. */
class NumberOfTasksIT {
    private static final String CHANGELOG = "app-counts-changelog";

    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final Rig rig;
    private Mode mode = Mode.EMBEDDED;

    NumberOfTasksIT(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.client.growTopic("in", 2);
        writeEachKey();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** State without definitions is that of Kafka Streams. */
    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, fail, false, true, false",
        "EMBEDDED, fail, true, true, false",
        "EMBEDDED, warn, true, true, true",
        "EMBEDDED, fail, false, false, false",
        "EMBEDDED, warn, true, false, false",
        "MEMBER, fail, true, true, true"
    })
    void stateContinuesWithItsNumberOfTasks(
            Mode how, String changes, boolean growsAll, boolean hasDefinitions, boolean isRekeyed) throws Exception {
        mode = how;
        UnaryOperator<KStream<String, String>> keys = in -> isRekeyed ? in.map(KeyValue::pair) : in;
        run(counting(keys));
        if (!hasDefinitions) {
            rig.client.deleteTopic("app-store-definitions");
        }
        Stream.of("in", CHANGELOG)
                .filter(topic -> growsAll ? rig.client.partitionCount(topic) > 0 : topic.equals("in"))
                .forEach(topic -> rig.client.growTopic(topic, 4));
        writeEachKey();

        run(counting(keys), "state.changes", changes);
        writeEachKey();
        run(counting(keys));

        assertThat(counts.values()).hasSize(100).containsOnly(3L);
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, fail, true, true, false"})
    @Tag("soak")
    void stateContinuesWithItsNumberOfTasksInFurtherCases(
            Mode how, String changes, boolean growsAll, boolean hasDefinitions, boolean isRekeyed) throws Exception {
        stateContinuesWithItsNumberOfTasks(how, changes, growsAll, hasDefinitions, isRekeyed);
    }

    @Test
    void adviceWorksForUnnamedWindowsWithTheSettingsOfKafkaStreams() throws Exception {
        mode = Mode.MEMBER;
        Object[] settings = {"exchange", "topic", "processing.order", "arrival", "processing.guarantee", "at_least_once"
        };
        Consumer<KStream<String, String>> windows = in -> in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count()
                .toStream((window, count) -> window.key())
                .foreach(counts::put);
        Consumer<StreamsBuilder> direct = builder -> windows.accept(builder.stream("in"));
        run(direct, settings);
        rig.client.growTopic("in", 3);
        writeEachKey();

        Repartitioned<String, String> advice = advice(refusal(direct, settings));
        Consumer<StreamsBuilder> changed =
                builder -> windows.accept(builder.<String, String>stream("in").repartition(advice));
        run(changed, settings);

        assertThat(counts.values()).hasSize(100).containsOnly(2L);
    }

    /** With three partitions, keys also move between the two that the application reads. */
    @Test
    void runningApplicationKeepsEachKeyInItsTask() throws Exception {
        KafkaStreams app = rig.start(mode, counting(in -> in));
        Rig.catchUp(app);
        rig.client.growTopic(CHANGELOG, 3);
        rig.client.growTopic("in", 3);
        writeEachKey();

        Rig.catchUp(app);

        assertThat(counts.values()).hasSize(100).containsOnly(2L);
    }

    @ParameterizedTest
    @CsvSource({"topic", "packed"})
    void grownRepartitionTopicIsReplacedByANewName(String exchange) throws Exception {
        Object[] settings = {"exchange", exchange, "processing.order", "arrival"};
        Function<String, Consumer<StreamsBuilder>> named =
                name -> counting(in -> in.repartition(Repartitioned.as(name)));
        try (KafkaStreams app = rig.start(mode, named.apply("old"), settings)) {
            Rig.catchUp(app);
            rig.client.growTopic("app-old-repartition", 3);
            writeEachKey();
            Rig.eventually(() -> assertThat(counts.values()).containsOnly(2L));
        }
        writeEachKey();

        assertThat(refusal(named.apply("old"), settings)).contains("a new name");
        run(named.apply("new"), settings);

        assertThat(counts.values()).hasSize(100).containsOnly(3L);
    }

    @Test
    void tableKeepsItsRows() throws Exception {
        Consumer<KTable<String, String>> countRows = table -> table.groupBy((key, value) -> KeyValue.pair(value, key))
                .count(Materialized.as("counts"))
                .toStream()
                .foreach(counts::put);
        Consumer<StreamsBuilder> direct = builder -> countRows.accept(builder.table("in", Materialized.as("rows")));
        run(direct);
        rig.client.growTopic("in", 4);
        IntStream.range(0, 70).forEach(key -> rig.lines.writeByKey("in", "k" + key, "w"));

        run(direct);

        assertThat(counts).isEqualTo(Map.of("v", 30L, "w", 70L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void storeWithoutItsOwnChangelogKeepsItsRows(boolean isRestoredFromInput) throws Exception {
        Properties settings = rig.settings("topology.optimization", "all", "default.dsl.store", "rocksDB");
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> rows = Materialized.as("rows");
        StreamsBuilder builder = new StreamsBuilder();
        if (isRestoredFromInput) {
            builder.table("in", rows);
        } else {
            builder.<String, String>stream("in").toTable(rows.withLoggingDisabled());
        }
        Topology topology = builder.build(settings);
        try (KafkaStreams app = rig.start(mode, topology, settings)) {
            Rig.catchUp(app);
        }
        rig.client.growTopic("in", 4);

        IntStream.range(0, 70).forEach(key -> rig.lines.writeByKey("in", "k" + key, "w"));
        KafkaStreams app = rig.start(mode, topology, settings);
        Rig.catchUp(app);

        assertThat(IntStream.range(0, 100))
                .allMatch(key -> app.store("rows").get("k" + key).equals(key < 70 ? "w" : "v"));
    }

    private Consumer<StreamsBuilder> counting(UnaryOperator<KStream<String, String>> before) {
        return builder -> before.apply(builder.stream("in"))
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .foreach(counts::put);
    }

    private void writeEachKey() {
        IntStream.range(0, 100).forEach(key -> rig.lines.writeByKey("in", "k" + key, "v"));
    }

    private void run(Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        try (KafkaStreams app = rig.start(mode, topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private String refusal(Consumer<StreamsBuilder> topology, Object... settings) {
        return assertThatThrownBy(() -> run(topology, settings)).actual().getMessage();
    }

    private static Repartitioned<String, String> advice(String refusal) {
        Matcher number =
                Pattern.compile("Repartitioned.numberOfPartitions\\((\\d+)\\)").matcher(refusal);
        assertThat(number.find()).as(refusal).isTrue();
        return Repartitioned.numberOfPartitions(Integer.parseInt(number.group(1)));
    }
}

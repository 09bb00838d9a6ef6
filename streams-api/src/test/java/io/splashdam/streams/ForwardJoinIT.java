package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications with foreign-key joins share their tasks, and give the results of Kafka's layout in one thread. */
class ForwardJoinIT {
    private static final Serde<String> TEXT = Serdes.String();

    private final Path temp;
    private final Rig rig;
    private final Random random = new Random(1);
    private final List<Input> inputs = new ArrayList<>();

    private record Input(String topic, String key, String value, long timestampMs) {}

    ForwardJoinIT(@TempDir Path temp) {
        this.temp = temp;
        rig = new Rig(temp);
        Map.of("a", 2, "b", 3, "c", 2).forEach((topic, count) -> rig.client.createTopic(topic, count, Map.of()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static KTable<String, String> table(StreamsBuilder builder, String topic, boolean hasWatermarks) {
        Consumed<String, String> plain = Consumed.with(TEXT, TEXT);
        return builder.stream(topic, hasWatermarks ? plain.withWatermarks(Watermarks.ascending()) : plain)
                .mapValues(value -> value.startsWith("9") ? null : value)
                .toTable(Materialized.as(topic));
    }

    /** Key 7 never exists. */
    private static String foreignKey(String value) {
        return value.startsWith("8") ? null : value.substring(0, 1);
    }

    private static KTable<String, String> join(KTable<String, String> left, KTable<String, String> right) {
        return left.join(right, ForwardJoinIT::foreignKey, (one, other) -> other + "<" + one);
    }

    private static Topology topology(String shape) {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> a = table(builder, "a", shape.equals("watermarks"));
        KTable<String, String> b = table(builder, "b", shape.equals("watermarks"));
        KTable<String, String> c = table(builder, "c", false);
        KStream<String, String> results = switch (shape) {
            case "none" -> a.toStream().filter((key, value) -> false);
            case "left" ->
                a.leftJoin(b, ForwardJoinIT::foreignKey, (one, other) -> one + other)
                        .toStream();
            case "shifted" -> join(a.filter((key, value) -> true), b).toStream();
            case "self" -> join(a, a).toStream();
            case "chain" -> join(join(a, b), c).toStream();
            case "same right" -> join(join(a, b), b).toStream();
            case "each other" ->
                join(a, b).join(join(c, join(b, a)), String::concat).toStream();
            case "with left" -> join(a, b).join(a, String::concat).toStream();
            case "with right" -> count(join(a, b)).join(b, String::concat).toStream();
            case "stream" -> c.toStream().join(join(a, b), String::concat);
            case "regrouped" -> count(join(a, b)).toStream();
            case "windows" ->
                a.join(windows(b), ForwardJoinIT::firstWindow, String::concat).toStream();
            default -> join(a, b).toStream();
        };
        KStream<String, String> lines = results.mapValues((key, value) -> key + "=" + value);
        (shape.equals("unfiltered") ? lines : lines.filter((key, line) -> line != null)).to("out");
        return builder.build();
    }

    private static KTable<String, String> count(KTable<String, String> table) {
        return table.groupBy((key, value) -> KeyValue.pair(value.substring(0, 1), ""))
                .count()
                .mapValues(count -> "" + count);
    }

    private static KTable<Windowed<String>, String> windows(KTable<String, String> table) {
        return table.toStream()
                .groupByKey(Grouped.with(TEXT, TEXT))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .reduce((before, now) -> now);
    }

    private static Windowed<String> firstWindow(String value) {
        return new Windowed<>(
                value.substring(0, 1),
                TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)).windowsFor(0).get(0L));
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            String topic = List.of("a", "b", "c").get(random.nextInt(3));
            var input = new Input(topic, "" + random.nextInt(7), random.nextInt(10) + topic + i, inputs.size());
            inputs.add(input);
            rig.lines.writeByKey(topic, input.key, input.value, input.timestampMs);
        }
    }

    private List<String> expected(String shape) {
        var settings = rig.settings(
                "processing.order",
                "arrival",
                "state.dir",
                temp.resolve("driver").toString());
        settings.put("statestore.cache.max.bytes", 0);
        try (var driver = new TopologyTestDriver(topology(shape), settings)) {
            inputs.forEach(input -> driver.createInputTopic(input.topic, TEXT.serializer(), TEXT.serializer())
                    .pipeInput(input.key, input.value, input.timestampMs));
            return driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readValuesToList();
        }
    }

    /** Skips repeated deletions, because Kafka's layout deletes a row twice if it refers to itself. */
    private static Map<Character, List<String>> byKey(List<String> lines) {
        Map<Character, String> last = new HashMap<>();
        return lines.stream()
                .filter(line -> !line.equals(last.put(line.charAt(0), line)) || !line.endsWith("=null"))
                .collect(Collectors.groupingBy(line -> line.charAt(0)));
    }

    private static List<String> finalRows(List<String> lines) {
        return byKey(lines).values().stream()
                .map(updates -> updates.getLast())
                .filter(line -> !line.endsWith("=null"))
                .toList();
    }

    private void run(Mode mode, String shape, Object... settings) throws InterruptedException {
        try (KafkaStreams app = rig.start(mode, topology(shape), rig.settings(settings))) {
            Rig.catchUp(app);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "inner",
                "left",
                "watermarks",
                "self",
                "chain",
                "same right",
                "each other",
                "with left",
                "with right",
                "stream",
                "regrouped",
                "windows"
            })
    void embeddedApplicationIsExactAcrossARestart(String shape) throws Exception {
        for (int run = 0; run < 2; run++) {
            write(100);
            run(Mode.EMBEDDED, shape);
        }

        assertThat(byKey(rig.lines.values("out"))).isNotEmpty().isEqualTo(byKey(expected(shape)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"inner"})
    void twoInstancesShareTheTasks(String shape) throws Exception {
        write(200);
        List<KafkaStreams> instances = Stream.of("one", "two")
                .map(name -> rig.settings("state.dir", temp.resolve(name).toString(), "heartbeat.interval.ms", 100))
                .map(settings -> rig.start(Mode.MEMBER, topology(shape), settings))
                .toList();
        Rig.eventually(() -> assertThat(instances)
                .allMatch(app -> app.metadataForLocalThreads().stream()
                        .anyMatch(thread -> !thread.activeTasks().isEmpty())));
        write(100);

        Map<Character, List<String>> expected = byKey(expected(shape));
        Rig.eventually(() -> assertThat(byKey(rig.lines.values("out"))).isEqualTo(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"watermarks", "self", "same right"})
    @Tag("soak")
    void twoInstancesShareTheTasksInFurtherCases(String shape) throws Exception {
        twoInstancesShareTheTasks(shape);
    }

    @ParameterizedTest
    @Tag("soak")
    @ValueSource(strings = {"left", "chain", "each other", "with left", "with right", "stream", "regrouped", "windows"})
    void twoInstancesShareTheTasksOfFurtherShapes(String shape) throws Exception {
        twoInstancesShareTheTasks(shape);
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, unfiltered, inner", "EMBEDDED, none, inner", "EMBEDDED, none, same right"})
    void filterOrJoinIsAddedLater(Mode mode, String before, String after) throws Exception {
        write(100);
        run(mode, before);
        write(3);

        run(mode, after);

        assertThat(finalRows(rig.lines.values("out"))).isNotEmpty().isEqualTo(finalRows(expected(after)));
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, none, self"})
    @Tag("soak")
    void filterOrJoinIsAddedLaterOverTcp(Mode mode, String before, String after) throws Exception {
        filterOrJoinIsAddedLater(mode, before, after);
    }

    public record Item(String partner) {}

    /** Writes any object, and reads a map. */
    public static final class AnyJson extends Serdes.WrapperSerde<Object> {
        private static final Serde<Object> JSON = JsonSerde.of(Object.class);

        public AnyJson() {
            super(JSON.serializer(), JSON.deserializer());
        }
    }

    public static final class WriteOnly extends Serdes.WrapperSerde<Object> {
        public WriteOnly() {
            super(AnyJson.JSON.serializer(), (topic, bytes) -> Map.of());
        }
    }

    public static final class ItemJson extends Serdes.WrapperSerde<Item> {
        private static final Serde<Item> JSON = JsonSerde.of(Item.class);

        public ItemJson() {
            super(JSON.serializer(), JSON.deserializer());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {AnyJson.class, WriteOnly.class, ItemJson.class})
    void computedLeftTableIsCopiedOnlyIfTheDefaultSerdeReadsItsType(Class<?> serde) throws Exception {
        rig.lines.writeByKey("a", "item", "partner", 0);
        for (Mode mode : List.of(Mode.EMBEDDED, Mode.STANDALONE)) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.table("a", Consumed.with(TEXT, TEXT))
                    .mapValues(value -> new Item(value))
                    .join(builder.table("b", Consumed.with(TEXT, TEXT)), Item::partner, (item, b) -> item.partner + b)
                    .toStream()
                    .to("out", Produced.with(TEXT, TEXT));
            rig.lines.writeByKey("b", "partner", " " + mode, 1);
            try (KafkaStreams app = rig.start(mode, builder.build(), rig.settings("default.value.serde", serde))) {
                Rig.catchUp(app);
            }
        }

        assertThat(rig.lines.values("out")).containsExactly("partner EMBEDDED", "partner STANDALONE");
        var topics = Embedded.on(rig.splashdam).unwrap(LogClient.class).topics();
        assertThat(topics.stream().anyMatch(topic -> topic.endsWith("left-changelog")))
                .isEqualTo(serde == ItemJson.class);
    }

    @ParameterizedTest
    @CsvSource({"arrival, time", "time, arrival"})
    void joinKeepsItsLayoutWithOtherSettingsAndNames(String firstOrder, String secondOrder) throws Exception {
        write(100);
        run(Mode.EMBEDDED, "inner", "processing.order", firstOrder);
        write(10);
        run(Mode.EMBEDDED, "inner", "processing.order", secondOrder);
        write(10);

        run(Mode.EMBEDDED, "shifted", "processing.order", secondOrder);

        assertThat(finalRows(rig.lines.values("out"))).isNotEmpty().isEqualTo(finalRows(expected("inner")));
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Reducer;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.serde.JsonSerde;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deploys versions of a program whose stored values have the same class, but other fields. */
class ChangedValueClassesIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration HOUR = Duration.ofHours(1);

    /** {@code FIELDS} is {@code withTypes} for a class that is not stored as JSON, because it has a field of the type Object. */
    enum Form {
        JSON_SERDE,
        TYPES,
        FIELDS
    }

    /** These operators keep their records in the values of a store that has another serde. */
    enum Waiting {
        SILENT_FOR,
        NOT_FOLLOWED_BY,
        MATCH
    }

    private final Splashdam log = Splashdam.inMemory(Map.of("num.partitions", "2"));

    /** The first value that each operator has found in its store during the last run. */
    private final Map<String, String> found = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    private Form form = Form.JSON_SERDE;
    private boolean hasAllStores;
    private @Nullable Waiting waiting;
    private String accepted = "";
    private int runs;

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @EnumSource
    void allKindsOfStoresKeepTheirValuesWhenFieldsAreAddedRemovedAndWidened(Form stored) throws Exception {
        form = stored;
        hasAllStores = true;
        run(
                "record Value(int sum, int most, Part part, List<Part> parts, List<Integer> ids, String city%s) {}"
                        + " record Part(int id, String gone) {} record Other() {}",
                "{'sum':3,'most':4,'part':{'id':1,'gone':'x'},'parts':[{'id':2}],'ids':[5],'city':'Oslo'}");
        run(
                "record Value(long count, long sum, BigDecimal most, Part part, List<Part> parts, List<Long> ids,"
                        + " @JsonAlias(\"city\") Optional<String> town, Other other, Optional<Long> least%s) {"
                        + " Value { ids.forEach(Long::longValue); } } record Part(Long id) {} record Other() {}",
                "{'count':9,'sum':9,'ids':[]}");

        assertThat(found).containsOnlyKeys("reduce", "window", "session", "join", "table", "suppress");
        assertThat(found.values())
                .containsOnly(
                        "Value[count=0, sum=3, most=4, part=Part[id=1], parts=[Part[id=2]], ids=[5], town=Optional[Oslo], other=null, least=Optional.empty]");
        assertThat(TopicReader.latest(log, "released", TEXT, TEXT).get("a"))
                .contains("\"count\":0", "\"town\":\"Oslo\"");
    }

    @ParameterizedTest
    @EnumSource
    void aNestedPrimitiveStartsAtZero(Form stored) throws Exception {
        form = stored;
        String value = "record Value(Map<String, List<Part>> parts%s) {}";
        run(value + " record Part(String id) {}", "{'parts':{'a':[{'id':'b'}]}}");
        run(value + " record Part(String id, double share, boolean isOpen) {}", "{}");

        assertThat(found).containsEntry("reduce", "Value[parts={a=[Part[id=b, share=0.0, isOpen=false]]}]");
    }

    @Test
    void aPlainClassKeepsTheInitialValueOfANewField() throws Exception {
        run("class Value { public long sum; }", "{'sum':3}");
        run(
                "class Value { public long sum; public int n = 7; public String toString() { return sum + \" \" + n; } }",
                "{'sum':1,'n':1}");

        assertThat(found).containsEntry("reduce", "3 7");
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON_SERDE", "TYPES"})
    void aChangeThatCannotWorkIsRefusedAtTheStart(Form stored) throws Exception {
        form = stored;
        String first = "record Value(long sum, Long most, List<Size> sizes) {} enum Size {S, L}";
        run(first, "{'sum':3}");

        assertRefused(first.replace("long sum", "int sum"), "Value.sum has changed from long to int");
        assertRefused(first.replace("Long most", "long most"), "Value.most has changed from Long to long");
        assertRefused(first.replace("List<Size>", "Size"), "Value.sizes has changed from List to Size");
        assertRefused(first.replace("S, L", "S, M"), "Size no longer has L");
        assertRefused(first.replace("sum", "total"), "Value has lost sum and gained total", "@JsonAlias");
        assertRefused(
                first.replace("sizes) {}", "sizes, List<String> tags) { Value { tags = List.copyOf(tags); } }"),
                "Value cannot be created without its new field tags");
    }

    @Test
    void allEarlierVersionsAreCompared() throws Exception {
        run("record Value(long sum, String note) {}", "{'sum':3}");
        run("record Value(@JsonAlias(\"sum\") long total) {}", "{'total':4}");
        run("record Value(@JsonAlias(\"sum\") long total, long count) {}", "{'total':5,'count':1}");

        assertRefused("record Value(long total, long count) {}", "Value has lost sum and gained total");
        assertRefused("record Value(@JsonAlias(\"sum\") long total, long count, long note) {}", "from String to long");
    }

    @Test
    void aReplacedFieldNeedsOneConfirmation() throws Exception {
        run("record Value(long sum) {}", "{'sum':3}");
        String replaced = "record Value(long count) {}";

        accepted = catchThrowable(() -> run(replaced, "{}"))
                .getMessage()
                .replaceFirst("(?s).*state.changes.allow=(\\S+).*", "$1");
        run(replaced, "{'count':1}");
        assertThat(found).containsEntry("reduce", "Value[count=0]");

        accepted = "";
        run(replaced, "{'count':2}");
        assertThat(found).containsEntry("reduce", "Value[count=1]");
    }

    @Test
    void aDeclaredClassThatNoStoreHoldsCanChangeInAnyWay() throws Exception {
        form = Form.TYPES;
        run("record Value(long sum) { record Input(String id) {} }", "{'sum':3}");
        run("record Value(long sum) { record Input(long id) {} }", "{'sum':4}");

        assertThat(found).containsEntry("reduce", "Value[sum=3]");
    }

    @ParameterizedTest
    @EnumSource
    void aDeclaredClassThatWaitsForATimerIsCompared(Waiting operator) throws Exception {
        form = Form.TYPES;
        waiting = operator;
        run("record Value(long sum) {}", "{'sum':3}");

        assertRefused("record Value(long total) {}", "Value has lost sum and gained total");
    }

    private void assertRefused(String classes, String... reasons) {
        assertThatThrownBy(() -> run(classes, "{}"))
                .hasMessageContaining("does not match its state")
                .hasMessageContainingAll(reasons);
    }

    /** Compiles a version, and lets it store one value. */
    @SuppressWarnings("unchecked")
    private void run(String classes, String json) throws Exception {
        Path folder = Files.createTempDirectory(directory, "version");
        String source = "import java.math.*; import java.util.*; import " + JsonAlias.class.getName() + ";"
                + classes.replace("%s", form == Form.FIELDS ? ", Object any" : "");
        Path file = Files.writeString(folder.resolve("Value.java"), source);
        Path annotations = Path.of(JsonAlias.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", "" + annotations, "" + file))
                .isZero();
        try (var loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            run(topology((Class<Object>) loader.loadClass("Value")), json.replace('\'', '"'));
        }
    }

    private void run(Topology topology, String json) throws Exception {
        found.clear();
        var config = StreamsConfig.of("shop")
                .with("state.dir", directory.resolve("state"))
                .with("create.missing.topics", true)
                .with("state.changes.allow", accepted);
        if (waiting != null) {
            // The record then bypasses the queue.
            config = config.with("late.records.wait.ms", 0);
        }
        try (var app = new KafkaStreams(topology, config, Embedded.on(log))) {
            app.start();
            if (hasAllStores) {
                // Both keys belong to one partition, so that the second record ends the wait of the first.
                write("held", runs == 0 ? "a" : "b", json, runs * 2 * HOUR.toMillis());
                write("lookups", runs == 0 ? "none" : "k", "", runs);
                assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
            }
            write("values", "k", json, runs++);
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        }
    }

    private void write(String topic, String key, String value, long timestampMs) {
        try (var writer = TopicWriter.of(log, topic, TEXT, TEXT)) {
            writer.write(key, value, timestampMs);
        }
    }

    private Topology topology(Class<Object> type) {
        var builder = form == Form.JSON_SERDE ? new StreamsBuilder() : new StreamsBuilder().withTypes(type);
        Serde<Object> serde = form == Form.JSON_SERDE ? JsonSerde.of(type) : null;
        var values = read(builder, "values", type);
        var grouped = values.groupByKey();
        switch (waiting) {
            case null -> grouped.reduce(noting("reduce"), Materialized.with(TEXT, serde));
            case SILENT_FOR -> grouped.silentFor(HOUR);
            case NOT_FOLLOWED_BY ->
                grouped.notFollowedBy(values.filter((_, _) -> false).groupByKey(), HOUR);
            case MATCH -> grouped.match(Pattern.begin("any", _ -> true).times(2).within(HOUR), _ -> "twice");
        }
        if (hasAllStores) {
            addOtherStores(
                    values, read(builder, "held", type), builder.stream("lookups", Consumed.with(TEXT, TEXT)), serde);
        }
        return builder.build();
    }

    private void addOtherStores(
            KStream<String, Object> values,
            KStream<String, Object> held,
            KStream<String, String> lookups,
            @Nullable Serde<Object> serde) {
        values.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .reduce(noting("window"), Materialized.with(TEXT, serde));
        values.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                .reduce(noting("session"), Materialized.with(TEXT, serde));
        lookups.join(
                values,
                (lookup, value) -> note("join", value),
                JoinWindows.ofTimeDifferenceWithNoGrace(HOUR),
                StreamJoined.with(TEXT, TEXT, serde));
        lookups.join(values.toTable(Materialized.with(TEXT, serde)), (lookup, value) -> note("table", value));
        var released = held.toTable(Materialized.with(TEXT, serde))
                .suppress(Suppressed.untilTimeLimit(HOUR, Suppressed.BufferConfig.unbounded()))
                .toStream();
        released.to("released", Produced.with(TEXT, serde));
        released.foreach((key, value) -> note("suppress", value));
    }

    private static KStream<String, Object> read(StreamsBuilder builder, String topic, Class<Object> type) {
        return builder.stream(topic, Consumed.with(TEXT, TEXT))
                .mapValues(json -> JsonSerde.newMapper().readValue(json, type));
    }

    private Reducer<Object> noting(String operator) {
        return (stored, next) -> {
            note(operator, stored);
            return next;
        };
    }

    private Object note(String operator, Object value) {
        found.putIfAbsent(operator, value.toString().replace(", any=null", ""));
        return value;
    }
}

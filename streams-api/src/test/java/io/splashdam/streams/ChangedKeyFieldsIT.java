package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deploys versions of a program whose classes have the same names, but other fields. */
class ChangedKeyFieldsIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final String FIRST = "String city, Shop shop";

    @TempDir
    Path directory;

    private Splashdam log;
    private boolean hasTypes;
    private boolean hasWindows;
    private String store = "counts";
    private String accepted = "";

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "true,true"})
    void onlyTheFieldsOfKeysMustStay(boolean hasTypes, boolean hasWindows) throws Exception {
        this.hasTypes = hasTypes;
        this.hasWindows = hasWindows;
        try (Splashdam broker = Splashdam.inMemory(Map.of("num.partitions", "3"))) {
            log = broker;
            assertThat(count(FIRST, "Integer id", "String a")).isEqualTo(1);
            assertThat(count(FIRST, "Long id", "String a, String b")).isEqualTo(2);

            assertRefused(FIRST + ", String day", "Long id", "(city, shop (id integer), day)");
            assertRefused("Shop shop, String city", "Long id", "(shop (id integer), city)");
            assertRefused(FIRST, "Long number", "(city, shop (number integer))");
            assertRefused(FIRST, "String id", "(city, shop (id))");
            assertThat(count(FIRST, "Long id", "String a")).isEqualTo(3);

            store = "renamed";
            accepted = catchThrowable(() -> count("String town", "", "String a"))
                    .getMessage()
                    .replaceFirst("(?s).*state.changes.allow=(\\S+).*", "$1");
            assertThat(count("String town", "", "String a")).isEqualTo(1);
            accepted = "";
            assertThat(count("String town", "", "String a")).isEqualTo(2);
        }
    }

    private void assertRefused(String key, String shop, String fields) {
        assertThatThrownBy(() -> count(key, shop, "String a"))
                .hasMessageContainingAll(
                        "store counts",
                        "from (city, shop (id integer)) to " + fields,
                        "do not find the existing entries");
    }

    /** Compiles records with these components, counts one more order, and returns the count. */
    @SuppressWarnings("unchecked")
    private long count(String key, String shop, String value) throws Exception {
        Path classes = Files.createTempDirectory(directory, "version");
        String source = "record Key(%s) {} record Shop(%s) {} record Value(%s) {}".formatted(key, shop, value);
        Path file = Files.writeString(classes.resolve("Key.java"), source);
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", "" + classes, "" + file);
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            return count((Class<Object>) loader.loadClass("Key"), (Class<Object>) loader.loadClass("Value"));
        }
    }

    private long count(Class<Object> keys, Class<Object> values) throws Exception {
        Object key = JsonSerde.newMapper().readValue("{}", keys);
        Object value = JsonSerde.newMapper().readValue("{}", values);
        var builder = hasTypes ? new StreamsBuilder().withTypes(keys, values) : new StreamsBuilder();
        var orders = builder.stream("orders", Consumed.of(String.class));
        orders.mapValues(order -> value).toTable(Materialized.with(null, hasTypes ? null : JsonSerde.of(values)));
        var groups = orders.groupBy((id, order) -> key, Grouped.with("by", hasTypes ? null : JsonSerde.of(keys), TEXT));
        var counts = hasWindows
                ? groups.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                        .count(Materialized.as(store))
                : groups.count(Materialized.as(store));
        counts.toStream((any, count) -> "all").to("out", Produced.with(TEXT, Serdes.Long()));
        var config = StreamsConfig.of("shop")
                .with("state.dir", directory.resolve("state"))
                .with("create.missing.topics", true)
                .with("state.changes.allow", accepted);
        try (var app = new KafkaStreams(builder.build(), config, Embedded.on(log))) {
            app.start();
            try (var writer = TopicWriter.of(log, "orders", TEXT, TEXT)) {
                writer.write("id", "order", 1);
            }
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        }
        return TopicReader.latest(log, "out", TEXT, Serdes.Long()).get("all");
    }
}

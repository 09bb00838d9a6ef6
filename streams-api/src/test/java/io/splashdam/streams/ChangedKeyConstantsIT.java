package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Deploys versions of a program whose keys contain an enum with other constants. */
@ParameterizedClass
@CsvSource({"true,Size", "false,Size", "true,Key", "false,Key"})
class ChangedKeyConstantsIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final String DEFINITIONS = "shop-store-definitions";

    private final Splashdam log = Splashdam.inMemory(Map.of("num.partitions", "2"));

    @Parameter(0)
    boolean hasTypes;

    @Parameter(1)
    String keyClass;

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aRenamedConstantIsRefusedUnlessItKeepsItsStoredName() throws Exception {
        run("SMALL, BIG", "BIG");

        assertRefused("SMALL, LARGE", "LARGE");
        assertRefused("SMALL, @JsonAlias(\"BIG\") LARGE", "LARGE");
        assertRefused("SMALL, Big", "Big");

        run("SMALL, @JsonProperty(\"BIG\") LARGE", "BIG");
        assertThat(counts()).containsExactly(2L);
    }

    @Test
    void constantsThatNoKeyHasCanChange() throws Exception {
        run("SMALL, BIG", "BIG");

        run("BIG, TINY, HUGE", "BIG");

        assertThat(counts()).containsExactly(2L);
    }

    @Test
    void stateWhoseConstantsWereNotRecordedIsCheckedToo() throws Exception {
        run("SMALL, BIG", "BIG");
        String definition = TopicReader.latest(log, DEFINITIONS, TEXT, TEXT).get("counts");
        write(DEFINITIONS, "counts", definition.replaceAll("key.forms=.*\n", ""));

        assertRefused("SMALL, LARGE", "LARGE");

        run("SMALL, BIG", "BIG");
        assertThat(counts()).containsExactly(2L);
    }

    private void assertRefused(String constants, String size) {
        assertThatThrownBy(() -> run(constants, size))
                .hasMessageContainingAll("does not match its state", "store counts", "\"BIG\"", "@JsonProperty");
    }

    /** Compiles a version, and lets it count one key. */
    @SuppressWarnings("unchecked")
    private void run(String constants, String size) throws Exception {
        Path folder = Files.createTempDirectory(directory, "version");
        Path file = Files.writeString(
                folder.resolve("Key.java"),
                "import " + JsonAlias.class.getPackageName() + ".*; record Key(Size size) {} enum Size {" + constants
                        + "}");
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
            var type = (Class<Object>) loader.loadClass(keyClass);
            String json = type.isEnum() ? "\"" + size + "\"" : "{\"size\":\"" + size + "\"}";
            count(type, JsonSerde.newMapper().readValue(json, type));
        }
    }

    private void count(Class<Object> type, Object key) throws Exception {
        var builder = hasTypes ? new StreamsBuilder().withTypes(type) : new StreamsBuilder();
        Serde<Object> keys = hasTypes ? null : JsonSerde.of(type);
        builder.stream("sales", Consumed.with(TEXT, TEXT))
                .groupBy((id, sale) -> key, Grouped.with(keys, TEXT))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counts", Produced.with(keys, Serdes.Long()));
        var config = StreamsConfig.of("shop")
                .with("state.dir", directory.resolve("state"))
                .with("create.missing.topics", true);
        try (var app = new KafkaStreams(builder.build(), config, Embedded.on(log))) {
            app.start();
            write("sales", "id", "sale");
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        }
    }

    private void write(String topic, String key, String value) {
        try (var writer = TopicWriter.of(log, topic, TEXT, TEXT)) {
            writer.write(key, value);
        }
    }

    private Collection<Long> counts() {
        return TopicReader.latest(log, "counts", TEXT, Serdes.Long()).values();
    }
}

package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renames the application {@code first}, which has processed the order {@code a}. */
@Timeout(120)
class RenamedApplicationIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<String> processed = new CopyOnWriteArrayList<>();

    @TempDir
    Path temp;

    @BeforeEach
    void runUnderFirstName() {
        processed.clear();
        try (var log = open()) {
            log.client().createTopicIfAbsent("orders", 1, Map.of());
        }
        order("a");
        execute(program("first"), "run", 0);
    }

    @Test
    void continuesAlsoAfterALaterEdit() {
        order("b");
        assertThat(execute(program("second"), "plan", 0)).contains("shop-first");
        execute(program("second"), "run", 0);
        order("c");
        execute(program("second").set("code.version", "2"), "run", 0);
        order("d");
        execute(program("third").set("code.version", "2"), "run", 0);

        assertThat(processed).containsExactly("a", "b", "c", "d");
        assertThat(result()).isEqualTo("abcd");
    }

    @Test
    void commandsFindItsState() {
        assertThat(execute(program("second"), "savepoint " + temp.resolve("saved"), 0))
                .contains("shop-first-texts-changelog");
        execute(program("second"), "recalculate --all", 0);

        assertThat(processed).containsExactly("a", "a");
        assertThat(result()).isEqualTo("a");
    }

    @Test
    void applicationThatJavaGetsBeforeTheStartIsTheOneThatRuns() throws Exception {
        try (var log = open();
                Pipeline pipeline = program("second").build(Embedded.on(log))) {
            KafkaStreams application = pipeline.app("second");
            pipeline.run();

            assertThat(application.<String, String>store("texts").get("key")).isEqualTo("a");
        }
        assertThat(processed).containsExactly("a");
    }

    @Test
    void renamingWithAnEditIsAQuestion() {
        order("b");
        PipelineBuilder edited = program("second").set("code.version", "2");

        assertThat(execute(edited, "run", 1)).contains("app.second.application.id=shop-first");
        execute(edited.set("app.second.application.id", "shop-first"), "run", 0);

        assertThat(processed).containsExactly("a", "b");
    }

    @Test
    void formerNameIsTakenUntilTheApplicationReturnsToIt() throws Exception {
        execute(program("second"), "run", 0);
        PipelineBuilder both = program("second").application("first", RenamedApplicationIT::copy);
        try (var log = open();
                Pipeline pipeline = both.build(Embedded.on(log))) {
            assertThatThrownBy(pipeline::run)
                    .hasMessageContainingAll("app.second has kept the id shop-first", "app.first");
        }

        execute(program("first"), "run", 0);
        execute(program("first").application("second", RenamedApplicationIT::copy), "run", 0);

        assertThat(processed).containsExactly("a");
    }

    @Test
    void onlyARecordedApplicationIsAPredecessor() {
        PipelineBuilder renamedPipeline = Pipeline.builder("store").application("first", RenamedApplicationIT::concat);
        assertThat(execute(renamedPipeline, "run", 1)).contains("app.first.application.id=shop-first");

        // This is another pipeline, whose group only resembles that of a former application.
        execute(Pipeline.builder("shop-west").application("mirror", RenamedApplicationIT::copy), "run", 0);
        execute(program("first").application("copy", RenamedApplicationIT::copy), "run", 0);
    }

    private static PipelineBuilder program(String name) {
        return Pipeline.builder("shop").application(name, RenamedApplicationIT::concat);
    }

    private static void concat(StreamsBuilder builder) {
        builder.stream("orders", Consumed.with(TEXT, TEXT))
                .peek((_, order) -> processed.add(order))
                .groupByKey()
                .reduce(String::concat, Materialized.as("texts"))
                .toStream()
                .to("results", Produced.with(TEXT, TEXT));
    }

    private static void copy(StreamsBuilder builder) {
        builder.stream("orders", Consumed.with(TEXT, TEXT)).to("copies", Produced.with(TEXT, TEXT));
    }

    private Splashdam open() {
        return Splashdam.open(temp.resolve("data"));
    }

    private void order(String value) {
        try (var log = open();
                var writer = TopicWriter.of(log, "orders", TEXT, TEXT)) {
            writer.write("key", value);
        }
    }

    private String result() {
        try (var log = open()) {
            return TopicReader.latest(log, "results", TEXT, TEXT).get("key");
        }
    }

    private String execute(PipelineBuilder program, String command, int exitCode) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        int code = program.execute(out, out, (command + " --embedded " + temp.resolve("data")).split(" "));
        assertThat(code).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }
}

package io.splashdam.connect.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.pipeline.Pipeline;
import io.splashdam.connect.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Has a broker with the topic {@code in}, and runs pipelines on it. */
@Timeout(120)
abstract class SavedStateFixture {
    static final Serde<String> TEXT = Serdes.String();
    static final Duration TIMEOUT = Duration.ofSeconds(60);
    static final int KEYS = 24;

    @TempDir
    Path temp;

    Splashdam broker;

    @BeforeEach
    void open() {
        broker = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0", "log.retention.ms", "-1"));
        broker.client().createTopic("in", 1, Map.of());
    }

    @AfterEach
    void close() {
        broker.close();
    }

    PipelineBuilder pipeline(Consumer<StreamsBuilder> first) {
        return Pipeline.builder("p")
                .application("a", first)
                .set("default.key.serde", TEXT)
                .set("default.value.serde", TEXT)
                .set("default.dsl.store", "in_memory")
                .set("state.dir", temp.resolve("state"));
    }

    static KStream<String, String> in(StreamsBuilder builder) {
        return builder.stream("in");
    }

    /** Appends the values of each key to each other, and writes them to {@code out}. */
    static void concat(KStream<String, String> values) {
        values.groupByKey()
                .reduce(String::concat, Materialized.as("all"))
                .toStream()
                .to("out");
    }

    /** Writes a value for each key. */
    void write(String value, long timeMs) {
        try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
            IntStream.range(0, KEYS).forEach(key -> writer.write("k" + key, value, timeMs));
        }
    }

    void run(PipelineBuilder definition, String value, long timeMs) throws InterruptedException {
        write(value, timeMs);
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.start();
            assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    String call(PipelineBuilder definition, Function<Pipeline, ResetReport> command) {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            return command.apply(pipeline).toString();
        }
    }

    void expect(String topic, String ofEachKey) {
        assertThat(TopicReader.latest(broker, topic, TEXT, TEXT).values())
                .hasSize(KEYS)
                .containsOnly(ofEachKey);
    }

    List<String> values(String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(broker, topic, TEXT, TEXT, (key, value) -> values.add(value));
        return values;
    }
}

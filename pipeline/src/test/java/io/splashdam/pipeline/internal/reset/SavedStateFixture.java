package io.splashdam.pipeline.internal.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.ResetReport;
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
public abstract class SavedStateFixture {
    public static final Serde<String> TEXT = Serdes.String();
    public static final Duration TIMEOUT = Duration.ofSeconds(60);
    public static final int KEYS = 24;

    @TempDir
    public Path temp;

    public Splashdam broker;

    @BeforeEach
    protected void open() {
        broker = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0", "log.retention.ms", "-1"));
        broker.client().createTopic("in", 1, Map.of());
    }

    @AfterEach
    protected void close() {
        broker.close();
    }

    protected PipelineBuilder pipeline(Consumer<StreamsBuilder> first) {
        return Pipeline.builder("p")
                .application("a", first)
                .set("default.key.serde", TEXT)
                .set("default.value.serde", TEXT)
                .set("default.dsl.store", "in_memory")
                .set("state.dir", temp.resolve("state"));
    }

    protected static KStream<String, String> in(StreamsBuilder builder) {
        return builder.stream("in");
    }

    /** Appends the values of each key to each other, and writes them to {@code out}. */
    protected static void concat(KStream<String, String> values) {
        values.groupByKey()
                .reduce(String::concat, Materialized.as("all"))
                .toStream()
                .to("out");
    }

    /** Writes a value for each key. */
    protected void write(String value, long timeMs) {
        try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
            IntStream.range(0, KEYS).forEach(key -> writer.write("k" + key, value, timeMs));
        }
    }

    protected void run(PipelineBuilder definition, String value, long timeMs) throws InterruptedException {
        write(value, timeMs);
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    protected String call(PipelineBuilder definition, Function<Pipeline, ResetReport> command) {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            return command.apply(pipeline).toString();
        }
    }

    /** Lets the next run begin with empty state. */
    protected void recalculate(PipelineBuilder definition) {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
    }

    protected void expect(String topic, String ofEachKey) {
        assertThat(TopicReader.latest(broker, topic, TEXT, TEXT).values())
                .hasSize(KEYS)
                .containsOnly(ofEachKey);
    }

    protected List<String> values(String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(broker, topic, TEXT, TEXT, (key, value) -> values.add(value));
        return values;
    }
}

package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renames the source of a sum, and edits it at the same time. */
@Timeout(120)
class RenamedSourceIT {
    private final Splashdam splashdam = Splashdam.inMemory();

    @TempDir
    Path temp;

    record Order(long cents) {}

    @BeforeEach
    void runUnderFirstName() throws Exception {
        Files.writeString(temp.resolve("orders.csv"), "no,shop,cents\n1,s1,100\n");
        assertThat(run(sum("old", "orders", "orders.csv", "no"))).isEqualTo(100);
        Files.writeString(temp.resolve("orders.csv"), "2,s1,1\n", StandardOpenOption.APPEND);
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void itIsRefusedUntilTheStepsAreTakenOneByOne() throws Exception {
        PipelineBuilder renamed = sum("new", "orders", "orders.csv", "shop");

        assertThatThrownBy(() -> run(renamed)).hasMessageContainingAll("source.new", "the name old", "accept");
        try (Pipeline pipeline = renamed.build(Embedded.on(splashdam))) {
            assertThat(pipeline.plan().refusal()).hasMessageContaining("the name old");
            assertThatThrownBy(pipeline::recalculate).hasMessageContaining("the name old");
        }

        assertThat(run(sum("old", "orders", "orders.csv", "shop"))).isEqualTo(101);
        assertThat(run(renamed)).isEqualTo(101);
    }

    @Test
    void aSourceOfOtherInputIsAccepted() throws Exception {
        Files.writeString(temp.resolve("others.csv"), "no,shop,cents\n3,s1,20\n");

        assertThat(acceptAndRun(sum("new", "orders", "others.csv", "no"))).isEqualTo(120);
    }

    @Test
    void acceptLetsASourceThatIsOnlyRenamedContinue() throws Exception {
        assertThat(acceptAndRun(sum("new", "orders", "orders.csv", "no"))).isEqualTo(101);
    }

    /** In a program, a source usually has the name of its topic. */
    @Test
    void aSourceThatIsRenamedWithItsTopicIsRefused() throws Exception {
        assertThatThrownBy(() -> run(sum("sales", "sales", "orders.csv", "no"))).hasMessageContaining("recalculate");

        try (Pipeline pipeline = sum("sales", "sales", "orders.csv", "no").build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().allow("topic.orders"));
        }
        assertThat(run(sum("sales", "sales", "orders.csv", "no"))).isEqualTo(101);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "shop"})
    void anApplicationWithoutStateGetsNoEventTwiceFromARenamedTopic(String key) throws Exception {
        run(copying("sales", "no"));

        assertThatThrownBy(() -> run(copying("purchases", key)))
                .hasMessageContainingAll("source.purchases", "the topic sales");
    }

    private PipelineBuilder copying(String topic, String key) {
        return Pipeline.builder("copy")
                .set("state.dir", temp.resolve("state"))
                .source(topic, DataFiles.feed(temp.resolve("orders.csv")).as(CsvLines.of(key)))
                .application(
                        "plain",
                        builder -> builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                                .to("copies"));
    }

    private PipelineBuilder sum(String source, String topic, String file, String key) {
        return Pipeline.builder("shop")
                .set("state.dir", temp.resolve("state"))
                .set("default.dsl.store", "in_memory")
                .source(source, topic, DataFiles.feed(temp.resolve(file)).as(CsvLines.of(key)))
                .application(
                        "sum",
                        builder -> builder.withTypes(Order.class).stream(topic, Consumed.of(Order.class))
                                .groupBy((_, _) -> "all")
                                .aggregate(() -> 0L, (_, order, sum) -> sum + order.cents(), Materialized.as("sums"))
                                .toStream()
                                .mapValues(sum -> sum.toString())
                                .to("totals"));
    }

    private long acceptAndRun(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            pipeline.accept();
        }
        return run(program);
    }

    private long run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
        List<String> totals = new ArrayList<>();
        TopicReader.forEach(splashdam, "totals", Serdes.String(), Serdes.String(), (_, total) -> totals.add(total));
        return Long.parseLong(totals.getLast());
    }
}

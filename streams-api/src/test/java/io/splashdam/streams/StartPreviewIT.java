package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The preview behind the command {@code plan} explains a start, and refuses what the start refuses. */
class StartPreviewIT {
    private final Rig rig;

    StartPreviewIT(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void explainsStagesInsertedExchangesAndParallelism() {
        rig.client.createTopic("wide", 4, Map.of());

        String text = preview(
                builder -> builder.stream("in")
                        .join(builder.table("wide"), (one, other) -> one)
                        .to("out"),
                "exchange",
                "packed");

        assertThat(text)
                .containsSubsequence(
                        "has 5 tasks, and each task can run on another thread or instance",
                        "Stage 1: 1 task (1_*)\n    reads   in\n",
                        "Stage 2: 4 tasks (0_*)",
                        "inserted because topic in has 1 partitions",
                        "runs    join (StartPreviewIT.java:",
                        "writes  out");
    }

    @Test
    void saysHowManyThreadsCanWork() {
        rig.client.createTopic("wide", 4, Map.of());
        rig.client.createTopic("names", 4, Map.of());
        Consumer<StreamsBuilder> stateless =
                builder -> builder.stream("wide").groupBy((key, value) -> value).count();
        Consumer<StreamsBuilder> joining = builder -> builder.stream("wide")
                .join(builder.table("names"), (value, name) -> name)
                .groupBy((key, name) -> name)
                .count();

        assertThat(preview(stateless, "num.stream.threads", 3))
                .contains("3 of 3 threads can work")
                .doesNotContain("share one thread");
        assertThat(preview(joining, "num.stream.threads", 6))
                .contains("4 of 6 threads can work", "More threads need more partitions");
        assertThat(preview(joining, "num.stream.threads", 4, "exchange", "local"))
                .contains("1 of 4 threads can work", "connected stages share one thread.");
    }

    @Test
    void namesOperatorsThatNeedEachUpdateOrConvertEachValue() {
        record Basket(List<String> items) {}
        String text = preview(builder -> {
            var baskets = builder.<String, String>stream("in")
                    .groupByKey()
                    .aggregate(
                            () -> new Basket(List.of()),
                            (key, item, basket) -> basket,
                            Materialized.as("baskets", Serdes.String(), JsonSerde.of(Basket.class)))
                    .toStream();
            baskets.filter((key, basket) -> true).foreach((key, basket) -> {});
            baskets.selectKey((key, basket) -> key).to("out");
        });

        assertThat(text.replaceAll(" \\(StartPreviewIT.java:\\d+\\)", ""))
                .contains(
                        "cost    aggregate converts each value with JSON of",
                        "cost    filter needs each update of store baskets\n",
                        "cost    selectKey needs each update of store baskets; the results for topic out are merged again");
        assertThat(preview(builder ->
                        builder.stream("in").groupByKey().count().toStream().to("out")))
                .doesNotContain("cost");
    }

    @Test
    void refusesWhatAStartWouldRefuseLater() {
        rig.client.createTopic("app-few-repartition", 3, Map.of());

        assertThatThrownBy(() -> preview(builder -> builder.globalTable("missing")))
                .hasMessageContaining("Topic missing");
        assertThatThrownBy(() -> preview(Rig::copy, "auto.offset.reset", "none"))
                .hasMessageContaining("no offset of in-0");
        assertThatThrownBy(() -> preview(Rig::copy, "upstream.applications", "other"))
                .hasMessageContaining("other has not run");
        assertThatThrownBy(() -> preview(builder ->
                        builder.stream("in").repartition(Repartitioned.as("few").withNumberOfPartitions(2))))
                .hasMessageContaining("has 3 partitions");
    }

    private String preview(Consumer<StreamsBuilder> program, Object... settings) {
        StreamsBuilder builder = new StreamsBuilder();
        program.accept(builder);
        try (var app = new KafkaStreams(
                builder.build(), new StreamsConfig(rig.settings(settings)), Embedded.on(rig.splashdam))) {
            StartPreview preview = app.unwrap(Lifecycle.class).preview(Map.of());
            preview.verify();
            return preview.plan().explain();
        }
    }
}

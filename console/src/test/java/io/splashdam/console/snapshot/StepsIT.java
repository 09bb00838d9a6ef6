package io.splashdam.console.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.TableJoined;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Combines the nodes that the real DSL reports. */
class StepsIT {
    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> left = builder.stream("left");

    @Test
    void joinOfStreamsIsOneStep() {
        left.join(
                        builder.<String, String>stream("right"),
                        String::concat,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1)))
                .to("out");

        assertThat(edges()).containsExactlyInAnyOrder("left > join", "right > join", "join > out");
    }

    @Test
    void tableLeadsToTheJoinThatReadsIt() {
        left.leftJoin(builder.<String, String>table("right"), String::concat).to("out");

        assertThat(edges())
                .containsExactlyInAnyOrder("left > leftJoin", "right > table", "table > leftJoin", "leftJoin > out");
    }

    @Test
    void generatedNodesDisappearAndCallsOfOneLineStay() {
        KStream<String, String> trimmed = left.mapValues(text -> text).mapValues(text -> text.trim());
        trimmed.groupBy((key, value) -> value).reduce(String::concat).toStream().to("left");

        assertThat(edges())
                .containsExactlyInAnyOrder(
                        "left > mapValues",
                        "mapValues > mapValues",
                        "mapValues > groupBy",
                        "groupBy > by key",
                        "by key > reduce",
                        "reduce > left");
    }

    @Test
    void foreignKeyJoinsOfOneLineAreOneStepEach() {
        KTable<String, String> right = builder.table("right");
        KTable<String, String> rows = left.toTable();
        for (String name : List.of("with-airport", "with-airline")) {
            rows = rows.join(right, value -> value, String::concat, TableJoined.as(name));
        }
        rows.toStream().to("out");

        assertThat(edges())
                .containsExactlyInAnyOrder(
                        "left > toTable",
                        "right > table",
                        "toTable > with-airport",
                        "table > with-airport",
                        "with-airport > with-airline",
                        "table > with-airline",
                        "with-airline > out");
    }

    @Test
    void cogroupAndJoinOfTablesAreOneStepEach() {
        KStream<String, String> right = builder.stream("right");
        left.groupByKey()
                .<String>cogroup((key, value, all) -> value)
                .cogroup(right.groupByKey(), (key, value, all) -> value)
                .aggregate(() -> "")
                .join(right.toTable(), String::concat)
                .toStream()
                .to("out");

        assertThat(edges())
                .containsExactlyInAnyOrder(
                        "left > aggregate",
                        "right > aggregate",
                        "right > toTable",
                        "aggregate > join",
                        "toTable > join",
                        "join > out");
    }

    @Test
    void deduplicationAndRankingAreOneStepEach() {
        left.deduplicate((key, value) -> value, Duration.ofMinutes(1))
                .toTable()
                .top(3, (key, value) -> value, String::compareTo)
                .toStream()
                .to("out");

        assertThat(edges())
                .containsExactlyInAnyOrder("left > deduplicate", "deduplicate > toTable", "toTable > top", "top > out");
    }

    @Test
    void cutOfACycleAddsNoStep() {
        KTable<String, String> right = builder.table("right");
        KTable<String, String> totals = left.leftJoin(right, String::concat)
                .groupBy((key, value) -> value)
                .reduce(String::concat);
        left.join(totals, String::concat).join(right, String::concat).to("out");

        assertThat(edges())
                .containsExactlyInAnyOrder(
                        "right > table",
                        "left > leftJoin",
                        "table > leftJoin",
                        "leftJoin > groupBy",
                        "groupBy > by key",
                        "by key > reduce",
                        "left > join",
                        "reduce > join",
                        "join > join",
                        "table > join",
                        "join > out");
    }

    @Test
    void inputsWithDifferentPartitionsAddNoStep() {
        left.merge(builder.stream("wide")).groupByKey().reduce(String::concat);

        assertThat(edges()).containsExactlyInAnyOrder("left > merge", "wide > merge", "merge > reduce");
    }

    private List<String> edges() {
        var config = StreamsConfig.of("app")
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String())
                .with("default.dsl.store", "in_memory");
        try (Splashdam splashdam = Splashdam.inMemory()) {
            List.of("left", "right", "out").forEach(topic -> splashdam.client().createTopic(topic, 1, Map.of()));
            splashdam.client().createTopic("wide", 2, Map.of());
            new KafkaStreams(builder.build(), config, Embedded.on(splashdam)).start();
            JsonNode topology =
                    new Api(splashdam.console(0)).get("streams/app").json().get("topology");
            Map<JsonNode, String> names = topology.get("cards")
                    .valueStream()
                    .collect(Collectors.toMap(
                            card -> card.get("id"), card -> card.get("name").asString()));
            assertThat(topology.findValues("at")).doesNotHaveDuplicates();
            return topology.get("links")
                    .valueStream()
                    .map(link -> names.get(link.get("from")) + " > " + names.get(link.get("to")))
                    .toList();
        }
    }
}

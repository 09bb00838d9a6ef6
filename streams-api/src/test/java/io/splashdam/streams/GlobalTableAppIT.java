package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A global table is filled before the first record is joined, kept up to date, and goes on where it stood. */
class GlobalTableAppIT {
    private static final int CITIES = 500;

    @TempDir
    Path temp;

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        GlobalKTable<String, String> cities =
                builder.globalTable("cities", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("kept"));
        builder.stream("users", Consumed.with(Serdes.String(), Serdes.String()))
                .join(cities, (user, city) -> city, (city, name) -> name)
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private static void put(Splashdam splashdam, String topic, int partition, String key, String value) {
        BatchBuilder builder = new BatchBuilder(1 << 16);
        builder.begin(ByteBuffer.allocate(1024));
        builder.append(1L, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
        Broker.of(splashdam).client().append(topic, partition, builder.build());
    }

    private KafkaStreams app(LogClient logClient, String kind) {
        return new KafkaStreams(
                topology(),
                StreamsConfig.of("global")
                        .with("state.dir", temp.resolve("state"))
                        .with("default.dsl.store", kind)
                        .with("commit.interval.ms", 5),
                logClient);
    }

    private static LogClient logClient(Splashdam splashdam, boolean isEmbedded) {
        return isEmbedded
                ? Embedded.on(splashdam).unwrap(LogClient.class)
                : KafkaCluster.at(splashdam.listen(0), Map.of("cluster.timeout.ms", 20_000));
    }

    private static void awaitJoined(Splashdam splashdam, Map<String, Long> expected) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(
                                new TreeMap<>(new Lines(Broker.of(splashdam).client()).words("out")))
                        .isEqualTo(new TreeMap<>(expected)));
    }

    @ParameterizedTest
    @CsvSource({"true, ROCKSDB", "true, IN_MEMORY", "false, ROCKSDB"})
    void isFilledFirstAndFollowsItsTopicAcrossARestart(boolean isEmbedded, String kind) {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("cities", 3, Map.of());
            splashdam.client().createTopicIfAbsent("users", 2, Map.of());
            splashdam.client().createTopicIfAbsent("out", 1, Map.of());
            Map<String, Long> expected = new TreeMap<>();
            for (int i = 0; i < CITIES; i++) {
                put(splashdam, "cities", i % 3, "c" + i, "city" + i); // not the partition that its hash would choose
                put(splashdam, "users", i % 2, "u" + i, "c" + i);
                expected.put("city" + i, 1L);
            }
            try (KafkaStreams app = app(logClient(splashdam, isEmbedded), kind)) {
                app.start();
                awaitJoined(splashdam, expected);
                ReadOnlyKeyValueStore<String, String> kept = app.store("kept");
                assertThat(kept.get("c7")).isEqualTo("city7");
                assertThat(kept.all()).toIterable().hasSize(CITIES);
                put(splashdam, "cities", 0, "c7", "renamed");
                await().atMost(Duration.ofSeconds(20)).until(() -> "renamed".equals(kept.get("c7")));
                put(splashdam, "users", 0, "u7", "c7");
                expected.put("renamed", 1L);
                awaitJoined(splashdam, expected);
            }
            put(splashdam, "cities", 1, "late", "founded");
            put(splashdam, "users", 1, "u8", "late");
            put(splashdam, "users", 1, "u9", "c9");
            expected.put("founded", 1L);
            expected.put("city9", 2L);
            try (KafkaStreams app = app(logClient(splashdam, isEmbedded), kind)) {
                app.start();
                awaitJoined(splashdam, expected);
                assertThat(app.<String, String>store("kept").get("c499")).isEqualTo("city499");
            }
        }
    }

    @Test
    void anApplicationWithoutTasksFillsItsStore() throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(
                "cities",
                Consumed.with(Serdes.String(), Serdes.String()),
                Materialized.<String, String, StateStore>as("kept"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("cities", 1, Map.of());
            put(splashdam, "cities", 0, "a", "b");
            try (KafkaStreams app = new KafkaStreams(
                    builder.build(),
                    StreamsConfig.of("global").with("state.dir", temp.resolve("state")),
                    Embedded.on(splashdam))) {
                app.start();
                assertThat(app.await(State.RUNNING, Duration.ofSeconds(20))).isTrue();
                assertThat(app.<String, String>store("kept").get("a")).isEqualTo("b");
                assertThatThrownBy(() -> app.windowStore("kept"))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("to have the kind WINDOW");
            }
        }
    }

    /** A further operator changes the generated name of the store. */
    @Test
    void storeWithANewNameIsFilledAgain() throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("cities");
            rig.lines.writeByKey("cities", "c", "city");
            for (boolean isChanged : List.of(false, true)) {
                rig.lines.writeByKey("in", "user", "c");
                try (KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, builder -> {
                    KStream<String, String> users = builder.stream("in");
                    (isChanged ? users.filter((user, city) -> true) : users)
                            .join(
                                    builder.<String, String>globalTable("cities"),
                                    (user, city) -> city,
                                    (city, name) -> name)
                            .to("out");
                })) {
                    Rig.catchUp(app);
                }
            }

            assertThat(rig.lines.values("out")).containsExactly("city", "city");
        }
    }

    @Test
    void aMissingTopicIsNamed() {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("users", 1, Map.of());
            splashdam.client().createTopicIfAbsent("out", 1, Map.of());
            try (KafkaStreams app = app(Embedded.on(splashdam).unwrap(LogClient.class), "in_memory")) {
                assertThatThrownBy(app::start)
                        .isInstanceOf(StartFailure.class)
                        .hasMessageContaining("cities")
                        .hasMessageContaining("kept")
                        .hasMessageContaining("create it");
            }
        }
    }
}

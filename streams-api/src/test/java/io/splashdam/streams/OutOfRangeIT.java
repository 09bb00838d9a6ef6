package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that {@code auto.offset.reset} decides where an application continues if its offset is not in the log. */
class OutOfRangeIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, exactly_once_v2",
        "STANDALONE, exactly_once_v2",
        "MEMBER, exactly_once_v2",
        "MEMBER, at_least_once"
    })
    void aTopicThatIsCreatedAgainIsReadFromItsBeginning(Mode mode, String guarantee) throws Exception {
        rig.lines.writeKeys("in", 100);
        Rig.catchUp(rig.start(
                mode,
                builder ->
                        builder.table("in", Materialized.as("table")).toStream().to("out"),
                "processing.guarantee",
                guarantee));

        rig.client.deleteTopic("in");
        rig.create("in");
        rig.lines.writeKeys("in", 10);

        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(110));
    }

    /** A function blocks meanwhile, so the next commit has an offset of the old topic, which the new one contains. */
    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, exactly_once_v2, true",
        "STANDALONE, at_least_once, true",
        "STANDALONE, at_least_once, false",
        "MEMBER, exactly_once_v2, false"
    })
    void anOffsetOfTheOldTopicSkipsNoRecordOfTheNewOne(Mode mode, String guarantee, boolean isClosed) throws Exception {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        Consumer<StreamsBuilder> topology = builder -> builder.stream("in")
                .peek((key, value) -> {
                    if (value.equals("block")) {
                        blocked.complete(null);
                        released.join();
                    }
                })
                .filter((key, value) -> key.equals("new"))
                .to("out");
        rig.lines.writeKeys("in", 2);
        KafkaStreams app = rig.start(mode, topology, "processing.guarantee", guarantee);
        Rig.catchUp(app);
        rig.lines.writeByKey("in", "old", "block");
        blocked.get(Rig.TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        rig.client.deleteTopic("in");
        rig.create("in");
        List<String> values = List.of("a", "b", "c", "d", "e");
        values.forEach(value -> rig.lines.writeByKey("in", "new", value));
        if (isClosed) {
            app.close(Duration.ZERO);
        }
        released.complete(null);
        if (isClosed) {
            app.close();
            rig.start(mode, topology, "processing.guarantee", guarantee);
        }

        Rig.eventually(() -> assertThat(rig.lines.values("out")).contains("e"));
        assertThat(rig.lines.values("out")).isEqualTo(values);
    }

    /** The tasks also start again while an application runs, for example after a topic has got more partitions. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED", "MEMBER"})
    void latestAppliesOnlyOnceToAPartitionWithoutRecords(Mode mode) throws Exception {
        rig.create("quiet");
        Consumer<StreamsBuilder> topology =
                builder -> builder.stream(List.of("in", "quiet")).to("out");
        try (KafkaStreams app = rig.start(mode, topology, "auto.offset.reset", "latest")) {
            assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
            rig.lines.write("in", 0, "first");
            Rig.eventually(() -> assertThat(rig.lines.values("out")).contains("first"));
        }
        rig.lines.write("quiet", 0, "second");

        rig.start(mode, topology, "auto.offset.reset", "latest");

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("first", "second"));
    }

    /** The log has the offsets 2 and 3, of which only the latter is recent. */
    private void commitOutOfRange(String topic, long offset) {
        for (String value : List.of("deleted", "deleted", "old")) {
            rig.lines.writeByKey(topic, "k", value);
        }
        rig.lines.writeByKey(topic, "k", "recent", System.currentTimeMillis());
        rig.client.deleteRecordsBefore(topic, 0, 2).join();
        rig.client
                .groupOffsets()
                .commit("app", Map.of(new TopicPartition(topic, 0), offset))
                .join();
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, 1", "EMBEDDED, 50", "STANDALONE, 1", "MEMBER, 50"})
    void eachSourceFollowsItsPolicy(Mode mode, long committed) throws Exception {
        Map<String, AutoOffsetReset> policies = Map.of(
                "earliest", AutoOffsetReset.earliest(), "duration", AutoOffsetReset.byDuration(Duration.ofHours(1)));
        for (String topic : List.of("earliest", "duration", "default")) {
            rig.create(topic);
            commitOutOfRange(topic, committed);
        }

        KafkaStreams app = rig.start(
                mode,
                builder -> {
                    policies.forEach((topic, policy) -> builder.stream(topic, Consumed.with(policy))
                            .mapValues(value -> topic + " " + value)
                            .to("out"));
                    builder.stream("default").to("out");
                },
                "auto.offset.reset",
                "latest");
        Rig.catchUp(app);
        rig.lines.writeByKey("default", "k", "new");
        Rig.catchUp(app);

        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrder("earliest old", "earliest recent", "duration recent", "new");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, 1", "EMBEDDED, 50", "MEMBER, 1"})
    void noneStopsTheApplication(Mode mode, long committed) throws Exception {
        commitOutOfRange("in", committed);

        KafkaStreams app = rig.start(mode, Rig::copy, "auto.offset.reset", "none");

        assertThat(Rig.failureOf(app))
                .hasMessageContaining("offset " + committed + " of in-0, which is out of range")
                .hasMessageContaining("auto.offset.reset=none");
    }

    /** An instance with another state directory commits an offset of the new topic beyond the position of the store. */
    @Test
    void aStoreIsRebuiltAfterTheSourceTopicThatIsItsChangelogWasCreatedAgain(@TempDir Path other) throws Exception {
        rig.lines.writeKeys("in", 3);
        runTable().close();
        rig.client.deleteTopic("in");
        rig.create("in");
        List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("in", key, "new"));
        runTable("state.dir", other.toString()).close();

        KafkaStreams app = runTable();

        assertThat(app.<String, String>store("table").get("a")).isEqualTo("new");
        assertThat(app.<String, String>store("table").get("key-0")).isNull();
    }

    private KafkaStreams runTable(Object... more) throws InterruptedException {
        Properties settings = rig.settings(more);
        settings.put("default.dsl.store", "rocksDB");
        settings.put("topology.optimization", "all");
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Consumed.with(null, null).withProducerPartitioning(), Materialized.as("table"));
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder.build(settings), settings);
        Rig.catchUp(app);
        return app;
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "STANDALONE"})
    void aGlobalStoreIsRebuiltAfterItsTopicWasCreatedAgain(Mode mode) throws Exception {
        Consumer<StreamsBuilder> global = builder -> builder.globalTable("in", Materialized.as("all"));
        rig.lines.writeKeys("in", 3);
        KafkaStreams app = rig.start(mode, global, "default.dsl.store", "rocksDB");
        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();

        rig.client.deleteTopic("in");
        rig.create("in");
        assertThat(Rig.failureOf(app)).hasMessageContaining("deleted and created again");
        List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("in", key, "new"));
        app = rig.start(mode, global, "default.dsl.store", "rocksDB");
        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();

        assertThat(app.<String, String>store("all").get("a")).isEqualTo("new");
        assertThat(app.<String, String>store("all").get("key-0")).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "STANDALONE"})
    void aGlobalStoreReportsTheRowsThatWereDeletedBeforeItReadThem(Mode mode) throws Exception {
        Consumer<StreamsBuilder> global = builder -> builder.globalTable("rows", Materialized.as("all"));
        rig.client.createTopic("rows", 1, Map.of());
        List.of("a", "b").forEach(key -> rig.lines.writeByKey("rows", key, "read"));
        try (KafkaStreams app = rig.start(mode, global, "default.dsl.store", "rocksDB")) {
            assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        }
        List.of("c", "d").forEach(key -> rig.lines.writeByKey("rows", key, "unread"));
        rig.client.deleteRecordsBefore("rows", 0, 3).join();

        KafkaStreams app = rig.start(mode, global, "default.dsl.store", "rocksDB");

        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        assertThat(app.droppedRecords()).singleElement().satisfies(lost -> {
            assertThat(lost.cause()).isEqualTo(DroppedRecords.Cause.DELETED);
            assertThat(lost.firstExample()).endsWith("offsets 2 to 2");
        });
    }

    /** The topic is not compacted, so it has removed no tombstone, and could not fill the store again. */
    @Test
    void aGlobalStoreKeepsTheRowsThatWereDeletedAfterItReadThem() throws Exception {
        Consumer<StreamsBuilder> global = builder -> builder.globalTable("rows", Materialized.as("all"));
        rig.client.createTopic("rows", 1, Map.of("delete.retention.ms", "0"));
        rig.lines.writeByKey("rows", "a", "read");
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, global, "default.dsl.store", "rocksDB")) {
            assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        }
        rig.lines.writeByKey("rows", "b", "unread");
        rig.client.deleteRecordsBefore("rows", 0, 1).join();

        KafkaStreams app = rig.start(Mode.EMBEDDED, global, "default.dsl.store", "rocksDB");

        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        assertThat(app.<String, String>store("all").get("a")).isEqualTo("read");
        assertThat(app.droppedRecords()).isEmpty();
    }
}

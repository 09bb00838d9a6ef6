package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a running application uses new partitions and topics. */
class GrowingTopicsIT {
    private static final Object[] WATCHFUL = {"metadata.max.age.ms", 50};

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
    @CsvSource({"EMBEDDED, exactly_once_v2", "STANDALONE, at_least_once", "MEMBER, exactly_once_v2"})
    void sinksAndDeadLettersUseNewPartitions(Mode mode, String guarantee) throws Exception {
        List<String> topics = List.of("out", "dynamic", "custom", "dead");
        rig.create("dynamic", "custom", "dead");
        rig.lines.writeByKey("in", "k", "v");
        Rig.catchUp(rig.start(
                mode,
                builder -> {
                    KStream<String, String> in = builder.stream("in");
                    in.to("out");
                    in.to((key, value, context) -> "dynamic");
                    in.to(
                            "custom",
                            Produced.streamPartitioner((topic, key, value, count) -> Optional.of(Set.of(count - 1))));
                    in.foreach((key, value) -> Integer.parseInt(value));
                },
                "metadata.max.age.ms",
                50,
                "processing.guarantee",
                guarantee,
                "processing.exception.handler",
                "continue",
                "errors.dead.letter.queue.topic.name",
                "dead"));

        for (String topic : topics) {
            rig.grow(topic, 3);
        }

        assertThat(PartitionHash.partition(new byte[] {'k'}, 0, 1, 3)).isEqualTo(2);
        Rig.eventually(() -> {
            rig.lines.writeByKey("in", "k", "v");
            assertThat(topics).allMatch(topic -> rig.client.endOffset(topic, 2) > 0);
        });
    }

    /** It must not call {@code awaitCaughtUp} at the end, which looks for new partitions itself. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED", "MEMBER"})
    void recordsDoNotOvertakeThoseOfANewPartition(Mode mode) throws Exception {
        Rig.catchUp(rig.start(
                mode,
                builder -> builder.stream("in")
                        .repartition(Repartitioned.numberOfPartitions(1))
                        .to("out")));

        rig.grow("in", 2);
        List<String> values = IntStream.range(0, 200).mapToObj(String::valueOf).toList();
        values.forEach(value -> rig.lines.writeByKey("in", value, value, Long.parseLong(value)));

        Rig.eventually(() -> assertThat(rig.lines.values("out")).isEqualTo(values));
    }

    /** The first run fails behind the repartitioning, so that its topic has unread rows when the input grows. */
    @ParameterizedTest
    @CsvSource({"MEMBER, packed, time", "EMBEDDED, topic, arrival"})
    void aStatelessRepartitioningOutlivesNewPartitions(Mode mode, String exchange, String order) throws Exception {
        AtomicBoolean isOpen = new AtomicBoolean();
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("in")
                .repartition(Repartitioned.as("spread"))
                .peek((key, value) -> assertThat(isOpen).isTrue())
                .to("out");
        Object[] settings = {"metadata.max.age.ms", 50, "exchange", exchange, "processing.order", order};
        List<String> values = IntStream.range(0, 90).mapToObj(String::valueOf).toList();
        Consumer<String> write = value -> rig.lines.writeByKey("in", "k", value, Long.parseLong(value));
        values.subList(0, 30).forEach(write);
        Rig.failureOf(rig.start(mode, topology, settings));

        isOpen.set(true);
        rig.grow("in", 2);
        values.subList(30, 60).forEach(write);
        KafkaStreams app = rig.start(mode, topology, settings);
        Rig.catchUp(app);
        rig.grow("in", 3);
        values.subList(60, 90).forEach(write);
        Rig.catchUp(app);

        assertThat(rig.lines.values("out")).isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "MEMBER"})
    void recordsDoNotOvertakeThoseOfANewTopic(Mode mode) throws Exception {
        rig.create("day-0");
        Rig.catchUp(rig.start(
                mode,
                builder -> builder.<String, String>stream(Pattern.compile("day-.*"))
                        .groupByKey()
                        .reduce(String::concat)
                        .toStream()
                        .to("out")));

        rig.create("day-1");
        IntStream.range(0, 10).forEach(i -> rig.lines.writeByKey("day-" + (i + 1) % 2, "k", "" + i, i));

        Rig.eventually(() -> assertThat(rig.lines.values("out")).endsWith("0123456789"));
    }

    @Test
    void repartitionedRecordsDoNotOvertakeThoseOfANewPartitionThatTheyAreMergedWith() throws Exception {
        rig.create("other");
        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .repartition(Repartitioned.numberOfPartitions(2))
                        .merge(builder.stream("other"))
                        .to("out")));

        rig.grow("other", 2);
        // This key belongs to the new partition.
        IntStream.range(0, 10).forEach(i -> rig.lines.writeByKey(i % 2 == 0 ? "other" : "in", "d", "" + i, i));

        Rig.eventually(
                () -> assertThat(String.join("", rig.lines.values("out"))).isEqualTo("0123456789"));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, local", "EMBEDDED, topic", "STANDALONE, local"})
    void sourcesReadNewPartitionsAndTopics(Mode mode, String exchange) throws Exception {
        rig.lines.write("in", 0, "first");
        Rig.catchUp(rig.start(
                mode,
                builder -> builder.stream(Pattern.compile("in.*")).to("out"),
                "metadata.max.age.ms",
                50,
                "num.stream.threads",
                2,
                "exchange",
                exchange));

        rig.grow("in", 2);
        rig.create("inner");
        rig.lines.write("in", 1, "new partition");
        rig.lines.write("inner", 0, "new topic");

        Rig.eventually(() ->
                assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("first", "new partition", "new topic"));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, exactly_once_v2", "STANDALONE, at_least_once", "MEMBER, exactly_once_v2"})
    void latestSkipsOnlyWhatWasWrittenBeforeTheFirstStart(Mode mode, String guarantee) throws Exception {
        Consumer<StreamsBuilder> copy =
                builder -> builder.stream(Pattern.compile("in.*")).to("out");
        Object[] settings = {"auto.offset.reset", "latest", "processing.guarantee", guarantee};
        rig.lines.write("in", 0, "old");
        try (KafkaStreams idle = rig.start(mode, copy, settings)) {
            assertThat(idle.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        }
        rig.lines.write("in", 0, "while stopped");
        KafkaStreams app = rig.start(mode, copy, settings);
        Rig.catchUp(app);

        rig.grow("in", 2);
        rig.create("inner");
        rig.lines.write("in", 1, "new partition");
        rig.lines.write("inner", 0, "new topic");
        Rig.catchUp(app);

        assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("while stopped", "new partition", "new topic");
    }

    /** The offset of the idle topic is committed again, because its metadata has the time of the downstream task. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED, exactly_once_v2", "EMBEDDED, at_least_once", "STANDALONE, at_least_once"})
    void aPatternOutlivesOneOfItsTopics(Mode mode, String guarantee) throws Exception {
        rig.create("inner");
        KafkaStreams app = rig.start(
                mode,
                builder -> builder.stream(Pattern.compile("in.*")).repartition().to("out"),
                "processing.guarantee",
                guarantee);
        rig.lines.writeByKey("inner", "k", "before", 1);
        Rig.catchUp(app);

        rig.client.deleteTopic("in");
        rig.lines.writeByKey("inner", "k", "after", 2);

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("before", "after"));
        app.close();
        assertThat(app.failure()).isNull();
    }

    @Test
    void aGlobalStoreReadsNewPartitions() throws Exception {
        KafkaStreams app =
                rig.start(Mode.EMBEDDED, builder -> builder.globalTable("in", Materialized.as("all")), WATCHFUL);
        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();

        rig.grow("in", 3);
        rig.lines.writeByKey("in", "k", "v");

        Rig.eventually(
                () -> assertThat(app.<String, String>store("all").get("k")).isEqualTo("v"));
    }

    /** Watermarks, delays and retries have stores too, but these do not depend on which keys a partition has. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, true"})
    void stateBehindAFixedRepartitioningOutlivesNewPartitions(Mode mode, boolean isRestarted) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> builder.stream(
                        "in", Consumed.<String, String>as("in").withWatermarks(Watermarks.ascending()))
                .delay(Duration.ofMillis(1))
                .retry(Retry.after(Duration.ofMillis(1)))
                .mapValues(value -> value)
                .selectKey((key, value) -> "all")
                .repartition(Repartitioned.numberOfPartitions(3))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .map((window, count) -> KeyValue.pair("all", window.window().start() + ": " + count))
                .to("out");
        rig.grow("in", 2);
        writeToEachPartition(2, 10, 110);
        KafkaStreams app = rig.start(mode, topology, WATCHFUL);
        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0: 2"));
        if (isRestarted) {
            app.close();
        }

        rig.grow("in", 4);
        if (isRestarted) {
            app = rig.start(mode, topology, WATCHFUL);
        }
        writeToEachPartition(4, 120);
        Rig.catchUp(app);
        writeToEachPartition(4, 210);

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0: 2", "100: 6"));
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, false"})
    @Tag("soak")
    void stateBehindAFixedRepartitioningOutlivesNewPartitionsOverTcp(Mode mode, boolean isRestarted) throws Exception {
        stateBehindAFixedRepartitioningOutlivesNewPartitions(mode, isRestarted);
    }

    private void writeToEachPartition(int partitions, long... timestampsMs) {
        for (int partition = 0; partition < partitions; partition++) {
            int wanted = partition;
            byte key = (byte) IntStream.rangeClosed('a', 'z')
                    .filter(each -> PartitionHash.partition(new byte[] {(byte) each}, 0, 1, partitions) == wanted)
                    .findFirst()
                    .orElseThrow();
            for (long timestampMs : timestampsMs) {
                rig.lines.writeByKey("in", Character.toString(key), "v", timestampMs);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, local, in, the keys of store counts would be spread over 2 tasks instead of 1",
        "true, local, in, the keys of store counts would be spread over 2 tasks instead of 1",
        "true, topic, app-counts-repartition, Repartition topic app-counts-repartition has 2 partitions"
    })
    void orderOfArrivalStopsIfKeysWouldLeaveTheirState(boolean isRekeyed, String exchange, String grown, String message)
            throws Exception {
        rig.lines.writeByKey("in", "k", "v");
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> {
                    KStream<String, String> in = builder.stream("in");
                    (isRekeyed ? in.groupBy((key, value) -> value) : in.groupByKey()).count(Materialized.as("counts"));
                },
                "processing.order",
                "arrival",
                "metadata.max.age.ms",
                50,
                "exchange",
                exchange);
        Rig.catchUp(app);

        rig.grow(grown, 2);

        assertThat(Rig.failureOf(app)).hasMessageContaining(message);
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Repartitioning through topics of the log, in one process. */
class ExchangeIT {
    @TempDir
    Path temp;

    private Splashdam splashdam;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.open(temp.resolve("data"));
        splashdam.client().createTopicIfAbsent("lines", 3, Map.of());
        splashdam.client().createTopicIfAbsent("counted", 2, Map.of());
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams app(Topology topology, ExchangeMode exchange, String stateDir) {
        StreamsConfig config = StreamsConfig.of("word-count")
                .with("state.dir", temp.resolve(stateDir))
                .with("commit.interval.ms", 20)
                .with("exchange", exchange.name())
                .with("repartition.purge.interval.ms", 50);
        return new KafkaStreams(topology, config, Embedded.on(splashdam));
    }

    private void awaitCounts(Map<String, Long> expected) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(new Lines(Broker.of(splashdam).client()).readCounts("counted"))
                        .isEqualTo(expected));
    }

    @Test
    void wordsAreCountedThroughATopicThatIsPurged() throws Exception {
        String topic = "word-count-counts-repartition";
        try (KafkaStreams app = app(WordCountAppIT.wordCount(), ExchangeMode.TOPIC, "state")) {
            app.start();
            new Lines(Broker.of(splashdam).client()).write(0, "a b a", "b c");
            new Lines(Broker.of(splashdam).client()).write(2, "c");
            awaitCounts(Map.of("a", 2L, "b", 2L, "c", 2L));
            assertThat(splashdam.client().partitionCount(topic)).isEqualTo(3);
            new Lines(Broker.of(splashdam).client()).write(1, "a");
            awaitCounts(Map.of("a", 3L, "b", 2L, "c", 2L));
            await().atMost(Duration.ofSeconds(20)).until(() -> {
                new Lines(Broker.of(splashdam).client()).write(1, "a");
                return splashdam.client().beginningOffset(topic, 0)
                                + splashdam.client().beginningOffset(topic, 1)
                                + splashdam.client().beginningOffset(topic, 2)
                        >= 7;
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void besideMembersOfItsGroupAnInstanceInTheBrokersProcessStops(ProcessingGuarantee guarantee) throws Exception {
        StreamsConfig config = StreamsConfig.of("word-count")
                .with("state.dir", temp.resolve("far"))
                .with("commit.interval.ms", 20)
                .with("exchange", "topic");
        try (KafkaStreams beside = new KafkaStreams(
                        WordCountAppIT.wordCount(),
                        config.with("state.dir", temp.resolve("beside")).with("processing.guarantee", guarantee.name()),
                        Embedded.on(splashdam));
                KafkaStreams far = new KafkaStreams(
                        WordCountAppIT.wordCount(), config, KafkaCluster.at(splashdam.listen(0), Map.of()))) {
            far.start();
            new Lines(Broker.of(splashdam).client()).write(0, "a b a");
            awaitCounts(Map.of("a", 2L, "b", 1L));
            beside.start();
            new Lines(Broker.of(splashdam).client()).write(1, "a c");
            await().atMost(Duration.ofSeconds(20)).until(() -> beside.state() == State.ERROR);
            assertThat(beside.failure())
                    .isInstanceOf(LogAccessFailure.class)
                    .hasMessageStartingWith("Another instance of word-count runs elsewhere");
            if (guarantee == ProcessingGuarantee.EXACTLY_ONCE) {
                awaitCounts(Map.of("a", 3L, "b", 1L, "c", 1L));
            }
        }
    }

    /** A table of groups: rows leave one group and join another, through a topic of changes. */
    private static Topology rowsByGroup() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .selectKey((none, line) -> "row")
                .toTable(Materialized.with(Serdes.String(), Serdes.String()))
                .groupBy((row, group) -> KeyValue.pair(group, row), Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    @Test
    void rowsOfATableLeaveOneGroupAndJoinAnother() throws Exception {
        try (KafkaStreams app = app(rowsByGroup(), ExchangeMode.TOPIC, "state")) {
            app.start();
            new Lines(Broker.of(splashdam).client()).write(0, "red");
            awaitTable(app, Map.of("red", 1L));
            new Lines(Broker.of(splashdam).client()).write(0, "blue");
            awaitTable(app, Map.of("red", 0L, "blue", 1L));
        }
    }

    private static void awaitTable(KafkaStreams app, Map<String, Long> expected) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(WordCountAppIT.table(app)).isEqualTo(expected));
    }
}

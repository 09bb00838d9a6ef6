package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyBuilder;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What cannot work is refused when the topology is built or started, with the operator and the remedy. */
class StartChecksIT {
    private static final Serde<String> STRING = Serdes.String();
    private static final Consumed<String, String> OF_PRODUCERS =
            Consumed.with(STRING, STRING).withProducerPartitioning();

    @TempDir
    Path temp;

    private final StreamsBuilder builder = new StreamsBuilder();

    private KStream<String, String> stream(String topic) {
        return builder.stream(topic, Consumed.with(STRING, STRING));
    }

    private KafkaStreams app(Splashdam splashdam, String id) {
        StreamsConfig config =
                StreamsConfig.of(id).with("state.dir", temp.resolve("state")).with("commit.interval.ms", 5);
        return new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
    }

    private static void topic(Splashdam splashdam, String name, int partitions) {
        splashdam.client().createTopicIfAbsent(name, partitions, Map.of());
    }

    @Test
    void topicsWithProducerPartitioningNeedAsManyPartitions() {
        KTable<String, String> right = builder.table("right", OF_PRODUCERS);
        stream("left").join(right, (l, r) -> l + r).to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = Splashdam.inMemory()) {
            topic(splashdam, "left", 2);
            topic(splashdam, "right", 3);
            topic(splashdam, "out", 1);
            assertThatThrownBy(() -> app(splashdam, "a").start())
                    .isInstanceOf(StartFailure.class)
                    .hasMessageFindingMatch(
                            "Operator join \\(StartChecksIT.java:\\d+\\) joins topic left with 2 partitions and topic right with 3")
                    .hasMessageContaining("repartition()");
        }
    }

    @Test
    void soDoStreamsAndTablesAndCogroups() {
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1));
        stream("left")
                .mapValues(value -> value)
                .join(
                        builder.stream("right", OF_PRODUCERS),
                        (l, r) -> l + r,
                        windows,
                        StreamJoined.with(STRING, STRING, STRING));
        refused("joins topic left with 2 partitions and topic right with 3");
    }

    @Test
    void soDoTables() {
        builder.table("left", Consumed.with(STRING, STRING))
                .leftJoin(builder.table("right", OF_PRODUCERS), (l, r) -> l + r);
        refused("Operator leftJoin (StartChecksIT.java:");
    }

    @Test
    void soDoCogroups() {
        Materialized<String, String, ?> materialized = Materialized.with(STRING, STRING);
        stream("left")
                .groupByKey()
                .<String>cogroup((k, v, a) -> a + v)
                .cogroup(builder.stream("right", OF_PRODUCERS).groupByKey(), (k, v, a) -> a + v)
                .aggregate(() -> "", materialized);
        refused("Operator aggregate (StartChecksIT.java:");
    }

    private void refused(String text) {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            topic(splashdam, "left", 2);
            topic(splashdam, "right", 3);
            assertThatThrownBy(() -> app(splashdam, "a").start())
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining(text);
        }
    }

    @Test
    void aRepartitionedStreamMeetsATableOfOtherPartitions() {
        KTable<String, String> right = builder.table("right", Consumed.with(STRING, STRING));
        stream("left")
                .repartition(Repartitioned.with(STRING, STRING))
                .join(right, (l, r) -> l + r)
                .to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = Splashdam.inMemory()) {
            topic(splashdam, "left", 5);
            topic(splashdam, "right", 3);
            topic(splashdam, "out", 1);
            Lines lines = new Lines(Broker.of(splashdam).client());
            try (KafkaStreams app = app(splashdam, "a")) {
                for (int i = 0; i < 20; i++) {
                    lines.writeByKey("right", "k" + i, "R" + i);
                }
                app.start();
                await().atMost(Duration.ofSeconds(20))
                        .until(() -> Broker.of(splashdam)
                                        .client()
                                        .groupOffsets()
                                        .committed("a")
                                        .join()
                                        .size()
                                >= 3);
                for (int i = 0; i < 20; i++) {
                    lines.writeByKey("left", "k" + i, "L" + i);
                }
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(lines.records("out")).isEqualTo(20));
            }
        }
    }

    @Test
    void aSerdeThatDoesNotFitIsNamedWithTheTypeFoundAndTheRemedy() {
        @SuppressWarnings({"unchecked", "rawtypes"})
        Serde<String> wrong = (Serde) Serdes.Long();
        stream("in")
                .mapValues(value -> value + "!")
                .groupByKey(Grouped.with(STRING, STRING))
                .reduce(
                        (a, b) -> b,
                        Materialized.<String, String, io.splashdam.streams.state.KeyValueStore<String, String>>as(
                                        "last")
                                .withKeySerde(STRING)
                                .withValueSerde(wrong));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v"))
                    .isInstanceOf(ProcessingFailure.class)
                    .hasMessageContaining("operator reduce last (StartChecksIT.java:")
                    .hasMessageContaining("java.lang.String cannot be written by LongSerde")
                    .hasMessageContaining("Materialized");
        }
    }

    @Test
    void anApplicationNeedsASource() {
        StreamsConfig config = new StreamsConfig(Map.of("application.id", "empty"));
        assertThatThrownBy(() -> new KafkaStreams(new StreamsBuilder().build(), config, new MemoryLog(1)))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("no source");
    }

    @Test
    void aNameIsUsedOnce() {
        KStream<String, String> in = stream("in").filter((k, v) -> true, Named.as("same"));
        in.mapValues(value -> value, Named.as("same"));
        assertThatThrownBy(builder::build)
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("two nodes are named same")
                .hasMessageContaining("Named.as");
        StreamsBuilder stores = new StreamsBuilder();
        stores.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("store"), STRING, STRING));
        stores.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("store"), STRING, Serdes.Long()));
        assertThatThrownBy(stores::build)
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("two stores are named store")
                .hasMessageContaining("Materialized.as");
    }

    @Test
    void aStoreIsNamedAsATopicMayBe() {
        assertThatThrownBy(() -> Materialized.as("number of words"))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("number of words")
                .hasMessageContaining("letters");
        assertThatThrownBy(() -> builder.addStateStore(
                        Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("a/b"), STRING, STRING)))
                .hasMessageContaining("letters")
                .hasMessageContaining("'a/b'");
    }

    @Test
    void aChangelogWhoseNameIsTooLongIsRefused() {
        stream("in").groupByKey().count(Materialized.as("s".repeat(200)));
        try (Splashdam splashdam = Splashdam.inMemory()) {
            topic(splashdam, "in", 1);
            assertThatThrownBy(() -> app(splashdam, "a".repeat(60)).start())
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("271 characters")
                    .hasMessageContaining("at most 249");
        }
    }

    @Test
    void nodesInACircleAreRefused() {
        TopologyBuilder nodes = new TopologyBuilder();
        assertThatThrownBy(() -> nodes.add(new ProcessorNode("p", List.of("p"), PassThrough.factory(), List.of())))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("p is its own parent");
        assertThatThrownBy(() -> nodes.add(new ProcessorNode("p", List.of("q"), PassThrough.factory(), List.of())))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("unknown parent q");
    }

    @Test
    void repartitioningsInACircleAreRefused() {
        Topology topology = new Topology();
        TopologyBuilder nodes = topology.dslGraph().builder();
        nodes.addRepartition("one").addRepartition("two");
        nodes.add(new SourceNode("a", List.of("one"), STRING, STRING, null));
        nodes.add(new SinkNode("b", List.of("a"), "two", STRING, STRING));
        nodes.add(new SourceNode("c", List.of("two"), STRING, STRING, null));
        nodes.add(new SinkNode("d", List.of("c"), "one", STRING, STRING));
        try (Splashdam splashdam = Splashdam.inMemory()) {
            StreamsConfig config = StreamsConfig.of("a").with("state.dir", temp);
            assertThatThrownBy(() -> new KafkaStreams(topology, config, Embedded.on(splashdam)).start())
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("cycle")
                    .hasMessageFindingMatch("\\(StartChecksIT.java:\\d+\\) to two")
                    .hasMessageContaining("write to it with to(), and read it with stream()");
        }
    }
}

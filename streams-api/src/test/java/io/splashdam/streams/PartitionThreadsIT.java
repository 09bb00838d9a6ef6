package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One sub-topology, its partitions shared by threads, each of which commits alone. */
class PartitionThreadsIT {
    private static final int PARTITIONS = 3;

    /** The default partitioner puts each key into the partition of its index. */
    private static final List<String> KEYS = List.of("f", "a", "b");

    @TempDir
    Path temp;

    private final Set<String> threads = ConcurrentHashMap.newKeySet();

    private Topology counts() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("keyed", Consumed.with(Serdes.String(), Serdes.String()))
                .peek((key, value) -> threads.add(Thread.currentThread().getName()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** One record of a key of its own into each partition. */
    private static void write(Splashdam splashdam) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            BatchBuilder batch = new BatchBuilder();
            batch.begin(ByteBuffer.allocate(1024));
            batch.append(5L, KEYS.get(partition).getBytes(StandardCharsets.UTF_8), new byte[] {'v'});
            Broker.of(splashdam).client().append("keyed", partition, batch.build());
        }
    }

    private static Map<String, Long> all(KafkaStreams app) {
        Map<String, Long> all = new TreeMap<>();
        try (var entries = app.<String, Long>store("counts").all()) {
            entries.forEachRemaining(entry -> all.put(entry.key, entry.value));
        }
        return all;
    }

    @Test
    void aSubTopologyThatRepartitionsToItselfInMemoryStaysOnOneThread() throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> table = builder.table("keyed");
        Set<String> joined = ConcurrentHashMap.newKeySet();
        table.leftJoin(table, (String value) -> value, (left, right) -> left)
                .toStream()
                .foreach((key, value) -> joined.add(key));
        StreamsConfig config = StreamsConfig.of("itself")
                .with("state.dir", temp)
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String())
                .with("num.stream.threads", PARTITIONS);
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("keyed", PARTITIONS, Map.of());
            write(splashdam);
            try (KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
                app.start();

                assertThat(app.awaitCaughtUp(Duration.ofSeconds(20))).isTrue();
                assertThat(joined).containsExactlyInAnyOrderElementsOf(KEYS);
            }
        }
    }

    @Test
    void aJoinBeforeWindowsUsesItsThreadsAndKeepsItsState() throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            List.of("keyed", "names", "counted")
                    .forEach(topic -> splashdam.client().createTopicIfAbsent(topic, PARTITIONS, Map.of()));
            Lines lines = new Lines(Broker.of(splashdam).client());
            KEYS.forEach(key -> lines.writeByKey("names", key, "all", 1));
            long runs = 0;
            for (int count : new int[] {1, 2, 8, 1}) {
                threads.clear();
                write(splashdam);
                StreamsConfig config = StreamsConfig.of("joined")
                        .with("state.dir", temp.resolve("state"))
                        .with("num.stream.threads", count);

                try (KafkaStreams app = new KafkaStreams(joinedCounts(), config, Embedded.on(splashdam))) {
                    app.start();
                    assertThat(app.awaitCaughtUp(Duration.ofSeconds(20))).isTrue();
                }

                assertThat(threads).hasSize(Math.min(count, PARTITIONS));
                assertThat(lines.readCounts("counted")).isEqualTo(Map.of("all", ++runs * PARTITIONS));
            }
        }
    }

    private Topology joinedCounts() {
        StreamsBuilder builder = new StreamsBuilder();
        Consumed<String, String> strings = Consumed.with(Serdes.String(), Serdes.String());
        builder.stream("keyed", strings)
                .join(builder.table("names", strings), (value, name) -> name)
                .peek((key, name) -> threads.add(Thread.currentThread().getName()))
                .groupBy((key, name) -> name, Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count(Materialized.as("counts"))
                .toStream((window, count) -> window.key())
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    @Test
    void countsGoOnWhateverTheNumberOfThreads() throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("keyed", PARTITIONS, Map.of());
            splashdam.client().createTopicIfAbsent("counted", PARTITIONS, Map.of());
            long runs = 0;
            for (int count : new int[] {1, 2, 8, 1}) {
                runs++;
                long expected = runs;
                threads.clear();
                write(splashdam);
                StreamsConfig config = StreamsConfig.of("shared")
                        .with("state.dir", temp.resolve("state"))
                        .with("num.stream.threads", count);
                try (KafkaStreams app = new KafkaStreams(counts(), config, Embedded.on(splashdam))) {
                    app.start();
                    assertThat(app.await(State.RUNNING, Duration.ofSeconds(20))).isTrue();
                    await().atMost(Duration.ofSeconds(20))
                            .untilAsserted(() -> assertThat(all(app))
                                    .isEqualTo(Map.of("f", expected, "a", expected, "b", expected)));
                }
                assertThat(threads).hasSize(Math.min(count, PARTITIONS));
                assertThat(new Lines(Broker.of(splashdam).client()).readCounts("counted"))
                        .isEqualTo(Map.of("f", expected, "a", expected, "b", expected));
            }
        }
    }
}

package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the output does not depend on where a topology runs. Options: {@code -Deverywhere.records=5000
 * -Deverywhere.seed=N}.
 */
class SameEverywhereIT {
    private static final int PARTITIONS = 2;
    private static final int PHASES = 6;
    private static final long SEED = Long.getLong("everywhere.seed", System.nanoTime());

    @TempDir
    Path temp;

    private int runs;

    @Test
    void ourBrokerGivesWhatTheEmbeddedLogGives() throws Exception {
        Map<String, List<String>> expected = onOurBroker("windowed-count", 200, false, 0, ExchangeMode.LOCAL);
        assertThat(expected).isNotEmpty();
        assertThat(onOurBroker("windowed-count", 200, true, 0, ExchangeMode.TOPIC))
                .as("seed %d", SEED)
                .isEqualTo(expected);
    }

    @Test
    void answersOfAServiceComeOutTheSame() throws Exception {
        Map<String, List<String>> expected = onOurBroker("asked", 600, false, 0, ExchangeMode.LOCAL);
        assertThat(expected).isNotEmpty();
        assertThat(onOurBroker("asked", 600, true, 0, ExchangeMode.TOPIC))
                .as("seed %d", SEED)
                .isEqualTo(expected);
    }

    @Test
    @Tag("soak")
    void everywhereTheSame() throws Exception {
        int records = Integer.getInteger("everywhere.records", 5000);
        for (String name : Topologies.ALL.keySet()) {
            String run = name + ", seed " + SEED;
            Map<String, List<String>> all = onOurBroker(name, records, false, 0, ExchangeMode.LOCAL);
            assertThat(all).as(run).isNotEmpty();
            assertThat(onOurBroker(name, records, false, 0, ExchangeMode.TOPIC))
                    .as(run)
                    .isEqualTo(all);
            assertThat(onOurBroker(name, records, true, 0, ExchangeMode.LOCAL))
                    .as(run)
                    .isEqualTo(all);
            assertThat(onOurBroker(name, records, true, 0, ExchangeMode.TOPIC))
                    .as(run)
                    .isEqualTo(all);
            assertThat(last(onOurBroker(name, records, false, 1 << 20, ExchangeMode.LOCAL)))
                    .as(run)
                    .isEqualTo(last(all));
            assertThat(last(onOurBroker(name, records, true, 1 << 20, ExchangeMode.TOPIC)))
                    .as(run)
                    .isEqualTo(last(all));
            try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka-" + name)))) {
                LogClient logClient = KafkaCluster.at(kafka.bootstrap(), Map.of());
                assertThat(run(name, records, logClient, kafka.bootstrap(), 0, ExchangeMode.TOPIC))
                        .as(run)
                        .isEqualTo(all);
            }
            System.out.printf(
                    "everywhere %s: equal in 7 runs, %,d results for %,d keys, seed %d%n",
                    name, all.values().stream().mapToLong(List::size).sum(), all.size(), SEED);
        }
    }

    private Map<String, List<String>> onOurBroker(
            String name, int records, boolean isOverTcp, long maxCacheBytes, ExchangeMode exchange) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data-" + ++runs))) {
            String bootstrap = splashdam.listen(0);
            LogClient logClient = isOverTcp
                    ? KafkaCluster.at(bootstrap, Map.of())
                    : Embedded.on(splashdam).unwrap(LogClient.class);
            return run(name, records, logClient, bootstrap, maxCacheBytes, exchange);
        }
    }

    /** Returns the output by key, in order. */
    private Map<String, List<String>> run(
            String name, int records, LogClient logClient, String bootstrap, long maxCacheBytes, ExchangeMode exchange)
            throws Exception {
        List.of("left", "right", "out").forEach(topic -> logClient.createTopicIfAbsent(topic, PARTITIONS, Map.of()));
        StreamsConfig config = StreamsConfig.of(name)
                .with("state.dir", temp.resolve("state-" + ++runs))
                .with("commit.interval.ms", 20)
                .with("statestore.cache.max.bytes", maxCacheBytes)
                .with("exchange", exchange.name());
        Random random = new Random(SEED);
        Topology topology = Topologies.ALL.get(name).get();
        try (logClient;
                KafkaStreams app = new KafkaStreams(topology, config, logClient);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap, "linger.ms", 5),
                        new StringSerializer(),
                        new StringSerializer())) {
            app.start();
            // Writing one side at a time makes the order of the two sides deterministic.
            for (int phase = 0; phase < PHASES; phase++) {
                feed(producer, phase % 2 == 0 ? "right" : "left", phase, records / PHASES, random);
                awaitProcessed(app, topology, config.applicationId(), logClient);
            }
            // Offsets are committed with open calls (docs/internals/design/operators.md), for which close waits only
            // five seconds.
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
        }
        return read(bootstrap);
    }

    private static void feed(
            KafkaProducer<String, String> producer, String topic, int phase, int records, Random random) {
        for (int i = 0; i < records; i++) {
            int key = random.nextInt(50);
            long timestampMs = 1_000_000 + phase * 10_000L + i * 10_000L / records - random.nextInt(3000);
            String value = "w" + random.nextInt(20) + " w" + random.nextInt(200);
            producer.send(new ProducerRecord<>(topic, key % PARTITIONS, timestampMs, "k" + key, value));
        }
        producer.flush();
    }

    /** Checks that the group has committed the end offsets of all its input topics. */
    private static void awaitProcessed(KafkaStreams app, Topology topology, String group, LogClient logClient) {
        List<String> topics =
                new ArrayList<>(topology.unwrap(ProcessorTopology.class).sourceTopics());
        topology.unwrap(ProcessorTopology.class)
                .repartitions()
                .forEach(each -> topics.add(ExchangeMode.physical(group, each.topic())));
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(30))
                .until(() -> {
                    assertThat(app.failure()).isNull();
                    Map<TopicPartition, Long> committed = logClient.committedOffsets(group);
                    return topics.stream().allMatch(topic -> isRead(topic, committed, logClient));
                });
    }

    private static boolean isRead(String topic, Map<TopicPartition, Long> committed, LogClient logClient) {
        // These offsets follow the last record and are never returned to a consumer.
        int markers = topic.endsWith("-repartition") ? 1 : 0;
        return IntStream.range(0, Math.max(0, logClient.partitionCount(topic)))
                .mapToObj(number -> new TopicPartition(topic, number))
                .allMatch(each -> committed.getOrDefault(each, 0L) >= logClient.endOffset(each) - markers);
    }

    private static Map<String, List<String>> read(String bootstrap) {
        Map<String, List<String>> values = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<org.apache.kafka.common.TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new org.apache.kafka.common.TopicPartition("out", number))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<org.apache.kafka.common.TopicPartition, Long> ends = highWatermarks(bootstrap, partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    values.computeIfAbsent(record.key(), any -> new ArrayList<>())
                            .add(record.value());
                }
            }
        }
        return values;
    }

    /** Apache Kafka writes the markers of the last transaction after it has confirmed the commit, so the last stable offset can lag. */
    private static Map<org.apache.kafka.common.TopicPartition, Long> highWatermarks(
            String bootstrap, List<org.apache.kafka.common.TopicPartition> partitions) {
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap), new StringDeserializer(), new StringDeserializer())) {
            return consumer.endOffsets(partitions);
        }
    }

    private static Map<String, String> last(Map<String, List<String>> values) {
        Map<String, String> last = new HashMap<>();
        values.forEach((key, all) -> last.put(key, all.getLast()));
        return last;
    }
}

package org.example.dropin.dsl;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.test.TestRecord;

/** Runs topologies in the test driver, and describes what they do. */
final class Runs {
    /** {@code -Ddsl.seeds=N} sets the number of random inputs for each topology. */
    private static final int SEEDS = Integer.getInteger("dsl.seeds", 1);

    private static final int RECORDS = 120;

    private Runs() {}

    /** Returns the usual settings, and the given names and values. */
    static Properties settings(Object... more) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "none:1");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    /** Returns the description of a topology, and its output for random input. */
    static List<String> random(Consumer<StreamsBuilder> topology, String... topics) {
        return random(settings(), topology, driver -> List.of(), topics);
    }

    /** Returns the description of a topology, its output for random input, and what {@code atEnd} observes. */
    static List<String> random(
            Properties settings,
            Consumer<StreamsBuilder> topology,
            Function<TopologyTestDriver, List<String>> atEnd,
            String... topics) {
        List<String> seen = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
            topology.accept(builder);
            Topology built = builder.build();
            seen.addAll(built.describe().toString().lines().toList());
            try (TopologyTestDriver driver = new TopologyTestDriver(built, settings, Instant.EPOCH)) {
                List<String> results = pipeRandom(driver, seed, topics);
                if (results.isEmpty()) {
                    throw new IllegalStateException("Expected output, but the topology has none");
                }
                seen.addAll(results);
                seen.addAll(atEnd.apply(driver));
            }
        }
        return seen;
    }

    private static List<String> pipeRandom(TopologyTestDriver driver, int seed, String... topics) {
        List<String> results = new ArrayList<>();
        Random random = new Random(seed);
        long timeMs = 1_000;
        for (int step = 0; step < RECORDS; step++) {
            timeMs += random.nextInt(40);
            Headers headers = new RecordHeaders();
            if (random.nextBoolean()) {
                headers.add("step", Integer.toString(step).getBytes(StandardCharsets.UTF_8));
            }
            input(driver, topics[random.nextInt(topics.length)])
                    .pipeInput(new TestRecord<>(
                            random.nextInt(20) == 0 ? null : "k" + random.nextInt(4),
                            random.nextInt(8) == 0 ? null : "k" + random.nextInt(4) + "x".repeat(random.nextInt(4)),
                            headers,
                            timeMs - (random.nextInt(4) == 0 ? random.nextInt(250) : 0)));
            for (String result : output(driver, "out")) {
                results.add("seed " + seed + ", step " + step + ": " + result);
            }
        }
        return results;
    }

    static TestInputTopic<String, String> input(TopologyTestDriver driver, String topic) {
        return driver.createInputTopic(topic, new StringSerializer(), new StringSerializer());
    }

    /** Returns the new records of a topic. Stack traces are left out. */
    static List<String> output(TopologyTestDriver driver, String topic) {
        if (!driver.producedTopicNames().contains(topic)) {
            return List.of();
        }
        return driver
                .createOutputTopic(topic, new StringDeserializer(), new StringDeserializer())
                .readRecordsToList()
                .stream()
                .map(record -> record.key() + " " + record.value() + " " + record.timestamp() + " "
                        + new RecordHeaders(record.headers().toArray()).remove("__streams.errors.stacktrace"))
                .toList();
    }

    /** Returns the result of a call, or the class of its exception. */
    static String outcome(Supplier<?> call) {
        try {
            return String.valueOf(call.get());
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }
}

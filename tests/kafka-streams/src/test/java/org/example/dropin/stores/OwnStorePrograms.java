package org.example.dropin.stores;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.VersionedKeyValueStore;

/** Runs topologies with stores of their own in the test driver. Each method returns what it has observed. */
public final class OwnStorePrograms {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration GRACE = Duration.ofMillis(30);

    private OwnStorePrograms() {}

    /** Keeps all stores of the DSL in stores of the application, which receive timestamps. */
    public static List<String> dslInMemory() {
        return dsl(Map.of());
    }

    /** Keeps all stores of the DSL in stores of the application that are persistent, and so receive no timestamps. */
    public static List<String> dslPersistent() {
        return dsl(Map.of("claims.persistence", "yes"));
    }

    /** Reads versions that have been replaced. Tests compare them with {@code equals}, which includes their end. */
    public static List<String> oldVersions() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(
                "in",
                Consumed.with(TEXT, TEXT),
                Materialized.as(Stores.persistentVersionedKeyValueStore("versions", GRACE)));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            VersionedKeyValueStore<String, String> store = driver.getVersionedKeyValueStore("versions");
            store.put("k", "old", 1);
            store.put("k", "new", 5);
            return List.of(store.get("k", 2).toString(), store.delete("k", 3).toString());
        }
    }

    private static List<String> dsl(Map<String, Object> more) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> left = builder.stream("left");
        KStream<String, String> right = builder.stream("right");
        KGroupedStream<String, String> grouped = left.groupByKey();
        Duration size = Duration.ofMillis(20);
        out(grouped.count(Materialized.as("counts")).toStream(), "counts");
        out(
                grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, GRACE))
                        .count(Materialized.as("windows"))
                        .toStream(),
                "windows");
        out(
                grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(8), GRACE))
                        .count(Materialized.as("sessions"))
                        .toStream(),
                "sessions");
        if (more.isEmpty()) {
            // Sliding windows need the timestamps of their values.
            out(
                    grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, GRACE))
                            .count(Materialized.as("sliding"))
                            .toStream(),
                    "sliding");
        }
        out(
                left.join(
                        right,
                        (one, other) -> one + other,
                        JoinWindows.ofTimeDifferenceAndGrace(size, GRACE),
                        StreamJoined.<String, String, String>as("join")),
                "join");
        out(
                left.join(
                        builder.globalTable("global", Materialized.as("global-table")),
                        (key, value) -> key,
                        (one, other) -> one + other),
                "global");

        Map<String, Object> settings = new HashMap<>(more);
        settings.put(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG, WrappingSuppliers.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        WrappingSuppliers.WRAPPED.clear();
        WrappingSuppliers.REQUESTS.clear();
        try (TopologyTestDriver driver = driver(builder.build(), settings)) {
            Random random = new Random(44);
            for (int i = 0; i < 200; i++) {
                input(driver, List.of("left", "left", "right", "global").get(random.nextInt(4)))
                        .pipeInput("k" + random.nextInt(3), "v" + i, 100 + i + random.nextInt(5));
            }
            List<String> seen = new ArrayList<>(WrappingSuppliers.REQUESTS);
            // Kafka Streams adds headers and a timestamp to the values of a join, but only in in-memory stores.
            WrappingSuppliers.contents().stream()
                    .filter(entry -> !more.isEmpty() || !entry.startsWith("join-"))
                    .forEach(seen::add);
            for (String topic : List.of("counts", "windows", "sessions", "sliding", "join", "global")) {
                seen.addAll(read(driver, topic + "-out"));
            }
            return seen;
        }
    }

    private static void out(KStream<?, ?> results, String name) {
        results.map((key, value) -> KeyValue.pair(key.toString(), String.valueOf(value)))
                .to(name + "-out");
    }

    /** Uses a builder, a supplier and an LRU map in a processor, and a builder for a global store. */
    public static List<String> processors() {
        List<String> seen = new ArrayList<>();
        Topology topology = new Topology()
                .addSource("source", "left")
                .addProcessor("writer", () -> new Writer(seen), "source")
                .addStateStore(new LastValue.Builder("last"), "writer")
                .addStateStore(Stores.keyValueStoreBuilder(Stores.lruMap("lru", 2), null, null), "writer")
                .addStateStore(
                        Stores.timestampedKeyValueStoreBuilder(
                                new WrappingSuppliers()
                                        .keyValueStore(new DslKeyValueParams("timed", DslStoreFormat.PLAIN)),
                                TEXT,
                                TEXT),
                        "writer")
                .addGlobalStore(
                        new LastValue.Builder("shared").withLoggingDisabled(),
                        "global-source",
                        TEXT.deserializer(),
                        TEXT.deserializer(),
                        "global",
                        "filler",
                        () -> new ContextualProcessor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                context().<LastValue>getStateStore("shared").set(record.value());
                            }
                        });
        LastValue last;
        try (TopologyTestDriver driver = driver(topology, Map.of())) {
            long timeMs = 10;
            for (String key : List.of("a", "b", "a", "c", "d")) {
                input(driver, "left").pipeInput(key, key + timeMs, timeMs++);
                input(driver, "global").pipeInput(key, "global " + key, timeMs++);
            }
            for (String store : List.of("last", "lru", "timed")) {
                seen.addAll(read(driver, "app-" + store + "-changelog"));
            }
            seen.add(driver.getKeyValueStore("timed").get("a") + " "
                    + driver.getTimestampedKeyValueStore("timed").get("a"));
            last = (LastValue) driver.getAllStateStores().get("last");
            seen.add(last.value() + " " + last.isOpen());
        }
        seen.add(String.valueOf(last.isOpen()));
        return seen;
    }

    private static final class Writer extends ContextualProcessor<String, String, Void, Void> {
        private final List<String> seen;

        Writer(List<String> seen) {
            this.seen = seen;
        }

        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> lru = context().getStateStore("lru");
            TimestampedKeyValueStore<String, String> timed = context().getStateStore("timed");
            LastValue last = context().getStateStore("last");
            seen.add(lru.get("a") + " " + lru.get("b") + " " + last.value() + " "
                    + context().<LastValue>getStateStore("shared").value() + " "
                    + context().stateDir().getName());
            lru.put(record.key(), record.value());
            timed.put(record.key(), ValueAndTimestamp.make(record.value(), 1000 + record.timestamp()));
            last.set(record.value());
        }
    }

    private static TopologyTestDriver driver(Topology topology, Map<String, Object> more) {
        Properties settings = new Properties();
        settings.putAll(more);
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        return new TopologyTestDriver(topology, settings, Instant.EPOCH);
    }

    private static TestInputTopic<String, String> input(TopologyTestDriver driver, String topic) {
        return driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer());
    }

    private static List<String> read(TopologyTestDriver driver, String topic) {
        return driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer()).readRecordsToList().stream()
                .map(record -> topic + " " + record.key() + " " + record.value() + " " + record.timestamp())
                .toList();
    }
}

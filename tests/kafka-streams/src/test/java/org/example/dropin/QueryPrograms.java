package org.example.dropin;

import static org.example.dropin.QueriedStores.text;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.test.TestRecord;

/** Queries stores in the test driver. Each method returns what it has observed. */
public final class QueryPrograms {
    private QueryPrograms() {}

    private static TopologyTestDriver filled(StreamsBuilder builder, Properties settings) {
        TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings, Instant.EPOCH);
        TestInputTopic<String, String> in =
                driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
        in.pipeInput(new TestRecord<>(
                "a", "1", new RecordHeaders().add("h", new byte[] {1}).add("h", null), 110L));
        in.pipeInput(new TestRecord<>("deleted", "2", new RecordHeaders(), 220L));
        in.pipeInput(new TestRecord<>("deleted", null, new RecordHeaders().add("reason", new byte[200]), 220L));
        in.pipeInput(new TestRecord<>("a", "3", new RecordHeaders().add("\u00e4", new byte[0]), 230L));
        in.pipeInput(new TestRecord<>("b", "4", new RecordHeaders().add("long", new byte[70]), 240L));
        in.pipeInput(new TestRecord<>("c", "5", new RecordHeaders(), 150L));
        in.pipeInput(new TestRecord<>("a", "6", new RecordHeaders().add("h", new byte[] {6}), 310L));
        return driver;
    }

    private static void queryAll(TopologyTestDriver driver, List<String> seen) {
        new TreeMap<>(driver.getAllStateStores())
                .forEach((name, store) -> QueriedStores.queries()
                        .forEach((what, query) -> seen.add(name + ", " + what + ": "
                                + text(() -> store.query(query, PositionBound.unbounded(), new QueryConfig(false))))));
    }

    /** Runs each type of query on each kind of store, with and without bounds. */
    public static List<String> everyQueryOnEveryStore() {
        List<String> seen = new ArrayList<>();
        try (TopologyTestDriver driver =
                filled(QueriedStores.topology(QueriedStores.builders(null, null)), QueriedStores.settings())) {
            queryAll(driver, seen);
            StateStore plain = driver.getKeyValueStore("plain");
            for (Position bound : List.of(at("in", 0, 6), at("in", 0, 7), at("in", 1, 7), at("other", 0, 0))) {
                seen.add(bound + ": "
                        + text(() ->
                                plain.query(KeyQuery.withKey("a"), PositionBound.at(bound), new QueryConfig(true))));
            }
            seen.add(text(plain::getPosition));
            seen.add(text(() -> driver.getSessionStore("session").findSessions(150, 240)));
            seen.add(text(() -> driver.getKeyValueStore("headers").all()));
            seen.add(text(() -> driver.getTimestampedKeyValueStore("headers").all()));
            seen.add(text(() ->
                    driver.getTimestampedKeyValueStoreWithHeaders("headers").all()));
            seen.add(text(() -> driver.getTimestampedKeyValueStoreWithHeaders("timestamped")));
            seen.add(text(() -> driver.getWindowStore("headers-window").fetch("a", 200)));
            seen.add(text(
                    () -> driver.getTimestampedWindowStore("headers-window").fetch("a", 0L, 300L)));
            seen.add(text(() -> driver.getTimestampedWindowStoreWithHeaders("headers-window")
                    .backwardFetch("a", 0L, 300L)));
            seen.add(text(() -> driver.getSessionStore("headers-session").fetch("a")));
            seen.add(text(
                    () -> driver.getSessionStoreWithHeaders("headers-session").fetch("a")));
        }
        return seen;
    }

    /** Runs each type of query on stores of the application's own. */
    public static List<String> everyQueryOnOwnStores() {
        List<String> seen = new ArrayList<>();
        try (TopologyTestDriver driver =
                filled(QueriedStores.topology(QueriedSuppliers.builders()), QueriedStores.settings())) {
            queryAll(driver, seen);
        }
        return seen;
    }

    /** Queries the stores of the DSL with {@code dsl.store.format=HEADERS}, and reads their changelogs. */
    public static List<String> tablesWithHeaders() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        KTable<String, String> table = in.toTable(Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("table")
                .withValueSerde(reversing("value")));
        in.groupByKey().count(Materialized.as("count"));
        in.groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore("without")));
        in.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(QueriedStores.SIZE, QueriedStores.RETENTION))
                .count(Materialized.as("window"));
        in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(1), QueriedStores.RETENTION))
                .count(Materialized.as("session"));
        in.join(table, (one, other) -> one + other).to("out");
        Properties settings = QueriedStores.settings();
        settings.put(StreamsConfig.DSL_STORE_FORMAT_CONFIG, "headers");
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        List<String> seen = new ArrayList<>();
        try (TopologyTestDriver driver = filled(builder, settings)) {
            queryAll(driver, seen);
            for (String store : List.of("table", "count", "window", "session")) {
                addChangelog(driver, store, seen);
            }
            // The DSL writes deletions without headers.
            seen.replaceAll(line -> line.replaceFirst(" deleted RecordHeaders.*", " deleted"));
            seen.add(driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer())
                    .readKeyValuesToList()
                    .toString());
        }
        return seen;
    }

    private static Position at(String topic, int partition, long offset) {
        return Position.emptyPosition().withComponent(topic, partition, offset);
    }

    /** Uses serdes that need their headers, and reads the changelogs of the stores with headers. */
    public static List<String> changelogsOfStoresWithHeaders() {
        List<StoreBuilder<?>> stores = QueriedStores.builders(reversing("key"), reversing("value")).stream()
                .filter(store -> store.name().startsWith("headers"))
                .toList();
        List<String> seen = new ArrayList<>();
        try (TopologyTestDriver driver = filled(QueriedStores.topology(stores), QueriedStores.settings())) {
            stores.forEach(store -> addChangelog(driver, store.name(), seen));
            seen.add(text(() ->
                    driver.getTimestampedKeyValueStoreWithHeaders("headers").all()));
            seen.add(text(() -> driver.getTimestampedWindowStoreWithHeaders("headers-window")
                    .fetchAll(300L, 300L)));
            seen.add(text(
                    () -> driver.getSessionStoreWithHeaders("headers-session").fetch("b")));
        }
        return seen;
    }

    /** Adds the records of a changelog. InternalTopicsIT compares the timestamps of sessions and deletions. */
    private static void addChangelog(TopologyTestDriver driver, String store, List<String> seen) {
        HexFormat hex = HexFormat.of();
        for (TestRecord<byte[], byte[]> record : driver.createOutputTopic(
                        "app-" + store + "-changelog", new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readRecordsToList()) {
            String value = record.value() == null
                    ? "deleted"
                    : hex.formatHex(record.value()) + (store.contains("session") ? "" : " " + record.timestamp());
            seen.add(store + " " + hex.formatHex(record.key()) + " " + value + " " + record.headers());
        }
    }

    /** Shows that the serdes of an ordinary store receive the headers of the processor's record, and can change them. */
    public static List<String> serdesOfOrdinaryStores() {
        List<StoreBuilder<?>> stores = QueriedStores.builders(null, reversing("value")).stream()
                .filter(store ->
                        !store.name().startsWith("headers") && !store.name().equals("versioned"))
                .toList();
        try (TopologyTestDriver driver = filled(QueriedStores.topology(stores), QueriedStores.settings())) {
            return driver
                    .createOutputTopic("out", new StringDeserializer(), new StringDeserializer())
                    .readRecordsToList()
                    .stream()
                    .map(record -> record.key() + " " + record.headers())
                    .toList();
        }
    }

    /** Returns a serde that reverses texts and adds a header. It can read them only if it receives that header again. */
    private static Serde<String> reversing(String header) {
        StringSerializer serializer = new StringSerializer() {
            @Override
            public byte[] serialize(String topic, Headers headers, String text) {
                if (text == null) {
                    return null;
                }
                headers.add(header, new byte[] {(byte) headers.toArray().length});
                return serialize(topic, new StringBuilder(text).reverse().toString());
            }
        };
        StringDeserializer deserializer = new StringDeserializer() {
            @Override
            public String deserialize(String topic, Headers headers, byte[] bytes) {
                if (bytes == null) {
                    return null;
                }
                Objects.requireNonNull(headers.lastHeader(header), header);
                return new StringBuilder(deserialize(topic, bytes)).reverse().toString();
            }
        };
        return Serdes.serdeFrom(serializer, deserializer);
    }
}

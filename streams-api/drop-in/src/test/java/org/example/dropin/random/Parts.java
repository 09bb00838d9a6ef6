package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** Holds the streams and tables of the topology that is being generated. All keys and values are strings. */
final class Parts {
    final StreamsBuilder builder = new StreamsBuilder();
    final Choices choices;
    final Functions functions;
    final boolean isOptimized;
    final boolean usesRocksDb;
    final List<String> inputs = new ArrayList<>();
    final Set<String> outputs = new TreeSet<>();

    /** The stores whose contents are compared. */
    final List<String> stores = new ArrayList<>();

    private final boolean hasOwnSerdes;
    private boolean hasVersions;
    private final List<KStream<String, String>> streams = new ArrayList<>();
    private final List<KTable<String, String>> tables = new ArrayList<>();

    Parts(Choices choices) {
        this.choices = choices;
        this.hasOwnSerdes = choices.oneIn(3);
        this.isOptimized = choices.option(4, "optimized");
        // RocksDB makes the driver of Kafka Streams many times slower.
        this.usesRocksDb = choices.option(25, "RocksDB");
        this.functions = new Functions(choices);
    }

    /** Returns a stream that exists, or a new source. */
    KStream<String, String> stream() {
        if (streams.isEmpty() || choices.oneIn(6)) {
            add(builder.stream(input(), Consumed.with(serde(), serde()).withName(choices.nameOrNull("source"))));
            return streams.get(streams.size() - 1);
        }
        KStream<String, String> chosen = choices.recent(streams);
        choices.note("of stream " + streams.indexOf(chosen));
        return chosen;
    }

    /** Returns a table that exists, or a new source. */
    KTable<String, String> table() {
        if (tables.isEmpty() || choices.oneIn(4)) {
            add(
                    choices.oneIn(2)
                            ? builder.table(input(), Consumed.with(serde(), serde()))
                            : builder.table(input(), keyValueStore()));
            return tables.get(tables.size() - 1);
        }
        KTable<String, String> chosen = choices.recent(tables);
        choices.note("of table " + tables.indexOf(chosen));
        return chosen;
    }

    String input() {
        String topic = "in-" + inputs.size();
        inputs.add(topic);
        choices.note("read " + topic);
        return topic;
    }

    void add(KStream<String, String> stream) {
        choices.note("-> stream " + streams.size());
        streams.add(stream);
    }

    void add(KTable<String, String> table) {
        choices.note("-> table " + tables.size());
        tables.add(table);
    }

    /** Writes all streams and tables to topics. Some of them share a topic, which shows the order between them. */
    void addSinks() {
        for (int i = 0; i < streams.size(); i++) {
            streams.get(i).to(output("stream-" + i));
        }
        for (int i = 0; i < tables.size(); i++) {
            tables.get(i).toStream().to(output("table-" + i));
        }
    }

    private String output(String own) {
        String topic = choices.option(6, own + " is shared") ? "shared" : own;
        outputs.add(topic);
        return topic;
    }

    /** Returns a serde of the application, or null. Most topologies use only the default serdes. */
    Serde<String> serde() {
        return hasOwnSerdes && choices.option(3, "tagged") ? Tagged.TEXT : null;
    }

    <S extends StateStore> Materialized<String, Long, S> forCounts(Materialized<String, Long, S> store) {
        return serde() == null ? store : store.withValueSerde(Tagged.COUNT);
    }

    /** Converts counts to text. Some counts are also written as they are, which shows their serde. */
    <K> KTable<K, String> asText(KTable<K, Long> counts) {
        if (hasOwnSerdes) {
            counts.toStream((key, count) -> key.toString()).to(output("counts"));
        }
        return counts.mapValues(count -> "n" + count);
    }

    Named named() {
        return Named.as(choices.name("node"));
    }

    /** Returns a key-value store, which may be versioned. */
    Materialized<String, String, KeyValueStore<Bytes, byte[]>> keyValueStore() {
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store =
                choices.option(12, "versioned") ? versionedStore() : store();
        return store.withValueSerde(serde());
    }

    /**
     * Returns a store for a filter or a mapper. Without a name, no store is created. Behind a versioned table, Kafka
     * Streams then looks up versions, but treats late changes as current. Splashdam keeps the versions.
     */
    Materialized<String, String, KeyValueStore<Bytes, byte[]>> derivedStore() {
        if (!hasVersions) {
            return keyValueStore();
        }
        return choices.option(4, "versioned") ? versionedStore() : Materialized.as(storeName());
    }

    Materialized<String, String, KeyValueStore<Bytes, byte[]>> versionedStore() {
        hasVersions = true;
        Duration history = choices.ms("history", 20, 1000);
        return Materialized.as(Stores.persistentVersionedKeyValueStore(storeName(), history));
    }

    <V, S extends StateStore> Materialized<String, V, S> store() {
        Materialized<String, V, S> store =
                choices.oneIn(3) ? Materialized.with(null, null) : Materialized.as(storeName());
        store.withKeySerde(serde());
        if (choices.option(4, "no cache")) {
            store.withCachingDisabled();
        }
        return choices.option(8, "no changelog") ? store.withLoggingDisabled() : store;
    }

    String storeName() {
        return storeName("store");
    }

    String storeName(String prefix) {
        String name = choices.name(prefix);
        stores.add(name);
        choices.note(name);
        return name;
    }
}

package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Holds the streams and tables of the topology that is being generated. All keys and values are strings.
 *
 * <p>For a broker, it tracks how much of each is {@link Defined}. A step can define at most as much as its inputs, and
 * chooses operators and functions whose results are still defined.
 */
final class Parts {
    static final String APPLICATION_ID = "app";

    /** A grace period or retention that is longer than the input. */
    static final Duration NEVER_LATE = Duration.ofMinutes(10);

    private static final int MAX_STEPS = 7;

    final StreamsBuilder builder = new StreamsBuilder();
    final Calls calls = new Calls();
    final Choices choices;
    final Functions functions;
    final boolean isOnBroker;
    final boolean isOptimized;
    final boolean usesRocksDb;
    final boolean hasCaches;
    boolean hasVersions;
    boolean hasUncachedStore;
    final List<String> inputs = new ArrayList<>();

    /** The inputs whose records are older than those of all other inputs. */
    final Set<String> earlyInputs = new TreeSet<>();

    final Set<String> inputsWithoutNulls = new TreeSet<>();

    /** The topics that the topology both writes and reads. */
    final List<String> throughTopics = new ArrayList<>();

    final Map<String, Defined> outputs = new TreeMap<>();

    /** The stores whose contents are compared. */
    final List<String> stores = new ArrayList<>();

    /** Set before the topology is generated. */
    Restart restart = Restart.NONE;

    private final boolean hasOwnSerdes;
    private final boolean hasInexactSerdes;
    private final List<KStream<String, String>> streams = new ArrayList<>();
    private final List<KTable<String, String>> tables = new ArrayList<>();
    private final List<KStream<String, String>> recordedSources = new ArrayList<>();
    private final List<KTable<String, String>> behindJoins = new ArrayList<>();
    private final List<KTable<String, String>> suppressed = new ArrayList<>();
    private final Map<Object, Defined> defined = new IdentityHashMap<>();

    /** How much of the result of the current step is defined. */
    private Defined ofStep = Defined.ORDER;

    /**
     * True if the table of the current step comes from a join of tables, whose old values may never have been
     * forwarded.
     */
    boolean isBehindJoin;

    Parts(Choices choices, List<String> keys, boolean isOnBroker) {
        this.choices = choices;
        this.isOnBroker = isOnBroker;
        this.hasOwnSerdes = choices.option(3, "own serdes");
        // On a broker, the time of a commit would decide how often an inexact serde converts a value.
        this.hasInexactSerdes = hasOwnSerdes && !isOnBroker && choices.option(2, "inexact serdes");
        this.isOptimized = choices.option(4, "optimized");
        // RocksDB makes Kafka Streams many times slower.
        this.usesRocksDb = choices.option(25, "RocksDB");
        this.hasCaches = !choices.option(isOnBroker ? 2 : 3, "no cache at all");
        this.hasUncachedStore = !hasCaches;
        this.functions = new Functions(choices, calls, keys);
    }

    /** Returns the settings that belong to the topology. */
    Properties settings() {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, APPLICATION_ID);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        if (!usesRocksDb) {
            settings.put(
                    StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                    BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        }
        if (!hasCaches) {
            settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        }
        if (isOptimized) {
            // A store that is restored from its input gets the input's bytes, which lack the tags of its serdes.
            settings.put(
                    StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG,
                    restart.isPlanned() && hasOwnSerdes
                            ? StreamsConfig.MERGE_REPARTITION_TOPICS + "," + StreamsConfig.SINGLE_STORE_SELF_JOIN
                            : StreamsConfig.OPTIMIZE);
        }
        return settings;
    }

    /** Generates the topology with {@link #settings()}, or with a changed copy of them. */
    Topology topology(Properties settings) {
        Map<String, Runnable> steps = new TreeMap<>(new StreamSteps(this, choices, functions).all());
        steps.putAll(new TableSteps(this, choices, functions).all());
        steps.putAll(new AggregationSteps(this, choices, functions).all());
        if (hasInexactSerdes) {
            // Kafka Streams drops results if a value has another hash after it has been read from its store.
            steps.remove("foreign-key join");
        }
        for (int i = choices.below(MAX_STEPS); i >= 0 || inputs.isEmpty(); i--) {
            String step = choices.of(List.copyOf(steps.keySet()));
            choices.note("\n" + step + ":");
            ofStep = Defined.ORDER;
            isBehindJoin = false;
            steps.get(step).run();
        }
        addSinks();
        recordedSources.forEach(calls::end);
        return builder.build(settings);
    }

    /** Returns true if the time of a commit determines which changes a table forwards. */
    boolean dependsOnCommits() {
        return isOnBroker && hasCaches;
    }

    /** Returns true if the order of the records of the current step is defined. */
    boolean isOrdered() {
        return ofStep == Defined.ORDER;
    }

    /** Declares that no more than this is defined of the result of the current step. */
    void limit(Defined most) {
        if (isOnBroker) {
            ofStep = ofStep.atMost(most);
        }
    }

    KStream<String, String> stream() {
        return stream(Defined.RECORDS);
    }

    /** Returns a stream that exists, or a new source, as an input of the current step. */
    KStream<String, String> stream(Defined least) {
        KStream<String, String> stream = existing(streams, least, 6, "stream");
        if (stream == null) {
            stream = changed(
                    builder.stream(input(), Consumed.with(serde(), serde()).withName(choices.nameOrNull("source"))));
            KStream<String, String> source = stream;
            recordCalls(() -> source);
            add(streams, stream, "stream", Defined.ORDER);
        }
        limit(defined.get(stream));
        return stream;
    }

    KTable<String, String> table() {
        return table(Defined.LAST_VALUES);
    }

    /** Returns a table that exists, or a new source, whose changes are an input of the current step. */
    KTable<String, String> table(Defined least) {
        KTable<String, String> table = tableForLookups(least);
        isBehindJoin |= behindJoins.contains(table);
        if (defined.get(table) != Defined.ORDER) {
            limit(Defined.LAST_VALUES);
        }
        // The old values of held changes differ on purpose, as SuppressedTotals shows. A new table has its own.
        return suppressed.contains(table) ? table.toStream().toTable() : table;
    }

    /** Returns a table that exists, or a new source, in which the current step only looks up values. */
    KTable<String, String> tableForLookups(Defined least) {
        KTable<String, String> table = existing(tables, least, 4, "table");
        return table == null ? newTable() : table;
    }

    /** Returns a table that is read from a new input. */
    KTable<String, String> newTable() {
        KTable<String, String> table = source(
                choices.oneIn(2)
                        ? builder.table(input(), Consumed.with(serde(), serde()))
                        : builder.table(input(), keyValueStore()));
        add(tables, table, "table", ofTable(Defined.ORDER));
        return table;
    }

    /**
     * Returns an input of a join of tables. With caches, it has no deletions: a cache forwards nothing for a key that
     * is added and deleted between two commits, although the other side may have been joined with it.
     */
    KTable<String, String> tableToJoin() {
        if (!dependsOnCommits()) {
            return table();
        }
        String topic = input();
        inputsWithoutNulls.add(topic);
        limit(Defined.LAST_VALUES);
        return builder.table(topic, keyValueStore());
    }

    /** Returns a new table that is complete before the first record of any stream. */
    KTable<String, String> earlyTable() {
        String topic = input();
        earlyInputs.add(topic);
        choices.note("early");
        return source(builder.table(topic, Consumed.with(serde(), serde())));
    }

    /** Declares that a table has just been read from an input. */
    KTable<String, String> source(KTable<String, String> table) {
        recordCalls(table::toStream);
        return table;
    }

    private void recordCalls(Supplier<KStream<String, String>> source) {
        if (isOnBroker && !hasCaches) {
            KStream<String, String> records = source.get();
            calls.begin(records);
            recordedSources.add(records);
        }
    }

    private <T> T existing(List<T> all, Defined least, int newOneIn, String kind) {
        List<T> suitable =
                all.stream().filter(each -> defined.get(each).isAtLeast(least)).toList();
        if (suitable.isEmpty() || choices.oneIn(newOneIn)) {
            return null;
        }
        T chosen = choices.recent(suitable);
        choices.note("of " + kind + " " + all.indexOf(chosen));
        return chosen;
    }

    String input() {
        String topic = "in-" + inputs.size();
        inputs.add(topic);
        choices.note("read " + topic);
        return topic;
    }

    void add(KStream<String, String> stream) {
        // The optimizer may move a repartitioning, which drops null keys, before a new filter and all its children.
        add(streams, isOptimized ? stream : changed(stream), "stream", ofStep);
    }

    private KStream<String, String> changed(KStream<String, String> stream) {
        return restart.change(streams.size(), stream);
    }

    int streamCount() {
        return streams.size();
    }

    /** Adds a stream whose keys have changed, or which has been read from another topic. */
    void addMoved(KStream<String, String> stream) {
        limit(Defined.RECORDS);
        add(stream);
    }

    void add(KTable<String, String> table) {
        add(tables, table, "table", ofTable(ofStep));
        if (isBehindJoin) {
            behindJoins.add(table);
        }
    }

    /** Adds a table that holds changes back. */
    void addSuppressed(KTable<String, String> table) {
        add(table);
        suppressed.add(table);
    }

    private <T> void add(List<T> all, T part, String kind, Defined most) {
        choices.note("-> " + kind + " " + all.size() + (isOnBroker ? " " + most : ""));
        all.add(part);
        defined.put(part, most);
    }

    private Defined ofTable(Defined input) {
        if (input != Defined.ORDER) {
            return Defined.LAST_VALUES;
        }
        return dependsOnCommits() ? Defined.LOOKUPS : Defined.ORDER;
    }

    /** Writes a table of the current step to a topic, without offering it to later steps. */
    void addSink(KTable<Windowed<String>, String> windows) {
        String topic = choices.name("windows");
        windows.toStream((key, value) -> key.toString()).to(output(topic, ofTable(ofStep)));
    }

    /** Writes all streams and tables to topics. */
    private void addSinks() {
        for (int i = 0; i < streams.size(); i++) {
            addSink(streams.get(i), "stream-" + i, defined.get(streams.get(i)));
        }
        for (int i = 0; i < tables.size(); i++) {
            addSink(tables.get(i).toStream(), "table-" + i, defined.get(tables.get(i)));
        }
    }

    private void addSink(KStream<String, String> stream, String topic, Defined most) {
        // Without a function, the engine may pass bytes that it never deserializes.
        (choices.oneIn(2) ? stream : stream.peek(functions.action(topic))).to(output(topic, most));
    }

    /** In the driver, some outputs share a topic, which shows the order between them. */
    private String output(String own, Defined most) {
        String topic = !isOnBroker && choices.option(6, own + " is shared") ? "shared" : own;
        outputs.put(topic, most);
        return topic;
    }

    /** Returns a serde of the application, or null. Most topologies use only the default serdes. */
    Serde<String> serde() {
        if (!hasOwnSerdes || !choices.option(3, "tagged")) {
            return null;
        }
        return hasInexactSerdes ? choices.of(Tagged.INEXACT) : Tagged.TEXT;
    }

    <S extends StateStore> Materialized<String, Long, S> forCounts(Materialized<String, Long, S> store) {
        return serde() == null ? store : store.withValueSerde(Tagged.COUNT);
    }

    /** Converts counts to text. Some counts are also written as they are, which shows their serde. */
    <K> KTable<K, String> asText(KTable<K, Long> counts) {
        if (hasOwnSerdes && !isOnBroker) {
            counts.toStream((key, count) -> key.toString()).to(output("counts", Defined.ORDER));
        }
        return counts.mapValues(count -> "n" + count);
    }

    Named named() {
        return Named.as(choices.name("node"));
    }

    /** Returns a key-value store, which may be versioned. */
    Materialized<String, String, KeyValueStore<Bytes, byte[]>> keyValueStore() {
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store =
                allowsVersions() && choices.option(12, "versioned") ? versionedStore() : store("store");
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
        return allowsVersions() && choices.option(4, "versioned")
                ? versionedStore()
                : Materialized.as(storeName("store"));
    }

    /** The latest version depends on the timestamps of all changes. */
    private boolean allowsVersions() {
        return isOrdered() && !dependsOnCommits();
    }

    Materialized<String, String, KeyValueStore<Bytes, byte[]>> versionedStore() {
        hasVersions = true;
        Duration history = choices.ms("history", 20, 1000);
        return Materialized.as(Stores.persistentVersionedKeyValueStore(storeName("versions"), history));
    }

    <V, S extends StateStore> Materialized<String, V, S> store(String kind) {
        Materialized<String, V, S> store =
                choices.oneIn(3) ? Materialized.with(null, null) : Materialized.as(storeName(kind));
        store.withKeySerde(serde());
        if (choices.option(4, "no cache")) {
            withoutCache(store);
        }
        return choices.option(8, "no changelog") && !restart.isPlanned() ? store.withLoggingDisabled() : store;
    }

    <V, S extends StateStore> Materialized<String, V, S> withoutCache(Materialized<String, V, S> store) {
        hasUncachedStore = true;
        return store.withCachingDisabled();
    }

    /** Returns a name that begins with the kind of the store. */
    String storeName(String kind) {
        String name = choices.name(kind);
        stores.add(name);
        choices.note(name);
        return name;
    }
}

package io.splashdam.streams.corpus;

import static io.splashdam.streams.corpus.Functions.TEXT;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;

/** Builds the topology of a program, and notes what the test has to write and to compare. */
final class Graph {
    final StreamsBuilder builder = new StreamsBuilder();
    final Map<String, Input> inputs = new TreeMap<>();
    final Map<String, Output> outputs = new TreeMap<>();
    final Set<String> comparedStores = new TreeSet<>();
    final Topology topology;
    boolean hasDefaultSerdes;

    /** Such a store loses its entries when its task moves, as in Kafka Streams. */
    boolean hasStoreWithoutChangelog;

    private final boolean isInMemory;

    enum Input {
        EVENTS,
        /** Has deletions. */
        TABLE,
        /** Is complete before the start, because global tables have no order. */
        GLOBAL
    }

    /** Says what is compared. All but the first are the intended differences from Apache's test driver. */
    enum Output {
        /** All records, with their timestamps. */
        RECORDS,
        /** The last value of each key, because a table may merge its updates. */
        ROWS,
        /**
         * The same behind a new key (docs/internals/design/operators.md). In addition, each record must be one that the
         * driver writes.
         */
        UPDATES,
        /** The different keys and values of a topic that has the updates of a table among other records. */
        DISTINCT,
        /** The records of the first half, because each task has its own stream time, and the driver has one task. */
        CLOSED,
        /** Only that there are records, because results that loop through a topic are processed on arrival. */
        LOOP
    }

    Graph(String program, boolean isInMemory) throws ReflectiveOperationException {
        this.isInMemory = isInMemory;
        programs().get(program).invoke(null, this);
        topology = builder.build();
    }

    static Map<String, Method> programs() {
        return Stream.of(ProductionPrograms.class, ExamplePrograms.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.getModifiers() == Modifier.STATIC)
                .collect(Collectors.toMap(Method::getName, method -> method));
    }

    /** Returns the topology for Apache's test driver, which would flush persistent stores after each record. */
    static Topology topology(String program) throws ReflectiveOperationException {
        return new Graph(program, true).topology;
    }

    KStream<String, String> stream(String topic) {
        inputs.put(topic, Input.EVENTS);
        return builder.stream(topic, consumed());
    }

    /** Returns a stream with a timestamp extractor. */
    KStream<String, String> timedStream(String topic) {
        inputs.put(topic, Input.EVENTS);
        return builder.stream(topic, consumed().withTimestampExtractor((record, previous) -> record.timestamp() + 1));
    }

    KTable<String, String> table(String topic) {
        inputs.put(topic, Input.TABLE);
        return builder.table(topic, consumed());
    }

    KTable<String, String> table(String topic, String store) {
        inputs.put(topic, Input.TABLE);
        return builder.table(topic, consumed(), stored(store));
    }

    GlobalKTable<String, String> globalTable(String topic) {
        inputs.put(topic, Input.GLOBAL);
        return builder.globalTable(topic, consumed());
    }

    Consumed<String, String> consumed() {
        return hasDefaultSerdes ? Consumed.with(null, null) : Consumed.with(TEXT, TEXT);
    }

    String output(String topic, Output compared) {
        outputs.put(topic, compared);
        return topic;
    }

    /** Names the store of a table, whose final rows are compared. */
    Materialized<String, String, KeyValueStore<Bytes, byte[]>> stored(String name) {
        comparedStores.add(name);
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> named = Materialized.as(name);
        return hasDefaultSerdes ? named : named.withKeySerde(TEXT).withValueSerde(TEXT);
    }

    /** Adds the store of a processor, whose final rows are compared. */
    String store(String name) {
        comparedStores.add(name);
        return emptyStore(name);
    }

    /** Adds a further store of a processor, which our function does not use. */
    String emptyStore(String name) {
        builder.addStateStore(Stores.keyValueStoreBuilder(
                isInMemory ? Stores.inMemoryKeyValueStore(name) : Stores.persistentKeyValueStore(name), TEXT, TEXT));
        return name;
    }
}

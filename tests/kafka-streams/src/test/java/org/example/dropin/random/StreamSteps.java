package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.BranchedKStream;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.state.Stores;

/** Adds the operators that turn streams into streams. */
record StreamSteps(Parts parts, Choices choices, Functions functions) {
    Map<String, Runnable> all() {
        Map<String, Runnable> steps = new TreeMap<>();
        steps.put("filter", this::filter);
        steps.put("mapValues", this::mapValues);
        steps.put("selectKey", () -> parts.addMoved(parts.stream().selectKey(functions.key())));
        steps.put("distinct", this::distinct);
        steps.put("thread local", this::passInThreadLocal);
        steps.put("map", this::map);
        steps.put("flatMap", this::flatMap);
        steps.put("split", this::split);
        steps.put("merge", () -> parts.add(parts.stream().merge(parts.stream())));
        steps.put("repartition", this::repartition);
        steps.put("through a topic", this::through);
        steps.put("serde for null", this::convertNull);
        steps.put("process", this::process);
        steps.put("stream-stream join", this::joinStream);
        steps.put("stream-table join", () -> joinTable(parts.stream()));
        steps.put("stream-table join by a new key", () -> {
            KStream<String, String> stream = parts.stream().selectKey(functions.key());
            parts.limit(Defined.RECORDS);
            joinTable(stream);
        });
        steps.put("global join", this::joinGlobalTable);
        return steps;
    }

    private void filter() {
        KStream<String, String> stream = parts.stream();
        parts.add(
                choices.oneIn(2)
                        ? stream.filter(functions.predicate())
                        : stream.filterNot(functions.predicate(), parts.named()));
    }

    private void mapValues() {
        KeyValueMapper<String, String, String> value = functions.value();
        parts.add(parts.stream().mapValues(value::apply).peek(functions.action(choices.name("peek"))));
    }

    /** Drops repetitions with a set that one operator reads and the next one fills. */
    private void distinct() {
        Set<String> seen = parts.restart.memory(parts.streamCount());
        parts.add(parts.stream(Defined.ORDER)
                .filter((key, value) -> key != null && !seen.contains(key + Functions.hash(value, 0, 10)))
                .peek((key, value) -> seen.add(key + Functions.hash(value, 0, 10))));
    }

    /** Passes the value to the next operator as a library for tracing does. */
    private void passInThreadLocal() {
        ThreadLocal<String> last = new ThreadLocal<>();
        parts.add(parts.stream().peek((key, value) -> last.set(value)).mapValues(value -> last.get()));
    }

    private void map() {
        KeyValueMapper<String, String, String> key = functions.key();
        KeyValueMapper<String, String, String> value = functions.value();
        parts.addMoved(parts.stream().map((k, v) -> KeyValue.pair(key.apply(k, v), value.apply(k, v))));
    }

    private void flatMap() {
        KeyValueMapper<String, String, String> key = functions.key();
        KStream<String, String> stream = parts.stream();
        if (choices.option(2, "values only")) {
            parts.add(stream.flatMapValues(StreamSteps::pieces));
        } else {
            parts.addMoved(stream.flatMap((k, v) -> pieces(v).stream()
                    .map(piece -> KeyValue.pair(key.apply(k, piece), piece))
                    .toList()));
        }
    }

    private static List<String> pieces(String value) {
        List<String> pieces = new ArrayList<>();
        for (int i = Functions.hash(value, 0, 4); i > 0; i--) {
            pieces.add(Functions.text(value + "." + i));
        }
        return pieces;
    }

    private void split() {
        KStream<String, String> stream = parts.stream();
        BranchedKStream<String, String> split = choices.oneIn(2) ? stream.split() : stream.split(parts.named());
        split.branch(functions.predicate()).branch(functions.predicate(), Branched.as("second"));
        new TreeMap<>(choices.oneIn(2) ? split.defaultBranch() : split.noDefaultBranch())
                .values()
                .forEach(parts::add);
    }

    private void repartition() {
        parts.addMoved(parts.stream()
                .repartition(
                        Repartitioned.with(parts.serde(), parts.serde()).withName(choices.nameOrNull("repartition"))));
    }

    private void through() {
        String topic = choices.name("through");
        parts.throughTopics.add(topic);
        boolean isTable = choices.oneIn(2);
        // The two artifacts may choose different serdes, which the reader would show.
        Serde<String> serde = parts.isOnBroker ? Serdes.String() : null;
        parts.stream(isTable ? Defined.ORDER : Defined.RECORDS).to(topic, Produced.with(serde, serde));
        parts.limit(Defined.RECORDS);
        if (isTable) {
            parts.add(parts.builder.<String, String>table(topic));
        } else {
            parts.add(parts.builder.<String, String>stream(topic));
        }
    }

    /** The last operator replaces the serdes, which the stores of Splashdam do not support. */
    private void convertNull() {
        KeyValueMapper<String, String, String> key = functions.key();
        parts.addMoved(parts.stream()
                .repartition(Repartitioned.with(Tagged.CONVERTING_NULL, Tagged.CONVERTING_NULL))
                .map((k, v) -> KeyValue.pair(parts.isOnBroker ? key.apply(k, k) : k, v)));
    }

    private void process() {
        String store = parts.storeName("collected");
        parts.builder.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(store), null, null));
        KStream<String, String> stream = parts.stream(Defined.ORDER);
        Functions.Recorder recorder = functions.recorder("processor");
        if (choices.option(3, "values only")) {
            parts.add(stream.processValues(() -> new Processors.Previous(store, recorder), store));
            return;
        }
        PunctuationType type =
                choices.option(3, "wall clock") ? PunctuationType.WALL_CLOCK_TIME : PunctuationType.STREAM_TIME;
        // On a broker, Kafka Streams punctuates after a varying number of records.
        PunctuationType punctuation = parts.isOnBroker ? null : type;
        KStream<String, String> collected =
                stream.process(() -> new Processors.Collecting(store, punctuation, recorder), store);
        // The optimization may move a repartitioning before the processor. The records of a punctuation then have no
        // topic, for which suppress() of Kafka Streams throws a NullPointerException.
        parts.addMoved(parts.isOptimized ? collected.map(KeyValue::pair) : collected);
    }

    private void joinStream() {
        KStream<String, String> left = joinable();
        KStream<String, String> right = joinable();
        Duration grace = parts.isOrdered() ? choices.ms("grace", 0, 5, 30) : Parts.NEVER_LATE;
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(choices.ms("before", 0, 4, 10), grace);
        windows = choices.oneIn(3) ? windows.after(choices.ms("after", 0, 7)) : windows;
        StreamJoined<String, String, String> how = StreamJoined.with(parts.serde(), parts.serde(), parts.serde())
                .withName(choices.nameOrNull("join"))
                .withStoreName(choices.nameOrNull("buffer"));
        ValueJoiner<String, String, String> joiner = functions.joiner();
        if (!parts.isOrdered()) {
            // A result has the headers of the record that came second.
            parts.add(left.join(right, joiner, windows, how).processValues(Processors.WithoutHeaders::new));
        } else if (choices.option(3, "inner")) {
            parts.add(left.join(right, joiner, windows, how));
        } else if (choices.option(2, "left")) {
            parts.add(left.leftJoin(right, joiner, windows, how));
        } else {
            parts.add(left.outerJoin(right, joiner, windows, how));
        }
    }

    /** A null value advances the time of Kafka's in-memory store and of Splashdam's, but not that of Kafka's RocksDB. */
    private KStream<String, String> joinable() {
        KStream<String, String> stream = parts.stream();
        return parts.usesRocksDb ? stream.filter((key, value) -> value != null) : stream;
    }

    private void joinTable(KStream<String, String> input) {
        KStream<String, String> stream = input;
        Joined<String, String, String> how =
                Joined.with(parts.serde(), parts.serde(), null, choices.nameOrNull("join"));
        KTable<String, String> table;
        if (!parts.isOrdered()) {
            // A task does not wait for an empty repartition topic. Time therefore decides only if the table is older.
            table = parts.earlyTable();
            table = choices.oneIn(3) ? table.filter(functions.predicate()) : table;
        } else if (choices.oneIn(6)) {
            table = parts.source(parts.builder.table(parts.input(), parts.versionedStore()));
            // The buffer of Kafka Streams throws a NullPointerException for a record without a key.
            stream = stream.filter((key, value) -> key != null);
            how = how.withGracePeriod(choices.ms("grace", 0, 5, 15));
        } else {
            table = parts.tableForLookups(Defined.LOOKUPS);
        }
        ValueJoiner<String, String, String> joiner = functions.joiner();
        parts.add(choices.option(2, "left") ? stream.leftJoin(table, joiner, how) : stream.join(table, joiner, how));
    }

    private void joinGlobalTable() {
        KStream<String, String> stream = parts.stream();
        GlobalKTable<String, String> table = choices.oneIn(2)
                ? parts.builder.globalTable(parts.input())
                : parts.builder.globalTable(parts.input(), Materialized.as(parts.storeName("store")));
        parts.add(
                choices.option(2, "left")
                        ? stream.leftJoin(table, functions.key(), functions.joiner())
                        : stream.join(table, functions.key(), functions.joiner(), parts.named()));
    }
}

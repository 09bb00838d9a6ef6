package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes what decides the task of a key: the producers of an input topic, or a repartitioning. If that changes, a task
 * can get keys whose entries another task has. A placement lists one or more ways, such as
 * {@code hash with string keys and producers of orders with long keys}.
 *
 * <p>A new repartitioning is accepted if its hash assigns the sampled keys to their present partitions. Removing a
 * repartitioning is refused while the input is empty, because the partitioning of the producers is then unknown. It is
 * also refused unless the keys are strings, numbers or bytes.
 *
 * @param storeKeys the format of the store's keys
 * @param ofEntries returns where the entries of the store are
 * @param ofProducers returns where the records of a topic or a pattern are
 */
record Placement(String storeKeys, Supplier<Keys> ofEntries, Function<String, Keys> ofProducers) {
    /** Begins the placement of records that wait, and reach no store in their task afterwards. */
    static final String PASSING = "passing from ";

    /** Begins a pattern, to tell it from a topic. */
    static final String PATTERN = "pattern ";

    static final String PARTITIONER = "a partitioner";

    private static final String AND = " and ";
    private static final String HASH = "hash";
    private static final String WITH = " with ";
    private static final String PRODUCERS = "producers of ";

    /**
     * Matches a way with a standard serde. Other serdes may write other bytes than the producers have hashed
     * (docs/internals/order.md#where-keys-are).
     */
    private static final Pattern COPIED_KEYS = Pattern.compile(WITH + "([a-z]+|ByteArraySerde|BytesSerde) keys$");

    /** What a sample shows about the partitions of keys. */
    enum Keys {
        /** They are those of a repartitioning and of Kafka's Java client. */
        HASHED,
        /** They are others, such as those of librdkafka. */
        OTHER,
        /** There are no keys. */
        UNKNOWN
    }

    /** Returns the placement of the records of some sources. */
    static String of(ProcessorTopology topology, Stream<SourceNode> sources, @Nullable Serde<?> defaultKeys) {
        Function<@Nullable Serde<?>, String> keys =
                serde -> WITH + format(serde != null ? serde : defaultKeys) + " keys";
        return sources.flatMap(source -> source.pattern() != null
                        ? Stream.of(PRODUCERS
                                + PATTERN
                                + source.pattern().pattern().replace('\n', ' ')
                                + keys.apply(source.keySerde()))
                        : source.topics().stream().flatMap(topic -> ways(topology, source, topic, keys)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(AND));
    }

    private static Stream<String> ways(
            ProcessorTopology topology, SourceNode source, String topic, Function<@Nullable Serde<?>, String> keys) {
        List<SinkNode> sinks = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> sink.topic().equals(topic))
                .toList();
        if (sinks.stream().anyMatch(sink -> sink.partitioner() instanceof RowPartitioner)) {
            return Stream.of(PARTITIONER);
        }
        return topology.isRepartition(topic)
                ? sinks.stream().map(sink -> HASH + keys.apply(sink.keySerde()))
                : Stream.of(PRODUCERS + topic + keys.apply(source.keySerde()));
    }

    private static String format(@Nullable Serde<?> keys) {
        return keys == null ? "default" : Objects.requireNonNullElse(Codecs.format(keys), Codecs.identity(keys));
    }

    /** Returns true if a repartitioning before a store has another key serde than that store. */
    static boolean hasHashOfOtherBytes(StoreDefinition store) {
        String keys = store.fields().getOrDefault(StoreDefinition.KEY_FORMAT, store.get(StoreDefinition.KEYS));
        return Stream.of(StoreDefinition.PLACEMENT, StoreDefinition.LOOKUPS)
                .flatMap(field -> Stream.of(store.get(field).split(AND)))
                .anyMatch(way -> way.startsWith(HASH) && !way.equals(HASH + WITH + keys + " keys"));
    }

    /** Returns true if keys may go to other tasks than before. An empty placement is unknown, or does not matter. */
    boolean movesKeys(String before, String now) {
        if (before.isEmpty() || now.isEmpty() || before.equals(now) || now.startsWith(PASSING)) {
            return false;
        }
        if (before.startsWith(PASSING)) {
            // The records may have got new keys before they began to wait.
            return !before.equals(PASSING + now);
        }
        List<String> earlier = List.of(before.split(AND));
        List<String> later = List.of(now.split(AND));
        if (Stream.concat(earlier.stream(), later.stream()).allMatch(way -> way.startsWith(PRODUCERS))) {
            return hasOtherProducers(inputs(earlier), inputs(later));
        }
        // The entries show best whether a hash finds them, because the input may have been deleted.
        String hashOfEntries = HASH + WITH + storeKeys + " keys";
        Keys entries = later.contains(hashOfEntries) ? ofEntries.get() : Keys.UNKNOWN;
        Stream<String> ways = entries == Keys.HASHED
                ? Stream.concat(Stream.of(hashOfEntries), later.stream().filter(way -> !earlier.contains(way)))
                : Stream.concat(earlier.stream(), later.stream());
        // Ways may always have been mixed, as those of the two tables of a foreign-key join.
        return entries == Keys.OTHER
                || (sampled(ways).size() > 1 && !sampled(earlier.stream()).equals(sampled(later.stream())));
    }

    private boolean hasOtherProducers(List<String> earlier, List<String> later) {
        // A further topic that is still empty has to be partitioned like the others anyway.
        return !earlier.containsAll(later)
                && Stream.concat(earlier.stream(), later.stream())
                        .map(ofProducers)
                        .collect(Collectors.toSet())
                        .containsAll(List.of(Keys.HASHED, Keys.OTHER));
    }

    private static List<String> inputs(List<String> ways) {
        return ways.stream().map(Placement::input).toList();
    }

    private static String input(String way) {
        return way.substring(PRODUCERS.length()).split(WITH, 2)[0];
    }

    /** Replaces producers by the hash that places keys as they do, if there is one. */
    private Set<String> sampled(Stream<String> ways) {
        return ways.map(way -> way.startsWith(PRODUCERS)
                                && COPIED_KEYS.matcher(way).find()
                                && ofProducers.apply(input(way)) == Keys.HASHED
                        ? HASH + way.substring(way.indexOf(WITH))
                        : way)
                .collect(Collectors.toSet());
    }
}

package io.splashdam.streams;

import io.splashdam.streams.kstream.CogroupedKStream;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Initializer;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Merger;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.serde.SimpleSerde;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;

/**
 * Describes a stateful operator with its options and the path before it. Values are sorted lists of the records that they
 * were made of, with the number of the operator, so that lost, repeated and mixed state shows.
 *
 * @param choices the value of each option; an absent one is 0, the default
 */
record RandomOperator(int number, boolean isNamed, Kind kind, Map<Option, Integer> choices) {
    private static final List<Serde<String>> SERDES = List.of(
            Serdes.String(),
            JsonSerde.of(String.class),
            SimpleSerde.of(
                    text -> text.getBytes(StandardCharsets.UTF_16),
                    bytes -> new String(bytes, StandardCharsets.UTF_16)));

    private static final Set<Kind> WINDOWS = EnumSet.range(Kind.TUMBLING, Kind.SESSIONS);
    private static final Set<Kind> AGGREGATES = EnumSet.range(Kind.AGGREGATE, Kind.SESSIONS);
    private static final Set<Kind> TABLES = EnumSet.range(Kind.AGGREGATE, Kind.FOREIGN_KEY_JOIN);
    private static final Set<Kind> JOINS = EnumSet.range(Kind.TABLE_JOIN, Kind.STREAM_JOIN);
    private static final Set<Kind> ALL = EnumSet.allOf(Kind.class);

    enum Kind {
        AGGREGATE,
        TUMBLING,
        HOPPING,
        SLIDING,
        SESSIONS,
        TABLE,
        TABLE_JOIN,
        FOREIGN_KEY_JOIN,
        LOOKUP,
        STREAM_JOIN,
        PROCESSOR;

        boolean isAggregation() {
            return compareTo(SESSIONS) <= 0;
        }
    }

    /** An option, the number of its values, and the kinds that have it. */
    enum Option {
        /** None, map, repartition, with a partitioner, with three partitions, or with keys as JSON. */
        PATH(6, ALL),
        /** A map before only the first input. It is never there in the first run, where it could make a join miss. */
        ONE_SIDED_MAP(2, JOINS),
        RETRY(2, ALL),
        DELAY(2, Set.of(Kind.AGGREGATE)),
        FILTER(2, ALL),
        KEYS(2, TABLES),
        VALUES(3, ALL),
        NO_CACHE(2, TABLES),
        /** In memory, on disk, or on disk without a changelog. */
        STORAGE(3, ALL),
        COGROUP(2, AGGREGATES),
        SIZE(3, with(WINDOWS, Kind.STREAM_JOIN)),
        GRACE(3, with(WINDOWS, Kind.STREAM_JOIN, Kind.LOOKUP)),
        RETENTION(2, WINDOWS),
        LATE_RECORDS(2, with(WINDOWS, Kind.STREAM_JOIN)),
        /** On each update, suppressed for a time, suppressed until the window closes, or on window close. */
        EMIT(4, with(WINDOWS, Kind.AGGREGATE)),
        TTL(3, Set.of(Kind.AGGREGATE, Kind.TABLE, Kind.LOOKUP)),
        HISTORY(3, Set.of(Kind.TABLE, Kind.TABLE_JOIN, Kind.LOOKUP)),
        /** Inner, left or outer. */
        JOIN(3, JOINS),
        STORED_RESULT(2, Set.of(Kind.TABLE_JOIN, Kind.FOREIGN_KEY_JOIN)),
        JOIN_PARTITIONERS(2, Set.of(Kind.FOREIGN_KEY_JOIN)),
        REGROUP(2, TABLES);

        private final int values;
        private final Set<Kind> kinds;

        Option(int values, Set<Kind> kinds) {
            this.values = values;
            this.kinds = kinds;
        }
    }

    private static Set<Kind> with(Set<Kind> some, Kind... more) {
        return Stream.concat(some.stream(), Stream.of(more)).collect(Collectors.toSet());
    }

    static RandomOperator random(int number, Random random) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        Map<Option, Integer> choices = new EnumMap<>(Option.class);
        for (Option option : Option.values()) {
            // Stores on disk take most of the time.
            int oneIn = option == Option.STORAGE ? 12 : 3;
            if (option.kinds.contains(kind) && option != Option.ONE_SIDED_MAP && random.nextInt(oneIn) == 0) {
                choices.put(option, 1 + random.nextInt(option.values - 1));
            }
        }
        return new RandomOperator(number, random.nextInt(4) > 0, kind, choices);
    }

    /** Returns a copy with another value of one option, or with other windows. */
    RandomOperator changed(Random random) {
        if (WINDOWS.contains(kind) && random.nextInt(15) == 0) {
            return new RandomOperator(
                    number, isNamed, Kind.values()[1 + (kind.ordinal() + random.nextInt(3)) % 4], choices);
        }
        List<Option> options = Stream.concat(Stream.of(Option.PATH), Stream.of(Option.values()))
                .filter(option -> option.kinds.contains(kind))
                .toList();
        Option option = options.get(random.nextInt(options.size()));
        Map<Option, Integer> changed = new EnumMap<>(Option.class);
        changed.putAll(choices);
        changed.put(option, (get(option) + 1 + random.nextInt(option.values - 1)) % option.values);
        changed.values().remove(0);
        return new RandomOperator(number, isNamed, kind, changed);
    }

    int get(Option option) {
        return choices.getOrDefault(option, 0);
    }

    private boolean has(Option option) {
        return get(option) > 0;
    }

    /** A regrouping adds a store to a foreign-key join that has none. */
    boolean hasNamesAndChangelogs() {
        boolean hasAddedStore = kind == Kind.FOREIGN_KEY_JOIN && has(Option.REGROUP) && !has(Option.STORED_RESULT);
        return isNamed && !hasAddedStore && get(Option.STORAGE) < 2;
    }

    /** Returns true if each result must be emitted once. Of the other results, the last one of each key counts. */
    boolean emitsOnce() {
        return kind == Kind.LOOKUP
                || kind == Kind.STREAM_JOIN
                || (WINDOWS.contains(kind) && get(Option.EMIT) > 1 && !has(Option.REGROUP));
    }

    /** Adds the operator, and returns its results. */
    KStream<?, String> addTo(StreamsBuilder builder, KStream<String, String> first, KStream<String, String> second) {
        KStream<String, String> left = path(has(Option.ONE_SIDED_MAP) ? first.map(KeyValue::pair) : first, "left");
        return switch (kind) {
            case AGGREGATE -> results(aggregate(left, second));
            case TABLE -> results(left.toTable(table("left")));
            case TABLE_JOIN, FOREIGN_KEY_JOIN ->
                results(joinTables(
                        left.toTable(table("left")), path(second, "right").toTable(table("right"))));
            case LOOKUP -> lookUp(left, path(second, "right").toTable(table("right")));
            case STREAM_JOIN -> joinStreams(left, path(second, "right"));
            case PROCESSOR -> process(builder, left);
            default -> results(windows(left, second));
        };
    }

    private KStream<String, String> path(KStream<String, String> in, String side) {
        KStream<String, String> path = in.mapValues(value -> number + value);
        path = has(Option.FILTER) ? path.filter((key, value) -> true) : path;
        path = has(Option.DELAY) ? path.delay(Duration.ofMillis(1), Held.as(name("delay-" + side))) : path;
        path = has(Option.RETRY)
                ? path.retry(Retry.after(Duration.ofMillis(1)), Held.as(name("retry-" + side)))
                        .mapValues(value -> value)
                : path;
        Repartitioned<String, String> how = Repartitioned.as("path-" + side + number);
        return switch (get(Option.PATH)) {
            case 0 -> path;
            case 1 -> path.map(KeyValue::pair);
            case 2 -> path.repartition(how);
            case 3 -> path.repartition(how.withStreamPartitioner(partitioner()));
            case 4 -> path.repartition(how.withNumberOfPartitions(3));
            default -> path.repartition(how.withKeySerde(SERDES.get(1)));
        };
    }

    private static <V> StreamPartitioner<String, V> partitioner() {
        return (topic, key, value, count) -> Optional.of(Set.of(key.hashCode() % count));
    }

    private KTable<String, String> aggregate(KStream<String, String> left, KStream<String, String> second) {
        KTable<String, String> table = has(Option.COGROUP)
                ? cogroup(left, second).aggregate(() -> "", table("sum"))
                : left.groupByKey().aggregate(() -> "", RandomOperator::add, table("sum"));
        return has(Option.EMIT) ? table.suppress(timeLimit(5L * get(Option.EMIT))) : table;
    }

    /** The second input has no effect on the results, so that they are the same without it. */
    private CogroupedKStream<String, String> cogroup(KStream<String, String> left, KStream<String, String> second) {
        return left.groupByKey()
                .<String>cogroup(RandomOperator::add)
                .cogroup(
                        path(second.filter((key, value) -> false), "right").groupByKey(Grouped.as("second" + number)),
                        RandomOperator::add);
    }

    private KTable<Windowed<String>, String> windows(KStream<String, String> left, KStream<String, String> second) {
        TimeWindows tumbling = TimeWindows.ofSizeAndGrace(size(), grace());
        TimeWindows fixed = kind == Kind.HOPPING ? tumbling.advanceBy(Duration.ofMillis(5)) : tumbling;
        SlidingWindows sliding = SlidingWindows.ofTimeDifferenceAndGrace(size(), grace());
        SessionWindows sessions = SessionWindows.ofInactivityGapAndGrace(size(), grace());
        Initializer<String> empty = () -> "";
        Merger<String, String> merger = RandomOperator::add;
        EmitStrategy emit = get(Option.EMIT) == 3 ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        KTable<Windowed<String>, String> table;
        if (has(Option.COGROUP) && get(Option.EMIT) < 3) {
            CogroupedKStream<String, String> both = cogroup(left, second);
            table = switch (kind) {
                case SESSIONS -> both.windowedBy(sessions).aggregate(empty, merger, store("sum"));
                case SLIDING -> both.windowedBy(sliding).aggregate(empty, store("sum"));
                default -> both.windowedBy(fixed).aggregate(empty, store("sum"));
            };
        } else if (kind == Kind.SESSIONS) {
            var windowed = left.groupByKey().windowedBy(sessions).emitStrategy(emit);
            table = (has(Option.LATE_RECORDS) ? windowed.withLateRecords("out") : windowed)
                    .aggregate(empty, RandomOperator::add, merger, store("sum"));
        } else {
            var windowed = (kind == Kind.SLIDING
                            ? left.groupByKey().windowedBy(sliding)
                            : left.groupByKey().windowedBy(fixed))
                    .emitStrategy(emit);
            table = (has(Option.LATE_RECORDS) ? windowed.withLateRecords("out") : windowed)
                    .aggregate(empty, RandomOperator::add, store("sum"));
        }
        return switch (get(Option.EMIT)) {
            case 1 -> table.suppress(timeLimit(5));
            case 2 -> table.suppress(named(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())));
            default -> table;
        };
    }

    private <K> Suppressed<K> timeLimit(long limitMs) {
        return named(Suppressed.untilTimeLimit(Duration.ofMillis(limitMs), Suppressed.BufferConfig.maxRecords(3)));
    }

    private <K> Suppressed<K> named(Suppressed<K> suppressed) {
        return isNamed ? suppressed.withName(name("held")) : suppressed;
    }

    private KTable<String, String> joinTables(KTable<String, String> left, KTable<String, String> right) {
        ValueJoiner<String, String, String> joiner = RandomOperator::pair;
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> result = store("joined");
        if (kind == Kind.FOREIGN_KEY_JOIN) {
            TableJoined<String, String> how = TableJoined.as(name("foreign"));
            how = has(Option.JOIN_PARTITIONERS) ? how.withOtherPartitioner(partitioner()) : how;
            if (!has(Option.STORED_RESULT)) {
                return has(Option.JOIN)
                        ? left.leftJoin(right, RandomOperator::foreignKey, joiner, how)
                        : left.join(right, RandomOperator::foreignKey, joiner, how);
            }
            return has(Option.JOIN)
                    ? left.leftJoin(right, RandomOperator::foreignKey, joiner, how, result)
                    : left.join(right, RandomOperator::foreignKey, joiner, how, result);
        }
        return switch (get(Option.JOIN) + (has(Option.STORED_RESULT) ? 3 : 0)) {
            case 0 -> left.join(right, joiner);
            case 1 -> left.leftJoin(right, joiner);
            case 2 -> left.outerJoin(right, joiner);
            case 3 -> left.join(right, joiner, result);
            case 4 -> left.leftJoin(right, joiner, result);
            default -> left.outerJoin(right, joiner, result);
        };
    }

    private static String foreignKey(String value) {
        return "k" + value.hashCode() % 7;
    }

    private KStream<String, String> lookUp(KStream<String, String> left, KTable<String, String> right) {
        Joined<String, String, String> how = Joined.<String, String, String>as(name("lookup"))
                .withGracePeriod(has(Option.GRACE) && has(Option.HISTORY) ? grace() : null);
        return has(Option.JOIN)
                ? left.leftJoin(right, RandomOperator::pair, how)
                : left.join(right, RandomOperator::pair, how);
    }

    private KStream<String, String> joinStreams(KStream<String, String> left, KStream<String, String> right) {
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(size(), grace());
        StreamJoined<String, String, String> how = StreamJoined.<String, String, String>with(null, values(), values())
                .withStoreName(name("join"));
        how = has(Option.STORAGE) ? how.withDslStoreSuppliers(Materialized.StoreType.ROCKS_DB) : how;
        how = get(Option.STORAGE) == 2 ? how.withLoggingDisabled() : how;
        how = has(Option.LATE_RECORDS) ? how.withLateRecords("out") : how;
        return switch (get(Option.JOIN)) {
            case 0 -> left.join(right, RandomOperator::pair, windows, how);
            case 1 -> left.leftJoin(right, RandomOperator::pair, windows, how);
            default -> left.outerJoin(right, RandomOperator::pair, windows, how);
        };
    }

    private KStream<String, String> process(StreamsBuilder builder, KStream<String, String> in) {
        String name = "own" + number;
        var store = Stores.keyValueStoreBuilder(
                has(Option.STORAGE) ? Stores.persistentKeyValueStore(name) : Stores.inMemoryKeyValueStore(name),
                Serdes.String(),
                values());
        builder.addStateStore(get(Option.STORAGE) == 2 ? store.withLoggingDisabled() : store);
        return in.processValues(
                () -> new ContextualFixedKeyProcessor<String, String, String>() {
                    @Override
                    public void process(FixedKeyRecord<String, String> record) {
                        KeyValueStore<String, String> seen = context().getStateStore(name);
                        String key = "seen " + record.key();
                        seen.put(key, add(key, record.value(), Objects.toString(seen.get(key), "")));
                        context().forward(record.withValue(seen.get(key)));
                    }
                },
                name);
    }

    /** A subtraction of what was never added leaves a trace. */
    private <K> KStream<?, String> results(KTable<K, String> table) {
        if (!has(Option.REGROUP)) {
            return table.toStream();
        }
        return table.groupBy(
                        (key, value) -> KeyValue.pair("all", value.replace(' ', '+')),
                        Grouped.with(name("regroup"), Serdes.String(), Serdes.String()))
                .aggregate(
                        () -> "",
                        RandomOperator::add,
                        (key, value, all) -> (" " + all + " ").contains(" " + value + " ")
                                ? (" " + all + " ")
                                        .replaceFirst(" \\Q" + value + "\\E ", " ")
                                        .strip()
                                : add(key, "-" + value, all),
                        isNamed ? Materialized.as(name("regrouped")) : Materialized.with(null, null))
                .toStream();
    }

    private Materialized<String, String, KeyValueStore<Bytes, byte[]>> table(String role) {
        if (has(Option.HISTORY)) {
            Duration history = Duration.ofHours(get(Option.HISTORY));
            return configured(Materialized.as(Stores.persistentVersionedKeyValueStore(role + number, history)));
        }
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = store(role);
        // The shorter time ends in the pause of the second run.
        return has(Option.TTL) ? store.withTtl(Duration.ofSeconds(get(Option.TTL) == 1 ? 5 : 500)) : store;
    }

    private <S extends StateStore> Materialized<String, String, S> store(String role) {
        Materialized<String, String, S> store = isNamed ? Materialized.as(name(role)) : Materialized.with(null, null);
        store = has(Option.RETENTION) ? store.withRetention(Duration.ofDays(1)) : store;
        return configured(has(Option.STORAGE) ? store.withStoreType(Materialized.StoreType.ROCKS_DB) : store);
    }

    private <S extends StateStore> Materialized<String, String, S> configured(Materialized<String, String, S> plain) {
        Materialized<String, String, S> store = has(Option.NO_CACHE) ? plain.withCachingDisabled() : plain;
        store = get(Option.STORAGE) == 2 ? store.withLoggingDisabled() : store;
        return store.withKeySerde(SERDES.get(get(Option.KEYS))).withValueSerde(values());
    }

    private String name(String role) {
        return isNamed ? role + number : null;
    }

    private Serde<String> values() {
        return SERDES.get(get(Option.VALUES));
    }

    private Duration size() {
        return Duration.ofMillis(10 + 10L * get(Option.SIZE));
    }

    private Duration grace() {
        return Duration.ofMillis(5L * get(Option.GRACE));
    }

    private static String add(String key, String value, String all) {
        return Stream.of((all + " " + value).strip().split(" +")).sorted().collect(Collectors.joining(" "));
    }

    private static String pair(String left, String right) {
        return left + "&" + right;
    }
}

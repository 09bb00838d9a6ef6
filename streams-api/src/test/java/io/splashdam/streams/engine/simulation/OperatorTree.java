package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Generates a tree of the operators that Kafka Streams has too. Its leaves read topics of their own. Each operator also
 * writes its numbered results to the topic {@code out}, so that their order is compared.
 */
final class OperatorTree {
    static final int MAX_DISORDER_MS = 4_500;

    private static final int DEPTH = 3;
    private static final Aggregator<String, String, String> APPEND = (key, value, all) -> Values.combine(all, value);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Random random;
    private int names;

    private OperatorTree(Random random) {
        this.random = random;
    }

    static Topology topology(Random random) {
        OperatorTree tree = new OperatorTree(random);
        switch (random.nextInt(10)) {
            case 0 -> tree.punctuated();
            case 1 -> tree.outerJoin();
            case 2, 3, 4 -> tree.table(DEPTH);
            default -> tree.stream(DEPTH);
        }
        return tree.builder.build();
    }

    /** Has only one sub-topology, because Kafka's driver has one stream time for all of them. */
    private void punctuated() {
        Duration interval = size();
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("times"), Serdes.String(), Serdes.String()));
        written(stream(0).merge(stream(0)).process(() -> new PauseDetector("times", interval), "times"));
    }

    /**
     * Kafka Streams emits records without a match later, and not at all if a late match comes first. The results
     * therefore have no numbers, and the grace period covers the disorder.
     */
    private void outerJoin() {
        KStream<String, String> left = stream(0).selectKey((key, value) -> Values.key(value, 0));
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(size(), Duration.ofMillis(MAX_DISORDER_MS));
        (random.nextBoolean()
                        ? left.leftJoin(stream(0), Values::combine, windows)
                        : left.outerJoin(stream(0), Values::combine, windows))
                .to("out");
    }

    private KStream<String, String> stream(int depth) {
        if (depth == 0) {
            return builder.stream(name("stream"));
        }
        int below = depth - 1;
        return written(
                switch (random.nextInt(14)) {
                    case 0 -> stream(below).selectKey((key, value) -> Values.key(value, depth));
                    case 1 ->
                        stream(below)
                                .flatMap((key, value) -> List.of(
                                        KeyValue.pair(Values.key(value, 0), value), KeyValue.pair(key, value + "'")))
                                .repartition();
                    case 2 -> stream(below).filter((key, value) -> Values.hash(value, depth, 3) > 0);
                    case 3 -> stream(below).merge(stream(below));
                    case 4 -> stream(below).join(table(below), Values::combine);
                    case 5 -> stream(below).leftJoin(table(below), Values::combine);
                    case 6 -> stream(below).join(stream(below), Values::combine, joinWindows());
                    case 7 -> table(below).toStream().mapValues(value -> "" + value);
                    case 8 -> {
                        String topic = name("own");
                        stream(below).to(topic);
                        yield builder.stream(topic);
                    }
                    case 9 -> joinWithVersions(stream(below));
                    default ->
                        windows(grouped(below))
                                .toStream()
                                .map((key, value) ->
                                        KeyValue.pair(key.key(), Values.combine(Values.window(key), value)));
                });
    }

    private KTable<String, String> table(int depth) {
        if (depth == 0) {
            return builder.table(name("table"), Materialized.as(name("store")));
        }
        int below = depth - 1;
        KTable<String, String> table = switch (random.nextInt(11)) {
            case 0 -> stream(below).toTable();
            // Without these filters, Kafka Streams would subtract initial values; see the example initialValue.
            case 1 -> grouped(below).count().filter((key, count) -> count > 0).mapValues(Values::text);
            case 2 -> grouped(below).reduce(Values::combine);
            case 3 ->
                grouped(below)
                        .cogroup(APPEND)
                        .cogroup(grouped(below), APPEND)
                        .aggregate(() -> "")
                        .filter((key, all) -> !all.isEmpty());
            case 4 -> table(below).filter((key, value) -> Values.hash(value, depth, 3) > 0);
            case 5 -> table(below).join(table(below), Values::combine);
            case 6 -> table(below).leftJoin(table(below), Values::combine);
            case 7 -> table(below).outerJoin(table(below), Values::combine);
            case 8 -> table(0).leftJoin(table(0), value -> Values.key(value, 0), Values::combine);
            case 9 ->
                table(below)
                        .suppress(Suppressed.untilTimeLimit(size(), Suppressed.BufferConfig.unbounded()))
                        .toStream()
                        .toTable();
            default ->
                table(below)
                        .groupBy((key, value) -> KeyValue.pair(Values.key(value, depth), value))
                        .aggregate(
                                () -> "0",
                                (key, value, sum) -> Values.add(sum, value, 1),
                                (key, value, sum) -> Values.add(sum, value, -1));
        };
        written(table.toStream());
        return table;
    }

    /**
     * Kafka Streams joins records before the history with null, and lets the history pass records in their grace period; see
     * LateJoinIT. The history is therefore short only for an inner join without a grace period.
     */
    private KStream<String, String> joinWithVersions(KStream<String, String> stream) {
        boolean isLeft = random.nextBoolean();
        boolean hasGrace = isLeft || random.nextBoolean();
        Duration history = hasGrace ? Duration.ofHours(1) : Duration.ofSeconds(2);
        KTable<String, String> table = builder.table(
                name("table"), Materialized.as(Stores.persistentVersionedKeyValueStore(name("store"), history)));
        var joined = Joined.<String, String, String>as(name("join")).withGracePeriod(hasGrace ? grace() : null);
        return isLeft ? stream.leftJoin(table, Values::combine, joined) : stream.join(table, Values::combine, joined);
    }

    private KGroupedStream<String, String> grouped(int depth) {
        Grouped<String, String> serdes = Grouped.with(name("group"), Serdes.String(), Serdes.String());
        return random.nextBoolean()
                ? stream(depth).groupByKey(serdes)
                : stream(depth).groupBy((key, value) -> Values.key(value, depth), serdes);
    }

    private KTable<Windowed<String>, String> windows(KGroupedStream<String, String> grouped) {
        Duration size = size();
        int emission = random.nextInt(4);
        EmitStrategy emit = emission == 0 ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        KTable<Windowed<String>, String> table = switch (random.nextInt(3)) {
            // No session ends exactly at the limit of its retention, where the results differ on purpose.
            case 0 ->
                grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace().plusMillis(1)))
                        .emitStrategy(emit)
                        .aggregate(
                                () -> "",
                                APPEND,
                                (key, first, second) -> Values.combine(first, second),
                                store(emission == 0));
            // The same holds for a suppressed window at the end of its grace period, which Kafka Streams forwards
            // twice.
            case 1 ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(
                                size, grace().plusMillis(emission == 1 ? 2 : 0)))
                        .emitStrategy(emit)
                        .aggregate(() -> "", APPEND, store(emission == 0));
            default ->
                grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace())
                                .advanceBy(size.dividedBy(1 + random.nextInt(2))))
                        .emitStrategy(emit)
                        .aggregate(() -> "", APPEND, store(emission == 0));
        };
        return emission == 1
                ? table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                : table;
    }

    /** With the default retention, Kafka Streams loses final results (docs/internals/design/stores.md). */
    private <S extends StateStore> Materialized<String, String, S> store(boolean isOnClose) {
        Materialized<String, String, S> store = Materialized.as(name("store"));
        // The kind of store determines the order of sessions with the same end.
        store = store.withStoreType(Materialized.StoreType.IN_MEMORY);
        return isOnClose ? store.withRetention(Duration.ofHours(1)) : store;
    }

    private KStream<String, String> written(KStream<String, String> results) {
        String name = name("operator");
        AtomicInteger count = new AtomicInteger();
        results.selectKey((key, value) -> "%s %04d %s".formatted(name, count.incrementAndGet(), key))
                .to("out");
        return results;
    }

    private JoinWindows joinWindows() {
        return JoinWindows.ofTimeDifferenceAndGrace(size(), grace());
    }

    private Duration size() {
        return Duration.ofMillis(400L << random.nextInt(3));
    }

    private Duration grace() {
        return Duration.ofMillis(500L * random.nextInt(3));
    }

    private String name(String prefix) {
        return prefix + names++;
    }
}

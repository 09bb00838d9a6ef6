package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;

/** Adds random operators to an application. Streams never have null keys or values. */
final class RandomOperators {
    private final Flows flows;
    private final Random random;
    private final OpenCalls calls;
    private final List<Runnable> choices;

    /** @param calls null for the reference, which calls the function of {@code mapAsync} directly */
    RandomOperators(Flows flows, OpenCalls calls) {
        this.flows = flows;
        this.random = flows.random;
        this.calls = calls;
        RandomWindows windows = new RandomWindows(flows);
        this.choices = List.of(
                this::rekey,
                this::rekey,
                this::rekey,
                this::stateless,
                this::merge,
                flows::writeInOrder,
                this::aggregate,
                this::cogroup,
                this::toTable,
                this::toStream,
                this::mapTable,
                this::joinTables,
                this::joinTable,
                this::joinTable,
                this::mapAsync,
                this::process,
                () -> flows.read(flows.write()),
                windows::aggregate,
                windows::aggregate,
                windows::join);
    }

    void addOne() {
        flows.begin();
        choices.get(random.nextInt(choices.size())).run();
    }

    private void rekey() {
        KStream<String, String> in = flows.stream();
        int salt = random.nextInt();
        switch (random.nextInt(5)) {
            case 0 -> flows.addStateless("selectKey", in.selectKey((key, value) -> Values.key(value, salt)));
            case 1 ->
                flows.addStateless(
                        "map",
                        in.map((key, value) -> KeyValue.pair(Values.key(value, salt), Values.combine(key, value))));
            case 2 ->
                flows.addStateless(
                        "flatMap",
                        in.flatMap((key, value) -> IntStream.range(0, Values.hash(value, salt, 4))
                                .mapToObj(i -> KeyValue.pair(Values.key(value, salt + i), value + i))
                                .toList()));
            case 3 ->
                flows.addStateless(
                        "selectKey, repartition",
                        in.selectKey((key, value) -> Values.key(value, salt)).repartition());
            default -> {
                int count = 1 + random.nextInt(5);
                flows.addStateless(
                        "repartition(" + count + "), selectKey",
                        in.repartition(Repartitioned.numberOfPartitions(count))
                                .selectKey((key, value) -> Values.key(value, salt)));
            }
        }
    }

    private void stateless() {
        KStream<String, String> in = flows.stream();
        int salt = random.nextInt();
        if (random.nextBoolean()) {
            // A filter that passes few records leaves the later stages idle.
            int passing = random.nextBoolean() ? 1 : 7;
            flows.addStateless("filter", in.filter((key, value) -> Values.hash(value, salt, 10) < passing));
        } else {
            in.split()
                    .branch(
                            (key, value) -> Values.hash(value, salt, 2) == 0,
                            Branched.withConsumer(part -> flows.addStateless("branch", part)))
                    .defaultBranch(Branched.withConsumer(part -> flows.addStateless("defaultBranch", part)));
        }
    }

    private void merge() {
        flows.addStateless("merge", flows.stream().merge(flows.stream()));
    }

    private void aggregate() {
        KStream<String, String> in = flows.stream();
        int salt = random.nextInt();
        boolean isByKey = random.nextBoolean();
        KGroupedStream<String, String> grouped =
                isByKey ? in.groupByKey() : in.groupBy((key, value) -> Values.key(value, salt));
        String name = isByKey ? "groupByKey, " : "groupBy, ";
        switch (random.nextInt(4)) {
            case 0 -> flows.add(name + "count", grouped.count().mapValues(Values::text));
            case 1 -> flows.add(name + "reduce", grouped.reduce(Values::combine));
            case 2 -> flows.add(name + "reduce with TTL", grouped.reduce(Values::combine, withTtl()));
            default ->
                flows.add(
                        name + "aggregate",
                        grouped.aggregate(() -> "", (key, value, all) -> Values.combine(all, value)));
        }
    }

    private void cogroup() {
        flows.add(
                "cogroup",
                flows.stream()
                        .groupByKey()
                        .<String>cogroup((key, value, all) -> Values.combine(all, value))
                        .cogroup(flows.stream().groupByKey(), (key, value, all) -> Values.combine(value, all))
                        .aggregate(() -> ""));
    }

    private void toTable() {
        KStream<String, String> in = flows.stream();
        switch (random.nextInt(4)) {
            case 0 -> flows.add("toTable with TTL", in.toTable(withTtl()));
            case 1 -> flows.add("toTable, versioned", in.toTable(versioned()));
            default -> flows.add("toTable", in.toTable());
        }
    }

    private Materialized<String, String, KeyValueStore<Bytes, byte[]>> withTtl() {
        return Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(flows.newName())
                .withTtl(Duration.ofMillis(500L + 500L * random.nextInt(6)));
    }

    private Materialized<String, String, KeyValueStore<Bytes, byte[]>> versioned() {
        return Materialized.as(
                Stores.persistentVersionedKeyValueStore(flows.newName(), Duration.ofSeconds(1L + random.nextInt(5))));
    }

    private void toStream() {
        flows.addUpdates("toStream", flows.table().toStream().mapValues(value -> "" + value));
    }

    private void mapTable() {
        KTable<String, String> in = flows.table();
        int salt = random.nextInt();
        switch (random.nextInt(5)) {
            case 0 -> flows.add("mapValues", in.mapValues(value -> value + "'"));
            case 1 -> flows.add("filter", in.filter((key, value) -> Values.hash(value, salt, 3) > 0));
            case 2 ->
                flows.add(
                        "suppress for a time",
                        in.suppress(
                                Suppressed.untilTimeLimit(Duration.ofSeconds(1), Suppressed.BufferConfig.unbounded())));
            default ->
                flows.add(
                        "groupBy, sum",
                        in.groupBy((key, value) -> KeyValue.pair(Values.key(value, salt), value))
                                .aggregate(
                                        () -> "0",
                                        (key, value, sum) -> Values.add(sum, value, 1),
                                        (key, value, sum) -> Values.add(sum, value, -1)));
        }
    }

    private void joinTables() {
        KTable<String, String> left = flows.table();
        KTable<String, String> right = flows.table();
        int kind = random.nextInt(5);
        if (kind > 2) {
            joinByForeignKey(left, right);
        } else if (flows.areTakenRelated()) {
            joinWithStore(kind, left, right);
        } else {
            switch (kind) {
                case 0 -> flows.add("join", left.join(right, Values::combine));
                case 1 -> flows.add("leftJoin", left.leftJoin(right, Values::combine));
                default -> flows.add("outerJoin", left.outerJoin(right, Values::combine));
            }
        }
    }

    /** {@link RandomTableJoins} joins related tables without a store. */
    private void joinWithStore(int kind, KTable<String, String> left, KTable<String, String> right) {
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = Materialized.as(flows.newName());
        switch (kind) {
            case 0 -> flows.add("join with store", left.join(right, Values::combine, store));
            case 1 -> flows.add("leftJoin with store", left.leftJoin(right, Values::combine, store));
            default -> flows.add("outerJoin with store", left.outerJoin(right, Values::combine, store));
        }
    }

    private void joinByForeignKey(KTable<String, String> left, KTable<String, String> right) {
        Function<String, String> foreignKey = value -> Values.key(value, 0);
        KTable<String, String> joined = random.nextBoolean()
                ? left.join(right, foreignKey, Values::combine)
                : left.leftJoin(right, foreignKey, Values::combine);
        flows.add("foreign-key join", joined);
    }

    private void joinTable() {
        KStream<String, String> in = flows.stream();
        switch (random.nextInt(4)) {
            case 0 -> flows.add("join with table", in.join(flows.table(), Values::combine));
            case 1 -> {
                long graceMs = 400L * random.nextInt(3);
                Joined<String, String, String> joined = Joined.<String, String, String>as(flows.newName() + "-join");
                flows.add(
                        "leftJoin with versioned toTable, grace " + graceMs,
                        in.leftJoin(
                                flows.stream().toTable(versioned()),
                                Values::combine,
                                graceMs == 0 ? joined : joined.withGracePeriod(Duration.ofMillis(graceMs))));
            }
            default -> flows.add("leftJoin with table", in.leftJoin(flows.table(), Values::combine));
        }
    }

    private void mapAsync() {
        KStream<String, String> in = flows.stream();
        Async how = List.of(Async.ordered(), Async.perKey(), Async.unordered())
                .get(random.nextInt(3))
                .withMaxInFlight(1 << random.nextInt(6));
        flows.addStateless(
                "mapAsync " + how.order(),
                calls == null ? in.mapValues(OpenCalls::resultOf) : in.mapAsync(calls, OpenCalls.withRetries(how)));
    }

    private void process() {
        KStream<String, String> in = flows.stream();
        String store = flows.newName();
        Duration interval = Duration.ofMillis(100L << random.nextInt(5));
        flows.builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(store), Serdes.String(), Serdes.String()));
        flows.add("process, punctuate " + interval, in.process(() -> new PauseDetector(store, interval), store));
    }
}

package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.time.Duration;
import java.util.Random;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Generates a chain of operators that Kafka Streams has too, whose values are {@link Item}s of one kind. Its functions
 * change mutable items after an exchange or a store has received them, and show what a serde has lost or added.
 *
 * <p>A cache forwards a copy of an aggregate, and a store without a cache the aggregate itself. The functions behind
 * tables therefore use only the text, and the results are the same with and without caches.
 */
final class ItemChain {
    /** The topic for the records of streams. */
    static final String RECORDS = "out";

    /** The topic for the updates of tables. */
    static final String ROWS = "rows";

    private static final Serde<String> KEYS = Serdes.String();
    private static final Duration SIZE = Duration.ofSeconds(2);
    private static final Duration NEVER_LATE = Duration.ofHours(1);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Random random;
    private final Item.Kind kind;
    private final Serde<Item> serde;
    private int names;

    private ItemChain(Random random, Item.Kind kind) {
        this.random = random;
        this.kind = kind;
        this.serde = kind.serde();
    }

    /** @param kind the name of an {@link Item.Kind} */
    static Topology topology(Random random, String kind) {
        ItemChain chain = new ItemChain(random, Item.Kind.valueOf(kind));
        KStream<String, Item> stream = chain.source();
        for (int steps = 2 + random.nextInt(3); steps > 0; steps--) {
            stream = chain.step(stream);
            stream.to(RECORDS, Produced.with(KEYS, chain.serde));
        }
        return chain.builder.build();
    }

    /** A function reads each input, because the engine may copy bytes that it has never read. */
    private KStream<String, Item> source() {
        KStream<String, Item> in = builder.stream(name("stream"), Consumed.with(KEYS, serde));
        return (random.nextInt(4) == 0 ? in.repartition(Repartitioned.with(KEYS, serde)) : in)
                .filter((key, item) -> Values.hash(item.all(), 0, 10) > 0);
    }

    private KStream<String, Item> step(KStream<String, Item> in) {
        return switch (random.nextInt(9)) {
            case 0 -> exchange(in);
            case 1, 2 -> exchange(in.mapValues(item -> kind.of(Values.combine(item.all(), "'"))));
            case 3 -> windows(in);
            case 4 -> regroup(in);
            case 5 ->
                in.join(
                        source(),
                        this::join,
                        JoinWindows.ofTimeDifferenceAndGrace(SIZE, NEVER_LATE),
                        StreamJoined.with(KEYS, serde, serde));
            case 6 -> process(in);
            case 7 -> lookUp(in, builder.table(name("table"), Consumed.with(KEYS, serde)));
            default -> lookUp(source(), queriedTable(in));
        };
    }

    private KStream<String, Item> exchange(KStream<String, Item> in) {
        int salt = random.nextInt();
        KStream<String, Item> keyed = in.selectKey((key, item) -> Values.key(item.text(), salt));
        KStream<String, Item> moved = keyed.repartition(Repartitioned.with(KEYS, serde));
        keyed.foreach(ItemChain::spoil);
        return random.nextBoolean() ? moved : moved.mapValues(item -> kind.of(Values.combine(item.all(), "")));
    }

    private KStream<String, Item> windows(KStream<String, Item> in) {
        KGroupedStream<String, Item> grouped = in.groupByKey(Grouped.with(KEYS, serde));
        Aggregator<String, Item, Item> add = (key, item, sum) -> add(sum, item);
        var table = random.nextBoolean()
                ? grouped.windowedBy(TimeWindows.ofSizeAndGrace(SIZE, NEVER_LATE)
                                .advanceBy(SIZE.dividedBy(1 + random.nextInt(2))))
                        .aggregate(() -> kind.of(""), add, store(name("store")))
                : grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(SIZE, NEVER_LATE))
                        .aggregate(() -> kind.of(""), add, add::apply, store(name("store")));
        write(table.toStream().peek(ItemChain::spoil), Values::window);
        return in;
    }

    /** The subtractor gets old values, which no function may change: without a cache, they would be the new ones. */
    private KStream<String, Item> regroup(KStream<String, Item> in) {
        KTable<String, Item> sums = in.groupByKey(Grouped.with(KEYS, serde))
                .reduce((sum, item) -> kind.of(Values.combine(sum.all(), item.all())), store(name("store")))
                .groupBy((key, row) -> KeyValue.pair(Values.key(key, 0), row), Grouped.with(KEYS, serde))
                .aggregate(
                        () -> kind.of("0"),
                        (key, row, sum) -> with(sum, Values.add(sum.text(), row.text(), 1)),
                        (key, row, sum) -> with(sum, Values.add(sum.text(), row.text(), -1)),
                        store(name("store")));
        write(sums.toStream(), key -> key);
        return in;
    }

    /** Returns a table whose store a processor queries after each update. */
    private KTable<String, Item> queriedTable(KStream<String, Item> in) {
        String store = name("store");
        KGroupedStream<String, Item> grouped = in.groupByKey(Grouped.with(KEYS, serde));
        KTable<String, Item> table = switch (random.nextInt(3)) {
            case 0 -> in.toTable(store(store));
            case 1 -> grouped.reduce(this::add, store(store));
            default -> grouped.aggregate(() -> kind.of(""), (key, item, sum) -> add(sum, item), store(store));
        };
        write(table.toStream(), key -> key);
        in.peek(ItemChain::spoil).processValues(() -> new Query(store), store).to(RECORDS, Produced.with(KEYS, serde));
        return table;
    }

    private KStream<String, Item> lookUp(KStream<String, Item> in, KTable<String, Item> table) {
        return in.join(table, this::join, Joined.with(KEYS, serde, serde));
    }

    private KStream<String, Item> process(KStream<String, Item> in) {
        String name = name("store");
        var store = Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), KEYS, serde);
        builder.addStateStore(random.nextBoolean() ? store.withCachingEnabled() : store);
        return in.processValues(() -> new Previous(name), name);
    }

    private Item add(Item sum, Item item) {
        return with(sum, Values.combine(sum.all(), item.all()));
    }

    private Item with(Item item, String text) {
        return item.set(text) ? item : kind.of(text);
    }

    private Item join(Item left, Item right) {
        Item joined = kind.of(Values.combine(left.all(), right.all()));
        spoil(null, left);
        spoil(null, right);
        return joined;
    }

    private static void spoil(Object key, Item item) {
        if (item != null) {
            item.set(Values.combine(item.text(), "!"));
        }
    }

    private <K> void write(KStream<K, Item> updates, Function<K, String> text) {
        String table = name("rows");
        updates.selectKey((key, row) -> table + " " + text.apply(key)).to(ROWS, Produced.with(KEYS, serde));
    }

    private <S extends StateStore> Materialized<String, Item, S> store(String name) {
        return Materialized.<String, Item, S>as(name).withKeySerde(KEYS).withValueSerde(serde);
    }

    private String name(String prefix) {
        return prefix + names++;
    }

    /** Forwards the row of a key twice: from a lookup, and from an iterator. */
    private final class Query extends ContextualFixedKeyProcessor<String, Item, Item> {
        private final String name;

        Query(String name) {
            this.name = name;
        }

        @Override
        public void process(FixedKeyRecord<String, Item> record) {
            KeyValueStore<String, ValueAndTimestamp<Item>> store = context().getStateStore(name);
            try (KeyValueIterator<String, ValueAndTimestamp<Item>> rows = store.range(record.key(), record.key())) {
                Item found = store.get(record.key()).value();
                context().forward(record.withValue(join(found, rows.next().value.value())));
            }
        }
    }

    /** Joins each item with the previous one of its key. */
    private final class Previous extends ContextualFixedKeyProcessor<String, Item, Item> {
        private final String name;

        Previous(String name) {
            this.name = name;
        }

        @Override
        public void process(FixedKeyRecord<String, Item> record) {
            KeyValueStore<String, Item> store = context().getStateStore(name);
            Item previous = store.get(record.key());
            store.put(record.key(), record.value());
            context().forward(record.withValue(join(record.value(), previous == null ? kind.of("") : previous)));
        }
    }
}

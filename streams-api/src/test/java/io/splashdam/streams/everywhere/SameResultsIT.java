package io.splashdam.streams.everywhere;

import static io.splashdam.streams.everywhere.Shop.ORDER;
import static io.splashdam.streams.everywhere.Shop.ORDERS;
import static io.splashdam.streams.everywhere.Shop.PAYMENT;
import static io.splashdam.streams.everywhere.Shop.PAYMENTS;
import static io.splashdam.streams.everywhere.Shop.PRICE;
import static io.splashdam.streams.everywhere.Shop.PRICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.everywhere.Shop.Order;
import io.splashdam.streams.everywhere.Shop.Payment;
import io.splashdam.streams.everywhere.Shop.Price;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** With default settings, a backlog gives the results of a plain loop: embedded, and on two instances over TCP. */
@ParameterizedClass
@EnumSource(names = {"EMBEDDED", "TCP"})
class SameResultsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Consumed<String, Order> AS_ORDERS = Consumed.with(TEXT, ORDER);
    private static final Consumed<String, Price> AS_PRICES = Consumed.with(TEXT, PRICE);
    private static final BinaryOperator<String> LAST = (earlier, later) -> later;
    private static final BinaryOperator<String> ALL = (earlier, later) -> earlier + " " + later;
    private static final Shop shop = new Shop();

    private final Place place;
    private final int instances;
    private final Path temp;

    /** Names the application and its output topic. */
    private final String id;

    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<KafkaStreams> apps = new ArrayList<>();

    SameResultsIT(Place place, @TempDir Path temp) {
        this.place = place;
        this.instances = place == Place.EMBEDDED ? 1 : 2;
        this.temp = temp;
        this.id = temp.getFileName().toString();
    }

    @AfterEach
    void closeInstances() {
        apps.forEach(app -> app.close(Duration.ZERO));
        apps.forEach(KafkaStreams::close);
    }

    @AfterAll
    static void closeBroker() {
        shop.close();
    }

    @Test
    void windowBehindGroupByCountsAllOrders() throws Exception {
        run(countedByMinute(builder.stream("orders", AS_ORDERS)
                .groupBy((key, order) -> order.product(), Grouped.with(TEXT, ORDER))));

        expect(countsByMinute(order -> true), LAST);
    }

    @Test
    void streamsWithNewKeysFindAllMatches() throws Exception {
        Map<String, String> payments = new HashMap<>();
        for (int i = 0; i < ORDERS.size(); i++) {
            payments.put(ORDERS.get(i).id(), PAYMENTS.get(i).id());
        }

        // A customer orders every three minutes, so only one payment is within the window.
        run(builder.stream("orders", AS_ORDERS)
                .selectKey((key, order) -> order.customer())
                .join(
                        builder.stream("payments", Consumed.with(TEXT, PAYMENT))
                                .selectKey((key, payment) -> payment.customer()),
                        (order, payment) -> KeyValue.pair(order.id(), payment.id()),
                        JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE),
                        StreamJoined.<String, Order, Payment>with(TEXT, ORDER, PAYMENT))
                .map((customer, match) -> match));

        expect(payments, ALL);
    }

    @Test
    void orderWithANewKeyGetsThePriceOfItsTime() throws Exception {
        run(priced(byProduct(AS_ORDERS), builder.table("prices", AS_PRICES), null));

        expect(Shop.pricesOf(ORDERS), ALL);
    }

    @Test
    void orderGetsThePriceOfItsTimeThroughAForeignKey() throws Exception {
        List<String> products = PRICES.stream().map(Price::product).distinct().toList();
        shop.write(id + "-articles", Shop.PARTITIONS, products, TEXT, product -> "a" + product, product -> 1);
        KTable<String, Price> articles = builder.table(id + "-articles", Consumed.with(TEXT, TEXT))
                .join(
                        builder.table("prices", AS_PRICES),
                        product -> product,
                        (product, price) -> price,
                        Materialized.with(TEXT, PRICE));

        run(priced(byProduct(AS_ORDERS).selectKey((product, order) -> "a" + product), articles, null));

        expect(Shop.pricesOf(ORDERS), ALL);
    }

    @Test
    void orderMeetsTheCountOfTheOrdersBeforeIt() throws Exception {
        KStream<String, Order> orders = byProduct(AS_ORDERS).repartition(Repartitioned.with(TEXT, ORDER));
        KTable<String, Long> counts = orders.groupBy((key, order) -> order.product(), Grouped.with(TEXT, ORDER))
                .count();
        Map<String, Long> seen = new HashMap<>();
        Map<String, Long> expected = new HashMap<>();
        ORDERS.forEach(order -> expected.put(order.id(), seen.merge(order.product(), 1L, Long::sum) - 1));

        run(orders.leftJoin(counts, (order, count) -> KeyValue.pair(order.id(), count == null ? 0 : count))
                .map((product, counted) -> counted));

        expect(expected, ALL);
    }

    @Test
    void tasksReleaseTheirLastWindowsOneAfterTheOther() throws Exception {
        // Neither the last records of the tasks nor their instances have the order of the partitions.
        run(builder.stream("payments", Consumed.with(TEXT, PAYMENT))
                .groupBy((key, payment) -> payment.customer(), Grouped.with(TEXT, PAYMENT))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(10_000)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .map((window, count) -> KeyValue.pair("all", partitionOf(window.key())))
                .repartition(Repartitioned.with(TEXT, TEXT)));
        endInput();

        expect(
                Map.of(
                        "all",
                        PAYMENTS.stream()
                                .map(Payment::customer)
                                .distinct()
                                .map(SameResultsIT::partitionOf)
                                .sorted()
                                .collect(Collectors.joining(" "))),
                ALL);
    }

    private static String partitionOf(String key) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        return String.valueOf(PartitionHash.partition(bytes, 0, bytes.length, Shop.PARTITIONS));
    }

    @Test
    void orderGetsItsPriceFromAVersionedTableAfterAGracePeriod() throws Exception {
        KTable<String, Price> prices = builder.table(
                "prices",
                AS_PRICES,
                Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofMinutes(10))));

        run(priced(byProduct(AS_ORDERS.withWatermarks(Watermarks.ascending())), prices, MINUTE));
        endInput();

        expect(Shop.pricesOf(ORDERS), ALL);
    }

    @Test
    void tableWithNewKeysEndsWithTheLatestOrders() throws Exception {
        Map<String, String> latest = new HashMap<>();
        ORDERS.forEach(order -> latest.put(order.customer(), order.id()));

        run(builder.stream("orders", AS_ORDERS)
                .map((key, order) -> KeyValue.pair(order.customer(), order.id()))
                .toTable(Materialized.with(TEXT, TEXT))
                .toStream());

        expect(latest, LAST);
    }

    @Test
    void orderGetsItsPriceFromATableThatPassesAnOwnTopic() throws Exception {
        String cleaned = id + "-cleaned";
        shop.splashdam.client().createTopic(cleaned, Shop.PARTITIONS, Map.of("retention.ms", "-1"));
        builder.table("prices", AS_PRICES)
                .filter((product, price) -> price.cents() >= 0)
                .toStream()
                .to(cleaned, Produced.with(TEXT, PRICE));

        run(priced(byProduct(AS_ORDERS), builder.table(cleaned, AS_PRICES), null));

        expect(Shop.pricesOf(ORDERS), ALL);
    }

    /** Both parts would be one group of tasks with an exchange in memory, which cannot wait for itself. */
    @Test
    void orderMeetsItselfBehindAnOwnTopicAndARepartitioning() throws Exception {
        String latest = id + "-latest";
        shop.splashdam.client().createTopic(latest, Shop.PARTITIONS, Map.of("retention.ms", "-1"));
        KStream<String, String> ids =
                builder.stream("orders", AS_ORDERS).map((key, order) -> KeyValue.pair(order.customer(), order.id()));
        ids.to(latest, Produced.with(TEXT, TEXT));

        run(ids.join(builder.table(latest, Consumed.with(TEXT, TEXT)), KeyValue::pair, Joined.with(TEXT, TEXT, TEXT))
                .map((customer, both) -> both));

        expect(ORDERS.stream().collect(Collectors.toMap(Order::id, Order::id)), ALL);
    }

    @Test
    void orderGetsThePriceOfItsTimeAfterAnAsynchronousCall() throws Exception {
        List<Order> orders = ORDERS.subList(0, 1_000);
        shop.write(id + "-orders", instances, orders, ORDER, Order::product, Order::timeMs);
        shop.write(id + "-prices", instances, PRICES.subList(0, 500), PRICE, Price::product, Price::timeMs);
        Executor later = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);
        KStream<String, Order> called = builder.stream(id + "-orders", AS_ORDERS)
                .mapAsync((key, order, call) -> CompletableFuture.supplyAsync(() -> order, later), Async.ordered());

        run(priced(called, builder.table(id + "-prices", AS_PRICES), null));

        expect(Shop.pricesOf(orders), ALL);
    }

    @Test
    void punctuationFindsEachPauseBeforeTheRecordThatEndsIt() throws Exception {
        // A customer orders every three minutes.
        Map<String, String> paused = new HashMap<>();
        long lastMs = ORDERS.getLast().timeMs();
        ORDERS.stream()
                .filter(order -> order.timeMs() < lastMs - 180_000)
                .forEach(order -> paused.put(order.id(), "paused"));

        run(builder.stream("orders", AS_ORDERS.withWatermarks(Watermarks.ascending()))
                .selectKey((key, order) -> order.customer())
                .repartition(Repartitioned.with(TEXT, ORDER))
                .process(Pauses::new)
                .filter((order, text) -> paused.containsKey(order)));

        expect(paused, ALL);
    }

    /** Reports an order after which its customer has been quiet for two minutes. */
    private static final class Pauses implements Processor<String, Order, String, String> {
        private final Map<String, Order> latest = new HashMap<>();

        @Override
        public void init(ProcessorContext<String, String> context) {
            context.schedule(Duration.ofSeconds(10), PunctuationType.STREAM_TIME, nowMs -> {
                for (Order order : List.copyOf(latest.values())) {
                    if (nowMs - order.timeMs() >= 120_000) {
                        latest.remove(order.customer());
                        context.forward(new Record<>(order.id(), "paused", nowMs));
                    }
                }
            });
        }

        @Override
        public void process(Record<String, Order> record) {
            latest.put(record.key(), record.value());
        }
    }

    @Test
    void windowBehindAnOwnTopicWaitsForRetries() throws Exception {
        String checked = id + "-checked";
        shop.splashdam.client().createTopic(checked, Shop.PARTITIONS, Map.of("retention.ms", "-1"));
        Set<String> failed = ConcurrentHashMap.newKeySet();
        builder.stream("orders", AS_ORDERS)
                .retry(Retry.after(Duration.ofMillis(200)), Held.with(TEXT, ORDER))
                .map((key, order) -> {
                    if (order.id().endsWith("07") && failed.add(order.id())) {
                        throw new IllegalStateException("later");
                    }
                    return KeyValue.pair(order.product(), order);
                })
                .to(checked, Produced.with(TEXT, ORDER));

        run(countedByMinute(builder.stream(checked, AS_ORDERS).groupByKey()));
        endInput();

        assertThat(failed).hasSize(239);
        expect(countsByMinute(order -> true), LAST);
    }

    @Test
    void recordOfNextYearMakesNoOtherLate() throws Exception {
        long nextYearMs = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
        TimestampExtractor times = (record, before) -> record.key().equals("o100") ? nextYearMs : record.timestamp();

        run(countedByMinute(
                builder.stream("orders", AS_ORDERS.withTimestampExtractor(times).withWatermarks(Watermarks.ascending()))
                        .filter((key, order) -> !key.equals("o100"))
                        .groupBy((key, order) -> order.product(), Grouped.with(TEXT, ORDER))));

        expect(countsByMinute(order -> !order.id().equals("o100")), LAST);
    }

    private static Map<String, Long> countsByMinute(Predicate<Order> isCounted) {
        return ORDERS.stream()
                .filter(isCounted)
                .collect(Collectors.groupingBy(
                        order -> byMinute(order.product(), order.timeMs()), Collectors.counting()));
    }

    private static KStream<String, Long> countedByMinute(KGroupedStream<String, Order> byProduct) {
        return byProduct
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .count()
                .toStream((window, count) ->
                        byMinute(window.key(), window.window().start()));
    }

    private static String byMinute(String product, long timeMs) {
        return product + "@" + timeMs / MINUTE.toMillis();
    }

    private KStream<String, Order> byProduct(Consumed<String, Order> consumed) {
        return builder.stream("orders", consumed).selectKey((key, order) -> order.product());
    }

    private static KStream<String, Integer> priced(
            KStream<String, Order> orders, KTable<String, Price> prices, Duration grace) {
        return orders.join(
                        prices,
                        (order, price) -> KeyValue.pair(order.id(), price.cents()),
                        Joined.with(TEXT, ORDER, PRICE, "priced", grace))
                .map((product, priced) -> priced);
    }

    /** Holds the instances until each of them has tasks or stands by, and then lets them catch up. */
    private void run(KStream<String, ?> results) throws InterruptedException {
        shop.splashdam.client().createTopic(id, 1, Map.of("retention.ms", "-1"));
        results.mapValues(value -> String.valueOf(value)).to(id, Produced.with(TEXT, TEXT));
        Topology topology = builder.build();
        for (int i = 0; i < instances; i++) {
            StreamsConfig config = StreamsConfig.of(id).with("state.dir", temp.resolve("instance-" + i));
            apps.add(new KafkaStreams(topology, config, place.logClient(shop.splashdam, shop.bootstrap, Map.of())));
        }
        apps.forEach(KafkaStreams::pause);
        apps.forEach(KafkaStreams::start);
        await().pollInterval(Duration.ofMillis(10))
                .atMost(TIMEOUT)
                .until(() -> apps.stream().allMatch(SameResultsIT::hasTasks));
        apps.forEach(KafkaStreams::resume);
        for (KafkaStreams app : apps) {
            assertThat(app.awaitCaughtUp(TIMEOUT))
                    .as(() -> "caught up, failure: " + app.failure())
                    .isTrue();
        }
    }

    private static boolean hasTasks(KafkaStreams app) {
        return app.state() == KafkaStreams.State.RUNNING
                && (app.unwrap(Lifecycle.class).started().activeServer() != null
                        || app.metadataForLocalThreads().stream()
                                .anyMatch(thread -> !thread.activeTasks().isEmpty()));
    }

    /** The instances wait for each other, so they are called in turns. */
    private void endInput() {
        List<KafkaStreams> open = new ArrayList<>(apps);
        await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).until(() -> {
            for (KafkaStreams app : List.copyOf(open)) {
                if (app.endInput(Duration.ofMillis(100))) {
                    open.remove(app);
                }
            }
            return open.isEmpty();
        });
    }

    private void expect(Map<String, ?> expected, BinaryOperator<String> combine) {
        Map<String, String> actual = shop.read(id, combine);
        List<String> wrong = expected.entrySet().stream()
                .filter(each -> !each.getValue().toString().equals(actual.get(each.getKey())))
                .map(each -> "expected " + each + ", but found " + actual.get(each.getKey()))
                .toList();
        assertThat(wrong.stream().limit(3))
                .as(
                        "%d of %d keys are wrong, %d have arrived. Dropped: %s",
                        wrong.size(),
                        expected.size(),
                        actual.size(),
                        apps.stream().map(KafkaStreams::droppedRecords).toList())
                .isEmpty();
        assertThat(actual.size()).isEqualTo(expected.size());
    }
}

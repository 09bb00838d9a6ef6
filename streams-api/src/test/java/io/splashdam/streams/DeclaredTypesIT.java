package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.serde.JsonSerde;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs topologies that have serdes only for their inputs. */
class DeclaredTypesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();
    private static final int USERS = 20;

    record Order(long user, String city, int cents, Instant at) {}

    record Buyer(String name, String country) {}

    record Total(long cents) {}

    record Unused() {}

    sealed interface Party {
        record Payer(long id) implements Party {}

        record Payee(long id) implements Party {}

        record Bank(long code) implements Party {}
    }

    @TempDir
    Path directory;

    private static KStream<String, Order> orders(StreamsBuilder builder) {
        return builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::at));
    }

    /** Keys without a serde meet an input, and a repartitioning, with Kafka's serdes. */
    private static Topology shop(Class<?>... types) {
        var builder = new StreamsBuilder().withTypes(types);
        KTable<Long, String> users = builder.table("users", Consumed.with(Serdes.Long(), TEXT));
        KTable<String, String> cities = builder.table("cities", Consumed.with(TEXT, TEXT));
        KStream<String, Order> orders = orders(builder);
        KTable<Long, Long> counts = orders.groupBy((id, order) -> order.user(), Grouped.keySerde(Serdes.Long()))
                .count();
        orders.groupBy((id, order) -> order.user())
                .aggregate(() -> 0, (user, order, sum) -> sum + order.cents(), Materialized.as("sums"))
                .join(counts, (sum, count) -> sum + "/" + count)
                .join(users, (text, name) -> List.of(name, text))
                .toStream()
                .to("by-user");
        orders.selectKey((id, order) -> order.city())
                .join(cities, (order, country) -> new Buyer("u" + order.user(), country))
                .groupBy((city, buyer) -> buyer)
                .aggregate(() -> new Total(0), (buyer, same, total) -> new Total(total.cents() + 1))
                .toStream()
                .to("by-buyer");
        return builder.build();
    }

    private static void write(Splashdam log) {
        Stream.of("orders", "users", "cities", "by-user", "by-buyer")
                .forEach(topic -> Broker.of(log).client().createTopicIfAbsent(topic, 3, Map.of()));
        try (var users = TopicWriter.of(log, "users", Serdes.Long(), TEXT);
                var cities = TopicWriter.of(log, "cities", TEXT, TEXT);
                var orders = TopicWriter.of(log, "orders", TEXT, JsonSerde.of(Order.class))) {
            for (long user = 0; user < USERS; user++) {
                users.write(user, "u" + user, 0);
                cities.write("c" + user, "x", 0);
                orders.write("o" + user, new Order(user, "c" + user, 5, Instant.ofEpochSecond(1)), 0);
            }
        }
    }

    private static void assertSums(Splashdam log, int rounds) {
        assertThat(TopicReader.latest(log, "by-user", Serdes.Long(), TEXT))
                .hasSize(USERS)
                .allSatisfy(
                        (user, json) -> assertThat(json).isEqualTo("[\"u%d\",\"%d/%d\"]", user, 5 * rounds, rounds));
    }

    private static void assertBuyers(Splashdam log, int rounds) {
        assertThat(TopicReader.latest(log, "by-buyer", TEXT, TEXT))
                .hasSize(USERS)
                .containsEntry("{\"name\":\"u7\",\"country\":\"x\"}", "{\"cents\":" + rounds + "}");
    }

    private StreamsConfig config(String instance) {
        return StreamsConfig.of("shop").with("state.dir", directory.resolve(instance));
    }

    private static void run(Topology topology, StreamsConfig config, Splashdam log) throws Exception {
        try (var app = new KafkaStreams(topology, config, Embedded.on(log))) {
            app.start();
            assertThat(app.awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    private static Party party(long number) {
        return List.<Party>of(new Party.Payer(number / 3), new Party.Payee(number / 3), new Party.Bank(number / 3))
                .get((int) (number % 3));
    }

    @Test
    void keysOfASealedInterfaceMeetTheKeysOfATopic() throws Exception {
        var first = new StreamsBuilder().withTypes(Party.class);
        orders(first)
                .map((id, order) -> KeyValue.pair(party(order.user()), party(order.user())))
                .to("parties");
        var second = new StreamsBuilder().withTypes(Order.class, Party.class);
        KTable<Party, Party> parties = second.table("parties", Consumed.of(Party.class, Party.class));
        KStream<Party, Order> byParty = orders(second).selectKey((id, order) -> party(order.user()));
        byParty.join(parties, (order, party) -> party).to("of-stream");
        byParty.groupByKey()
                .count()
                .join(parties, (count, party) -> party)
                .toStream()
                .to("of-table");

        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            Stream.of("parties", "of-stream", "of-table")
                    .forEach(topic -> Broker.of(log).client().createTopicIfAbsent(topic, 3, Map.of()));
            write(log);
            run(first.build(), StreamsConfig.of("first").with("state.dir", directory), log);
            run(second.build(), config("second"), log);

            Serde<Party> serde = JsonSerde.of(Party.class);
            for (String topic : List.of("of-stream", "of-table")) {
                assertThat(TopicReader.latest(log, topic, serde, serde))
                        .as(topic)
                        .hasSize(USERS)
                        .allSatisfy((key, value) -> assertThat(value).isEqualTo(key));
            }
        }
    }

    @Test
    void stateIsRestoredAndQueriedWithAnotherDeclaration() throws Exception {
        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            write(log);
            run(shop(Total.class, Buyer.class), config("first"), log);
            write(log);
            try (var app = new KafkaStreams(shop(DeclaredTypesIT.class), config("second"), Embedded.on(log));
                    var server = StateServer.start(app, "localhost:0")) {
                app.start();
                assertThat(app.awaitCaughtUp(TIMEOUT)).isTrue();

                assertSums(log, 2);
                assertBuyers(log, 2);
                assertThat(app.store("sums").get(7L)).isEqualTo(10);
                URI query = URI.create("http://localhost:" + server.address().getPort() + "/stores/sums/7");
                assertThat(query.toURL().openStream()).hasContent("{\"key\":7,\"value\":10}");
            }

            // No store holds the classes that are no longer declared.
            write(log);
            run(shop(Total.class, Buyer.class), config("second"), log);
            assertSums(log, 3);
            assertThatThrownBy(() -> run(shop(Total.class), config("second"), log))
                    .hasMessageContaining("types from Buyer,Total to Total");
        }
    }

    @Test
    void declaredClassesThatCannotBeWrittenDoNotPreventTheStart() throws Exception {
        record Odd(
                Thread thread, Random random, Runnable task, Exception failure, StreamsConfig config, Odd[] others) {}
        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            write(log);
            run(shop(Total.class, Buyer.class, Odd.class), config("first"), log);
            assertBuyers(log, 1);
        }
    }

    @Test
    void twoInstancesFindEachKeyWhereKafkasSerdePlacesIt() throws Exception {
        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            write(log);
            var cluster = LogConnection.to(log.listen(0), Map.of());
            try (var one = new KafkaStreams(shop(Total.class, Buyer.class), config("one"), cluster);
                    var two = new KafkaStreams(shop(Buyer.class, Total.class), config("two"), cluster)) {
                one.start();
                two.start();
                await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                    assertSums(log, 1);
                    assertBuyers(log, 1);
                    for (KafkaStreams app : List.of(one, two)) {
                        Map<Long, Integer> own = new HashMap<>();
                        app.<Long, Integer>store("sums").forEach(own::put);
                        assertThat(own).isNotEmpty();
                        own.keySet()
                                .forEach(user ->
                                        assertThat(app.store("sums").get(user)).isEqualTo(5));
                    }
                });
            }
        }
    }

    @Test
    void kafkasProducerDoesNotHashTheTag() throws Exception {
        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            write(log);
            var config = config("one").with("exchange", "topic").with("processing.order", "arrival");
            try (var app =
                    new KafkaStreams(shop(DeclaredTypesIT.class), config, LogConnection.to(log.listen(0), Map.of()))) {
                app.start();
                await().atMost(TIMEOUT).untilAsserted(() -> assertSums(log, 1));
            }
        }
    }

    @Test
    void aJoinCanBeAddedToATableWithRows() throws Exception {
        try (Splashdam log = Splashdam.inMemory(Map.of())) {
            for (boolean isJoined : List.of(false, true)) {
                write(log);
                var builder = new StreamsBuilder().withTypes();
                var users = builder.table("users", Consumed.of(Long.class, String.class), Materialized.as("names"));
                builder.stream("by-buyer", Consumed.of(Long.class, String.class))
                        .join(users, String::concat);
                if (isJoined) {
                    orders(builder)
                            .selectKey((id, order) -> order.user())
                            .join(users, (order, name) -> name)
                            .to("by-user");
                }
                run(builder.build(), config("one"), log);
            }
            assertThat(TopicReader.latest(log, "by-user", Serdes.Long(), TEXT)).hasSize(USERS);
        }
    }

    /** Returns the values for three orders of user 1, at 1, 2 and 100 seconds, and for tombstones. */
    private static List<String> results(Function<KStream<String, Order>, KStream<?, ?>> steps) {
        var builder = new StreamsBuilder().withTypes(Order.class, Total.class);
        steps.apply(orders(builder).filter((id, order) -> order != null).map(KeyValue::pair))
                .to("out");
        try (var driver = new TopologyTestDriver(builder.build())) {
            var input = driver.createInputTopic(
                    "orders", TEXT.serializer(), JsonSerde.of(Order.class).serializer());
            for (int second : List.of(1, 2, 100)) {
                input.pipeInput("o" + second, new Order(1, "c", second, Instant.ofEpochSecond(second)));
                input.pipeInput("deleted", (Order) null);
            }
            return driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readValuesToList();
        }
    }

    private static KTable<Windowed<Long>, Total> byMinute(KStream<String, Order> orders) {
        return orders.groupBy((id, order) -> order.user())
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .aggregate(() -> new Total(0), (user, order, total) -> new Total(total.cents() + order.cents()))
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
    }

    @Test
    void windowsNeedNoSerdes() {
        assertThat(results(orders -> byMinute(orders).toStream())).containsExactly("{\"cents\":3}");
        assertThat(results(orders -> byMinute(orders)
                        .toStream()
                        .map(KeyValue::pair)
                        .toTable()
                        .toStream()))
                .containsExactly("{\"cents\":3}");
    }

    @Test
    void joinsAndTablesNeedNoSerdes() {
        var near = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1));
        assertThat(results(orders ->
                        orders.repartition().leftJoin(orders.mapValues(Order::cents), (a, b) -> "" + b, near)))
                .containsExactly("1", "2", "100");
        assertThat(results(orders -> orders.toTable()
                        .join(orders.groupBy((id, order) -> order.user()).count(), Order::user, (order, count) -> count)
                        .groupBy((id, count) -> KeyValue.pair(LocalDate.EPOCH, count))
                        .reduce(Long::sum, (sum, count) -> sum - count)
                        .toStream()
                        .mapValues(sum -> Map.of("sum", sum))))
                .endsWith("{\"sum\":9}");
    }

    @Test
    void deduplicationAndRankingsNeedNoSerdes() {
        assertThat(results(orders -> orders.deduplicate((id, order) -> order.user(), Duration.ofSeconds(10))
                        .selectKey((id, order) -> order.cents())
                        .deduplicate(Duration.ofSeconds(10))
                        .mapValues(order -> (long) order.cents())
                        .toTable()
                        .top(2, (id, cents) -> new Total(0), Comparator.naturalOrder())
                        .toStream()
                        .flatMapValues(rows -> rows)
                        .repartition()))
                .endsWith("{\"rank\":1,\"key\":100,\"value\":100}", "{\"rank\":2,\"key\":1,\"value\":1}");
        assertThat(results(orders -> byMinute(orders)
                        .topPerWindow(1, (user, total) -> 0, Comparator.comparing(Total::cents))
                        .toStream()
                        .flatMapValues(rows -> rows)
                        .repartition()))
                .containsExactly("{\"rank\":1,\"key\":1,\"value\":{\"cents\":3}}");
    }

    @Test
    void errorsNameTheRemedy() {
        assertThatThrownBy(() -> results(
                        orders -> orders.mapValues(order -> new Unused()).repartition()))
                .hasStackTraceContaining("add Unused.class to StreamsBuilder.withTypes");
        assertThatThrownBy(() -> new StreamsBuilder().withTypes().table("users"))
                .hasMessageContaining("users; name them with Consumed.of");
    }
}

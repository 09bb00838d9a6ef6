package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.everywhere.Shop.Order;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Separately started applications are right without settings, and do not stop each other
 * (docs/internals/order.md#separate-applications).
 */
@ParameterizedClass
@EnumSource(names = {"EMBEDDED", "TCP"})
class FoundWritersIT {
    private static final String ANNOUNCEMENTS = "__splashdam_applications";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Consumed<String, Order> AS_ORDERS = Consumed.with(TEXT, Shop.ORDER);
    private static final Produced<String, Order> TO_ORDERS = Produced.with(TEXT, Shop.ORDER);
    private static final TimeWindows WINDOWS = TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(5));
    private static final List<Order> ORDERS = Shop.ORDERS;

    private final Splashdam splashdam = Splashdam.inMemory(Map.of(
            "authorizer.class.name", AuthorizerConfig.STANDARD,
            "allow.everyone.if.no.acl.found", "true",
            "group.initial.rebalance.delay.ms", "0"));
    private final Place place;
    private final Path temp;
    private final List<KafkaStreams> started = new ArrayList<>();
    private final Map<Object, Long> counts = new ConcurrentHashMap<>();
    private String bootstrap = splashdam.listen(0);

    FoundWritersIT(Place place, @TempDir Path temp) {
        this.place = place;
        this.temp = temp;
        createTopics();
    }

    @AfterEach
    void close() {
        started.forEach(KafkaStreams::close);
        splashdam.close();
    }

    @Test
    void readerThatStartsFirstCountsAllOrders() throws Exception {
        KafkaStreams reader = startReader(AS_ORDERS);
        assertThat(reader.awaitCaughtUp(TIMEOUT)).isTrue();
        startWriter();
        expectAllOrders(reader);
    }

    @Test
    void endOfTheReaderWaitsForTheRetriesOfTheWriter() throws Exception {
        startRetries();
        expectAllOrders(startReader(AS_ORDERS));
    }

    @Test
    @Tag("soak")
    void readerOfAMonthLaterDoesNotWaitForTheRetiredWriter() throws Exception {
        KafkaStreams writer = startRetries();
        await().atMost(TIMEOUT).until(() -> written().size() == ORDERS.size());
        writer.close();
        append(ORDERS.subList(0, 100));
        silence("writer");
        expectAllOrders(startReader(AS_ORDERS));
    }

    @Test
    @Tag("soak")
    void runningReaderStopsToWaitForASilentWriter() throws Exception {
        finish(startWriter());
        // A crashed instance leaves its entry behind.
        renew("writer/instance/crashed", System.currentTimeMillis());
        append(ORDERS.subList(0, 100));
        KafkaStreams reader = startReader(AS_ORDERS);
        assertThat(reader.endInput(Duration.ofMillis(300))).isFalse();
        silence("writer");
        expectAllOrders(reader);
    }

    @Test
    @Tag("soak")
    void threeApplicationsStartInReverse() throws Exception {
        KafkaStreams reader = startReader(AS_ORDERS);
        start("between", builder -> byProduct(builder.stream("between", AS_ORDERS)));
        start(
                "writer",
                builder -> builder.stream("orders", AS_ORDERS)
                        .selectKey((key, order) -> order.customer())
                        .to("between", TO_ORDERS));
        await().atMost(TIMEOUT).until(() -> !counts.isEmpty());
        expectAllOrders(reader);
    }

    @Test
    @Tag("soak")
    void twoWritersKeepTheirKeys() throws Exception {
        for (int half : List.of(0, 1)) {
            finish(start(
                    "writer" + half,
                    builder -> builder.stream("orders", AS_ORDERS)
                            .filter((key, order) -> (key.hashCode() & 1) == half)
                            .to("by-product", TO_ORDERS)));
        }
        expectAllOrders(startReader(AS_ORDERS));
    }

    @Test
    @Tag("soak")
    void readerHasWatermarks() throws Exception {
        startRetries();
        KafkaStreams reader = startReader(AS_ORDERS.withWatermarks(Watermarks.ascending()));
        await().atMost(TIMEOUT).until(() -> total() > ORDERS.size() * 0.9);
        expectAllOrders(reader);
    }

    @Test
    @Tag("soak")
    void writerHasFinalWindows() throws Exception {
        finish(start(
                "writer",
                builder -> byProduct(builder.stream("orders", AS_ORDERS)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(7)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce((first, second) -> first)
                        .toStream())));
        expectAllOrders(startReader(AS_ORDERS));
    }

    @Test
    @Tag("soak")
    void stoppedWriterOnACycleIsNotAwaited() throws Exception {
        finish(startWriter());
        append(ORDERS.subList(0, 100));
        finish(start(
                "reader", builder -> builder.stream("by-product", AS_ORDERS).to("orders", TO_ORDERS)));
    }

    @Test
    @Tag("soak")
    void onlyRecordsThatLeaveTheirPartitionHaveTheHeader() throws Exception {
        finish(startWriter());
        finish(start("copy", builder -> builder.stream("by-product", AS_ORDERS).to("between", TO_ORDERS)));
        assertThat(written().stream().distinct()).containsExactlyInAnyOrder("", "_sd:6");
        assertThat(headers("between")).hasSameSizeAs(ORDERS).containsOnly("");
    }

    @Test
    @Tag("soak")
    void writerWithoutPermissionRunsAsBefore() throws Exception {
        deny(ResourceType.TOPIC, ANNOUNCEMENTS);
        try (var log = new LogCapture()) {
            finish(startWriter());
            assertThat(log.text()).containsOnlyOnce("Allow Create, Read and Write");
        }
        assertThat(written()).hasSameSizeAs(ORDERS).containsOnly("");
    }

    @Test
    @Tag("soak")
    void readerWithoutPermissionForTheGroupMergesWhatIsWritten() throws Exception {
        finish(startWriter());
        deny(ResourceType.GROUP, "writer");
        try (var log = new LogCapture()) {
            expectAllOrders(startReader(AS_ORDERS));
            assertThat(log.text()).containsOnlyOnce("Allow Describe on group writer");
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafka() throws Exception {
        assumeTrue(place == Place.TCP);
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")))) {
            bootstrap = kafka.bootstrap();
            createTopics();
            try (KafkaStreams reader = startReader(AS_ORDERS);
                    KafkaStreams writer = startRetries()) {
                assertThat(writer.awaitCaughtUp(TIMEOUT)).isTrue();
                expectAllOrders(reader);
            }
        }
    }

    @Test
    void storesInMemoryOutliveTheStartOfAWriter() throws Exception {
        KafkaStreams reader = start(
                "reader",
                builder -> builder.stream(List.of("orders", "by-product"), AS_ORDERS)
                        .groupBy((key, order) -> "all", Grouped.with(TEXT, Shop.ORDER))
                        .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("total"))
                                .withLoggingDisabled()));
        assertThat(reader.awaitCaughtUp(TIMEOUT)).isTrue();
        finish(startWriter());
        assertThat(reader.awaitCaughtUp(TIMEOUT)).isTrue();
        assertThat(reader.store("total").get("all")).isEqualTo(2L * ORDERS.size());
    }

    @Test
    void queriesWaitForTheTasksOfANewPlan() throws Exception {
        AtomicReference<Runnable> onInit = new AtomicReference<>(() -> {});
        KafkaStreams reader = start("reader", builder -> {
            builder.stream("orders", AS_ORDERS).groupByKey().count(Materialized.as("seen"));
            builder.stream("by-product", AS_ORDERS).process(() -> {
                onInit.getAndSet(() -> {}).run();
                return new ContextualProcessor<String, Order, Void, Void>() {
                    @Override
                    public void process(Record<String, Order> record) {}
                };
            });
        });
        assertThat(reader.awaitCaughtUp(TIMEOUT)).isTrue();
        var query =
                new FutureTask<>(() -> reader.store("seen").get(ORDERS.get(0).id()));
        onInit.set(() -> {
            Thread caller = new Thread(query);
            caller.start();
            await().until(() -> query.isDone() || caller.getState() == Thread.State.TIMED_WAITING);
        });
        startWriter();
        assertThat(query).succeedsWithin(TIMEOUT).isEqualTo(1L);
    }

    @Test
    @Tag("soak")
    void writerReplacesTheEarlierRowsOfATable() throws Exception {
        try (LogClient log = place.logClient(splashdam, bootstrap, Map.of())) {
            log.createTopicIfAbsent("states", Shop.PARTITIONS, Map.of("retention.ms", "-1"));
        }
        List<String> keys =
                ORDERS.stream().limit(20).map(order -> "order " + order.id()).toList();
        try (var rows = TopicWriter.of(splashdam, "states", TEXT, TEXT)) {
            keys.forEach(key -> rows.write(key, "unknown").join());
        }
        finish(start(
                "writer",
                builder -> builder.stream("orders", AS_ORDERS)
                        .map((key, order) -> KeyValue.pair("order " + key, "placed"))
                        .to("states", Produced.with(TEXT, TEXT))));
        KafkaStreams reader =
                start("reader", builder -> builder.table("states", Consumed.with(TEXT, TEXT), Materialized.as("rows")));
        assertThat(reader.awaitCaughtUp(TIMEOUT)).isTrue();
        assertThat(keys.stream().map(reader.store("rows")::get)).containsOnly("placed");
    }

    private void createTopics() {
        try (LogClient log = place.logClient(splashdam, bootstrap, Map.of())) {
            List.of("orders", "between", "by-product")
                    .forEach(topic -> log.createTopicIfAbsent(topic, Shop.PARTITIONS, Map.of("retention.ms", "-1")));
        }
        append(ORDERS);
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", bootstrap, "fetch.max.wait.ms", 10);
    }

    private void append(List<Order> orders) {
        try (var producer = new KafkaProducer<>(client(), TEXT.serializer(), Shop.ORDER.serializer())) {
            for (Order order : orders) {
                var _ = producer.send(new ProducerRecord<>("orders", null, order.timeMs(), order.id(), order));
            }
        }
    }

    private void silence(String id) throws Exception {
        renew(id, 1_000);
    }

    private void renew(String key, long timeMs) throws Exception {
        try (var producer = new KafkaProducer<>(client(), TEXT.serializer(), TEXT.serializer())) {
            producer.send(new ProducerRecord<>(ANNOUNCEMENTS, 1, key, String.valueOf(timeMs)))
                    .get();
        }
    }

    private void deny(ResourceType type, String name) throws Exception {
        assumeTrue(place == Place.TCP);
        try (Admin admin = Admin.create(client())) {
            var entry = new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY);
            admin.createAcls(List.of(new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL), entry)))
                    .all()
                    .get();
        }
    }

    private List<String> written() {
        return headers("by-product");
    }

    /** Returns for each record the keys and sizes of its headers. */
    private List<String> headers(String topic) {
        List<String> found = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client(), TEXT.deserializer(), TEXT.deserializer())) {
            for (int number = 0; number < Shop.PARTITIONS; number++) {
                var partition = new TopicPartition(topic, number);
                consumer.assign(List.of(partition));
                consumer.seek(partition, 0);
                while (consumer.position(partition) < splashdam.client().endOffset(topic, number)) {
                    consumer.poll(Duration.ofMillis(10))
                            .forEach(each -> found.add(Stream.of(each.headers().toArray())
                                    .map(header -> header.key() + ":" + header.value().length)
                                    .reduce("", String::concat)));
                }
            }
        }
        return found;
    }

    private static void byProduct(KStream<?, Order> orders) {
        orders.selectKey((key, order) -> order.product()).to("by-product", TO_ORDERS);
    }

    private KafkaStreams startWriter() {
        return start("writer", builder -> byProduct(builder.stream("orders", AS_ORDERS)));
    }

    private KafkaStreams startRetries() {
        Set<String> failed = ConcurrentHashMap.newKeySet();
        return start(
                "writer",
                builder -> byProduct(builder.stream("orders", AS_ORDERS)
                        .retry(Retry.after(Duration.ofMillis(400)), Held.with(TEXT, Shop.ORDER))
                        .mapValues(order -> {
                            if (order.id().endsWith("07") && failed.add(order.id())) {
                                throw new IllegalStateException("later");
                            }
                            return order;
                        })));
    }

    private KafkaStreams startReader(Consumed<String, Order> consumed) {
        return start(
                "reader",
                builder -> builder.stream("by-product", consumed)
                        .groupByKey()
                        .windowedBy(WINDOWS)
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream()
                        .foreach(counts::put));
    }

    private KafkaStreams start(String id, Consumer<StreamsBuilder> topology) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        StreamsConfig config = StreamsConfig.of(id).with("state.dir", temp);
        KafkaStreams app = new KafkaStreams(builder.build(), config, place.logClient(splashdam, bootstrap, Map.of()));
        started.add(app);
        app.start();
        return app;
    }

    private static void finish(KafkaStreams app) throws InterruptedException {
        assertThat(app.awaitCaughtUp(TIMEOUT) && app.endInput(TIMEOUT)).isTrue();
        app.close();
    }

    private long total() {
        return counts.values().stream().mapToLong(count -> count).sum();
    }

    private void expectAllOrders(KafkaStreams reader) throws InterruptedException {
        finish(reader);
        assertThat(total()).as("dropped: %s", reader.droppedRecords()).isEqualTo(ORDERS.size());
    }
}

package io.splashdam.streams.everywhere;

import static io.splashdam.streams.everywhere.Shop.ORDER;
import static io.splashdam.streams.everywhere.Shop.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.everywhere.Shop.Order;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Applications that do not know each other's topologies give the results of a plain loop. */
@ParameterizedClass
@EnumSource(names = {"EMBEDDED", "TCP"})
class SeparateApplicationsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Consumed<String, Order> AS_ORDERS = Consumed.with(TEXT, ORDER);
    private static final Produced<String, Order> TO_ORDERS = Produced.with(TEXT, ORDER);
    private static final Shop shop = new Shop(
            Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "allow.everyone.if.no.acl.found", "true"));

    private final Place place;
    private final Path temp;

    // Each name is that of an application and of its output topic.
    private final String writer;
    private final String middle;
    private final String reader;

    private final Map<String, KafkaStreams> latest = new HashMap<>();
    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger startedTasks = new AtomicInteger();
    private String input = "orders";

    SeparateApplicationsIT(Place place, @TempDir Path temp) {
        this.place = place;
        this.temp = temp;
        this.writer = topic("writer", Shop.PARTITIONS);
        this.middle = topic("middle", 3);
        this.reader = topic("reader", 1);
    }

    private String topic(String name, int partitions) {
        String topic = name + temp.getFileName();
        shop.splashdam.client().createTopic(topic, partitions, Map.of("retention.ms", "-1"));
        return topic;
    }

    @AfterEach
    void closeApplications() {
        latest.values().forEach(KafkaStreams::close);
    }

    @AfterAll
    static void closeBroker() {
        shop.close();
    }

    @Test
    void windowCountsAllOrders() throws Exception {
        startWriter();
        startReader(writer, AS_ORDERS);

        expectAllCounts();
    }

    @Test
    @Tag("soak")
    void windowWithAnExtractorCountsAllOrders() throws Exception {
        startWriter();
        startReader(writer, AS_ORDERS.withTimestampExtractor((record, before) -> ((Order) record.value()).timeMs()));

        expectAllCounts();
    }

    @Test
    @Tag("soak")
    void windowWaitsForTheRetriesOfTheWriter() throws Exception {
        KafkaStreams retrying = start(
                writer,
                Map.of("ordered.topics", writer),
                builder -> builder.stream("orders", AS_ORDERS)
                        .retry(Retry.after(Duration.ofMillis(200)), Held.with(TEXT, ORDER))
                        .map((key, order) -> {
                            if (order.id().endsWith("07") && failed.add(order.id())) {
                                throw new IllegalStateException("later");
                            }
                            return KeyValue.pair(order.product(), order);
                        })
                        .to(writer, TO_ORDERS));
        startReader(writer, AS_ORDERS);

        assertThat(retrying.endInput(TIMEOUT)).isTrue();
        expectAllCounts();
    }

    @Test
    void readerWaitsForAWriterThatHasStoppedInItsBacklog() throws Exception {
        stopWriterInItsBacklog();
        startReader(writer, AS_ORDERS);
        await().atMost(TIMEOUT).until(() -> shop.splashdam.client().endOffset(reader, 0) > 0);

        startWriter();

        expectAllCounts();
    }

    @Test
    @Tag("soak")
    void readerWaitsForTheFirstOfThreeApplications() throws Exception {
        stopWriterInItsBacklog();
        start(
                middle,
                Map.of("ordered.topics", middle, "upstream.applications", writer),
                builder -> builder.stream(writer, AS_ORDERS)
                        .selectKey((key, order) -> order.customer())
                        .repartition(Repartitioned.with(TEXT, ORDER).withNumberOfPartitions(5))
                        .selectKey((key, order) -> order.product())
                        .to(middle, TO_ORDERS));
        startReader(middle, AS_ORDERS);
        await().atMost(TIMEOUT).until(() -> shop.splashdam.client().endOffset(reader, 0) > 0);

        startWriter();

        expectAllCounts();
    }

    @Test
    @Tag("soak")
    void readerPlansAgainWhenTheWriterGetsMoreTasks() throws Exception {
        String empty = topic("empty", 1);
        start(
                        writer,
                        Map.of("ordered.topics", writer),
                        builder -> builder.stream(empty, AS_ORDERS).to(writer, TO_ORDERS))
                .close();
        startCopy(Map.of("upstream.applications", writer));
        await().atMost(TIMEOUT).until(() -> startedTasks.get() == Shop.PARTITIONS);

        startWriter();

        await().atMost(TIMEOUT).until(() -> startedTasks.get() == 2 * Shop.PARTITIONS);
        expectCopies("x");
    }

    @Test
    @Tag("soak")
    void removingAWriterLosesAndDoublesNothing() throws Exception {
        stopWriterInItsBacklog();
        startCopy(Map.of("upstream.applications", writer));
        await().atMost(TIMEOUT).until(() -> copies().size() > ORDERS.size() / 3);
        latest.get(reader).close();
        assertThat(copies()).hasSizeLessThanOrEqualTo(ORDERS.size() / 2);

        assertThat(startCopy(Map.of("application.discovery", "false")).awaitCaughtUp(TIMEOUT))
                .isTrue();

        assertThat(copies().values()).hasSize(ORDERS.size() * 7 / 8).containsOnly("x");
    }

    /** The headers of a newer writer could have a layout in which the reader finds no order. */
    @Test
    void writerWithANewerFormatIsRefused() throws Exception {
        startWriter().close();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", shop.bootstrap), TEXT.serializer(), TEXT.serializer())) {
            producer.send(new ProducerRecord<>(writer + "-store-definitions", "@format", "8"))
                    .get();
        }

        assertThatThrownBy(() -> startCopy(Map.of("upstream.applications", writer)))
                .hasMessageContainingAll(writer + "-store-definitions", "format version 8");
    }

    @Test
    @Tag("soak")
    void resetAndRerunOfTheWriterDoNotBlockTheReader() throws Exception {
        KafkaStreams first = startWriter();
        startCopy(Map.of("upstream.applications", writer));
        expectCopies("x");
        first.close();

        shop.splashdam.client().deleteTopic(writer + "-store-definitions");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", shop.bootstrap))) {
            for (int number = 0; number < Shop.PARTITIONS; number++) {
                var offsets = Map.of(new TopicPartition("orders", number), new OffsetAndMetadata(0));
                await().ignoreExceptions()
                        .untilAsserted(() -> admin.alterConsumerGroupOffsets(writer, offsets)
                                .all()
                                .get());
            }
        }
        startWriter();

        expectCopies("xx");
    }

    @Test
    @Tag("soak")
    void readerWithoutTheSettingFindsThePositions() throws Exception {
        stopWriterInItsBacklog();
        startCopy(Map.of());
        await().atMost(TIMEOUT).until(() -> copies().size() > ORDERS.size() / 3);
        assertThat(copies()).hasSizeLessThanOrEqualTo(ORDERS.size() / 2);
        startWriter();
        expectCopies("x");
    }

    @Test
    void wrongSettingsAreRefused() {
        Consumer<StreamsBuilder> forwarding =
                builder -> builder.stream(middle, AS_ORDERS).to(writer, TO_ORDERS);
        Map<String, String> reading = Map.of("upstream.applications", writer);
        assertThatThrownBy(() -> startCopy(reading))
                .hasMessageContainingAll("upstream.applications names " + writer, "start it");
        assertThatThrownBy(() -> start(writer, Map.of("ordered.topics", "typo"), forwarding))
                .hasMessageContaining("ordered.topics names typo");
        assertThatThrownBy(() ->
                        start(writer, Map.of("ordered.topics", writer, "processing.order", "arrival"), forwarding))
                .hasMessageContaining("requires processing.order=time");

        start(writer, Map.of("ordered.topics", writer), forwarding).close();
        assertThatThrownBy(() -> start(
                        reader,
                        reading,
                        builder -> builder.stream("orders", AS_ORDERS).to(reader, TO_ORDERS)))
                .hasMessageContaining("ordered.topics has no topic that application " + reader + " reads");

        start(writer, Map.of("processing.order", "arrival"), forwarding).close();
        assertThatThrownBy(() -> startCopy(reading))
                .hasMessageContaining("has not run with ordered.topics and processing.order=time");
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, -store-definitions", "GROUP, ''", "TOPIC, -input"})
    void missingPermissionIsNamed(ResourceType type, String suffix) throws Exception {
        assumeTrue(place == Place.TCP);
        input = writer + "-input";
        shop.splashdam.client().createTopic(input, 1, Map.of());
        startWriter().close();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", shop.bootstrap))) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(type, writer + suffix, PatternType.LITERAL),
                            new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
                    .all()
                    .get();
        }

        assertThatThrownBy(() -> startReader(writer, AS_ORDERS))
                .hasMessageContainingAll("upstream.applications names " + writer, "Allow Read on topic");
    }

    /** Lets the writer process all of three input partitions, and half of the fourth. */
    private void stopWriterInItsBacklog() throws Exception {
        input = topic("input", Shop.PARTITIONS);
        append(index -> !isLeft(index));
        try (KafkaStreams app = startWriter()) {
            assertThat(app.awaitCaughtUp(TIMEOUT)).isTrue();
        }
        append(SeparateApplicationsIT::isLeft);
    }

    private static boolean isLeft(int index) {
        return index % Shop.PARTITIONS == 0 && index >= ORDERS.size() / 2;
    }

    private void append(IntPredicate isAppended) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", shop.bootstrap), TEXT.serializer(), ORDER.serializer())) {
            IntStream.range(0, ORDERS.size()).filter(isAppended).forEach(index -> {
                Order order = ORDERS.get(index);
                var _ = producer.send(
                        new ProducerRecord<>(input, index % Shop.PARTITIONS, order.timeMs(), order.id(), order));
            });
        }
    }

    private KafkaStreams startWriter() {
        return start(
                writer,
                Map.of("ordered.topics", writer),
                builder -> builder.stream(input, AS_ORDERS)
                        .selectKey((key, order) -> order.product())
                        .to(writer, TO_ORDERS));
    }

    private KafkaStreams startReader(String upstream, Consumed<String, Order> consumed) {
        return start(
                reader,
                Map.of("upstream.applications", upstream),
                builder -> builder.stream(upstream, consumed)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                        .count()
                        .toStream((window, count) ->
                                byMinute(window.key(), window.window().start()))
                        .mapValues(count -> count.toString())
                        .to(reader, Produced.with(TEXT, TEXT)));
    }

    private static String byMinute(String product, long timeMs) {
        return product + "@" + timeMs / 60_000;
    }

    /** Starts a reader that writes an x for each order. It keeps the order, because it has a processor. */
    private KafkaStreams startCopy(Map<String, String> settings) {
        return start(
                reader,
                settings,
                builder -> builder.stream(writer, AS_ORDERS).process(Marks::new).to(reader, Produced.with(TEXT, TEXT)));
    }

    private final class Marks extends ContextualProcessor<String, Order, String, String> {
        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            startedTasks.incrementAndGet();
        }

        @Override
        public void process(Record<String, Order> record) {
            context().forward(record.withKey(record.value().id()).withValue("x"));
        }
    }

    private KafkaStreams start(String id, Map<String, String> settings, Consumer<StreamsBuilder> topology) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        StreamsConfig config = StreamsConfig.of(id).with("state.dir", temp).with("metadata.max.age.ms", 200);
        for (var setting : settings.entrySet()) {
            config = config.with(setting.getKey(), setting.getValue());
        }
        KafkaStreams app =
                new KafkaStreams(builder.build(), config, place.logClient(shop.splashdam, shop.bootstrap, Map.of()));
        Optional.ofNullable(latest.put(id, app)).ifPresent(KafkaStreams::close);
        app.start();
        return app;
    }

    private Map<String, String> copies() {
        return shop.read(reader, String::concat);
    }

    private void expectCopies(String marks) {
        expect(ORDERS.stream().collect(Collectors.toMap(Order::id, order -> marks)), String::concat);
    }

    private void expectAllCounts() {
        expect(
                ORDERS.stream()
                        .collect(Collectors.groupingBy(
                                order -> byMinute(order.product(), order.timeMs()), Collectors.counting())),
                (earlier, later) -> later);
    }

    private void expect(Map<String, ?> expected, BinaryOperator<String> combine) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Map<String, String> actual = shop.read(reader, combine);
            assertThat(expected.keySet().stream()
                            .filter(key -> !expected.get(key).toString().equals(actual.get(key)))
                            .count())
                    .as("wrong keys; dropped: %s", latest.get(reader).droppedRecords())
                    .isZero();
        });
    }
}

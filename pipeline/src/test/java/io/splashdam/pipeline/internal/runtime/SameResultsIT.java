package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One application gives a backlog new keys, and the windows of a second one count as a plain loop does. */
class SameResultsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PARTITIONS = 4;
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Order> ORDER = JsonSerde.of(Order.class);

    /** The orders of six hours. */
    private static final List<Order> ORDERS = IntStream.range(0, 24_000)
            .mapToObj(i -> new Order("o" + i, "p" + i % 50, 1_700_000_000_000L + 900L * i))
            .toList();

    private static final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "200"));
    private static final String bootstrap = splashdam.listen(0);

    private final List<PipelineInstance> pipelines = new ArrayList<>();
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    @TempDir
    Path temp;

    record Order(String id, String product, long timeMs) {}

    /** Says where the second application gets its time from. */
    enum Time {
        TIMESTAMPS,
        WATERMARKS,
        /** All input has the timestamp of its import, and the second application reads the time from the orders. */
        EXTRACTOR
    }

    @BeforeAll
    static void writeOrders() {
        splashdam.client().createTopic("orders", PARTITIONS, Map.of("retention.ms", "-1"));
        splashdam.client().createTopic("imported", PARTITIONS, Map.of());
        long importMs = System.currentTimeMillis();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap), TEXT.serializer(), ORDER.serializer())) {
            for (Order order : ORDERS) {
                var _ = producer.send(new ProducerRecord<>("orders", null, order.timeMs(), order.id(), order));
                var _ = producer.send(new ProducerRecord<>("imported", null, importMs, order.id(), order));
            }
        }
    }

    @AfterEach
    void closePipelines() {
        pipelines.forEach(each -> each.apps().forEach(app -> app.streams().close(Duration.ZERO)));
        pipelines.forEach(PipelineInstance::close);
    }

    @AfterAll
    static void closeBroker() {
        splashdam.close();
    }

    @ParameterizedTest
    @EnumSource
    void allOrdersAreCountedEmbedded(Time time) throws Exception {
        expectAllOrders(1, time);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void allOrdersAreCountedOnTwoInstances(Time time) throws Exception {
        expectAllOrders(2, time);
    }

    private void expectAllOrders(int instances, Time time) throws InterruptedException {
        Map<String, Long> expected = new HashMap<>();
        ORDERS.forEach(order -> expected.merge(order.product() + "@" + order.timeMs() / 60_000, 1L, Long::sum));
        for (int i = 0; i < instances; i++) {
            LogClient log = instances == 1
                    ? Embedded.on(splashdam).unwrap(LogClient.class)
                    : KafkaCluster.at(bootstrap, Map.of());
            var definition = new PipelineDefinition(
                    PipelineSettings.of(Map.of(), false),
                    parts(time.name() + instances, time, temp.resolve("state-" + i)));
            pipelines.add(new PipelineInstance(definition, log, new RunSignals()));
        }

        runBounded();

        assertThat(counts.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(ORDERS.size());
        assertThat(counts).isEqualTo(expected);
    }

    private PartGraph parts(String id, Time time, Path state) {
        String between = id + "-by-product";
        splashdam.client().createTopicIfAbsent(between, PARTITIONS, Map.of("retention.ms", "-1"));
        Consumed<String, Order> plain = Consumed.with(TEXT, ORDER);
        Consumed<String, Order> consumed =
                time == Time.WATERMARKS ? plain.withWatermarks(Watermarks.ascending()) : plain;

        StreamsBuilder first = new StreamsBuilder();
        first.stream(time == Time.EXTRACTOR ? "imported" : "orders", consumed)
                .selectKey((key, order) -> order.product())
                .to(between, Produced.with(TEXT, ORDER));

        StreamsBuilder second = new StreamsBuilder();
        second.stream(
                        between,
                        time == Time.EXTRACTOR
                                ? plain.withTimestampExtractor((record, previous) -> ((Order) record.value()).timeMs())
                                : consumed)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count()
                .toStream(
                        (window, count) -> window.key() + "@" + window.window().start() / 60_000)
                .foreach(counts::put);

        return new PartGraph(
                id,
                List.of(application(id + "-first", first, state), application(id + "-second", second, state)),
                List.of());
    }

    private static PipelineApplication application(String id, StreamsBuilder builder, Path state) {
        return new PipelineApplication(id, StreamsConfig.of(id).with("state.dir", state), builder.build());
    }

    /** Holds the instances until each of them has tasks of both applications. */
    private void runBounded() throws InterruptedException {
        pipelines.forEach(each -> each.startHeld(true));
        await().pollInterval(Duration.ofMillis(10))
                .atMost(TIMEOUT)
                .until(() -> pipelines.stream()
                        .allMatch(each -> each.isOpen() && each.apps().stream().allMatch(SameResultsIT::hasTasks)));
        pipelines.forEach(PipelineInstance::release);
        for (PipelineInstance pipeline : pipelines) {
            assertThat(new Drain(pipeline).awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    private static boolean hasTasks(ManagedApplication app) {
        return app.streams().metadataForLocalThreads().stream()
                .anyMatch(thread -> !thread.activeTasks().isEmpty());
    }
}

package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.Renewals;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Readers continue after the orderly stop of a found writer, and its restart makes nothing late
 * (docs/internals/design/time.md).
 */
@ParameterizedClass
@EnumSource(names = {"EMBEDDED", "TCP"})
class StoppedWritersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Consumed<String, String> AS_TEXT = Consumed.with(TEXT, TEXT);
    private static final long START_MS = 1_700_000_000_000L;
    private static final int PARTITIONS = 2;

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final String bootstrap = splashdam.listen(0);
    private final Place place;
    private final Path temp;
    private final List<KafkaStreams> started = new ArrayList<>();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final Map<Long, Long> finalCounts = new ConcurrentHashMap<>();

    StoppedWritersIT(Place place, @TempDir Path temp) {
        this.place = place;
        this.temp = temp;
        List.of("orders", "checked", "other")
                .forEach(topic -> splashdam.client().createTopic(topic, PARTITIONS, Map.of("retention.ms", "-1")));
    }

    @AfterEach
    void close() {
        started.forEach(KafkaStreams::close);
        splashdam.close();
    }

    @Test
    void readerContinuesWhenItsWriterGetsANewName() throws Exception {
        KafkaStreams reader = startReader();
        runWriterOn(0, 20);

        append("orders", 20, 40);
        // The new application finds no offsets, and is given only the new orders.
        start("renamed", builder -> check(builder, 20));

        await().atMost(TIMEOUT).until(() -> seen.size() == 40);
        assertThat(reader.endInput(TIMEOUT)).isTrue();
        assertThat(total()).isEqualTo(40);
    }

    @Test
    void backlogOfARestartedWriterIsNotLate() {
        startReader();
        overtakeTheWriter();

        startWriter();

        expectWindowsToCloseWithAllOrders();
    }

    @Test
    void backlogIsNotLateIfTheReaderRestartsToo() throws Exception {
        KafkaStreams reader = startReader();
        overtakeTheWriter();
        reader.close();

        assertThat(startWriter().awaitCaughtUp(TIMEOUT)).isTrue();
        startReader();

        expectWindowsToCloseWithAllOrders();
    }

    @Test
    @Tag("soak")
    void holdEndsWhenTheWriterHasBeenSilentForFiveMinutes() {
        startReader();
        overtakeTheWriter();

        try (var renewals = TopicWriter.of(splashdam, Renewals.PARTITION.topic(), TEXT, TEXT)) {
            renewals.write(new ProducerRecord<>(Renewals.PARTITION.topic(), 1, "writer", "1000"))
                    .join();
        }

        await().atMost(TIMEOUT).until(() -> total() == 20 + 200);
    }

    @Test
    @Tag("soak")
    void joinWaitsForTheStoppedWriterOfItsTable() throws Exception {
        runWriterOn(0, 20);
        append("orders", 20, 40);
        append("other", 40, 41);
        List<String> joined = new CopyOnWriteArrayList<>();
        KafkaStreams reader = start(
                "reader",
                builder -> builder.stream("other", AS_TEXT)
                        .join(builder.table("checked", AS_TEXT), (event, row) -> row)
                        .foreach((key, row) -> joined.add(row)));
        assertThat(reader.awaitCaughtUp(Duration.ofSeconds(3))).isFalse();

        startWriter();

        await().atMost(TIMEOUT).until(() -> !joined.isEmpty());
        assertThat(joined).containsExactly("orders 36");
    }

    @Test
    void onlyTheStopOfTheLastInstanceCounts() {
        assumeTrue(place == Place.TCP);
        KafkaStreams first = startWriter();
        KafkaStreams second = start("writer", temp.resolve("second"), builder -> check(builder, 0));

        first.close();
        assertThat(hasStopped(0)).isFalse();
        second.close();
        assertThat(hasStopped(0)).isTrue();
        startWriter();
        assertThat(hasStopped(0)).isFalse();
    }

    @Test
    void failureIsNoOrderlyStop() throws Exception {
        append("orders", 0, 1);
        KafkaStreams failing = start(
                "writer",
                builder -> builder.stream("orders", AS_TEXT)
                        .mapValues(order -> String.valueOf(Integer.parseInt(order)))
                        .to("checked", Produced.with(TEXT, TEXT)));
        assertThat(failing.await(KafkaStreams.State.ERROR, TIMEOUT)).isTrue();
        failing.close();
        assertThat(hasStopped(0)).isFalse();

        // The failed instance counts as running, until it has been silent for five minutes or has been restarted.
        start("writer", temp.resolve("second"), builder -> check(builder, 0)).close();
        assertThat(hasStopped(0)).isFalse();
        assertThat(hasStopped(Chain.MAX_WAIT_MS + 1)).isTrue();
    }

    /** Leaves the writer with a backlog of 200 orders, while the reader gets 200 records of the same seconds and one later. */
    private void overtakeTheWriter() {
        runWriterOn(0, 20);
        append("orders", 20, 220);
        append("other", 20, 220);
        append("other", 1_000, 1_001);
        await().atMost(TIMEOUT).until(() -> seen.size() == 20 + 200 + 1);
    }

    private void expectWindowsToCloseWithAllOrders() {
        await().atMost(TIMEOUT).until(() -> seen.size() == 220 + 200 + 1);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(total()).isEqualTo(220 + 200));
    }

    private void runWriterOn(int fromSecond, int toSecond) {
        append("orders", fromSecond, toSecond);
        try (KafkaStreams writer = startWriter()) {
            await().atMost(TIMEOUT).until(() -> writer.awaitCaughtUp(TIMEOUT));
        }
    }

    /** Writes one record for each second. */
    private void append(String topic, int fromSecond, int toSecond) {
        try (var writer = TopicWriter.of(splashdam, topic, TEXT, TEXT)) {
            for (int second = fromSecond; second < toSecond; second++) {
                long timeMs = START_MS + 1_000L * second;
                var _ = writer.write(
                        new ProducerRecord<>(topic, null, timeMs, "key " + second % 4, topic + " " + second));
            }
        }
    }

    private KafkaStreams startWriter() {
        return start("writer", builder -> check(builder, 0));
    }

    private static void check(StreamsBuilder builder, int fromSecond) {
        builder.stream("orders", AS_TEXT)
                .mapValues(String::strip)
                .filter((key, order) -> Integer.parseInt(order.split(" ")[1]) >= fromSecond)
                .to("checked", Produced.with(TEXT, TEXT));
    }

    private KafkaStreams startReader() {
        return start(
                "reader",
                builder -> builder.stream(List.of("checked", "other"), AS_TEXT)
                        .peek((key, value) -> seen.add(value))
                        .groupBy((key, value) -> "all", Grouped.with(TEXT, TEXT))
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(5)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream()
                        .foreach((window, count) ->
                                finalCounts.put(window.window().start(), count)));
    }

    private KafkaStreams start(String id, Consumer<StreamsBuilder> topology) {
        return start(id, temp, topology);
    }

    private KafkaStreams start(String id, Path stateDirectory, Consumer<StreamsBuilder> topology) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        StreamsConfig config = StreamsConfig.of(id).with("state.dir", stateDirectory);
        KafkaStreams app = new KafkaStreams(builder.build(), config, place.logClient(splashdam, bootstrap, Map.of()));
        started.add(app);
        app.start();
        return app;
    }

    private boolean hasStopped(long laterMs) {
        Renewals renewals = new Renewals(Embedded.on(splashdam).unwrap(LogClient.class), Chain.MAX_WAIT_MS);
        renewals.follow(Set.of("writer"));
        return renewals.hasStopped("writer", System.currentTimeMillis() + laterMs);
    }

    private long total() {
        return finalCounts.values().stream().mapToLong(count -> count).sum();
    }
}

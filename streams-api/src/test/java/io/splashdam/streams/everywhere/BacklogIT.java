package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.ForeachAction;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.state.KeyValueStore;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications start behind a backlog, with functions that have side effects or are slow. */
class BacklogIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path temp;

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final String bootstrap = splashdam.listen(0);
    private final StreamsBuilder builder = new StreamsBuilder();
    private final Map<String, String> settings = new HashMap<>(Map.of("application.id", "backlog"));
    private final Queue<String> seen = new ConcurrentLinkedQueue<>();

    /** An empty value stands for null. */
    private record Input(String key, String value, long timestampMs) {}

    @AfterEach
    void closeBroker() {
        splashdam.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "TCP"})
    void recordPassesAllFunctionsBeforeTheNextOneStarts(Place place) throws Exception {
        write("in", 1, 5, i -> new Input("k", "v" + i, 1));
        Set<String> known = new HashSet<>();
        ThreadLocal<String> current = new ThreadLocal<>();
        KStream<String, String> in = builder.stream("in");
        in.filter((key, value) -> !known.contains(key))
                .peek((key, value) -> known.add(key))
                .foreach((key, value) -> seen.add("first " + value));
        in.peek((key, value) -> current.set(value))
                .mapValues(value -> current.get())
                .foreach((key, value) -> seen.add(value));

        run(place);

        assertThat(seen).containsExactly("first v0", "v0", "v1", "v2", "v3", "v4");
    }

    @Test
    void intermediateValuesAreNotKept() throws Exception {
        write("in", 1, 50, i -> new Input("k", "v", 1));
        List<WeakReference<byte[]>> values = new ArrayList<>();
        builder.<String, String>stream("in")
                .mapValues(value -> new byte[500_000])
                .peek((key, value) -> values.add(new WeakReference<>(value)))
                .mapValues(value -> value.length)
                .foreach((key, length) -> {
                    if (values.size() == 50 && seen.isEmpty()) {
                        System.gc();
                        seen.add(values.stream()
                                        .filter(value -> value.get() != null)
                                        .count() + " at most");
                    }
                });

        run(Place.EMBEDDED);

        assertThat(seen).singleElement().isIn("0 at most", "1 at most");
    }

    @Test
    void changesOfAnObjectReachTheSink() throws Exception {
        write("in", 1, 2, i -> new Input("k", "abc", 1));
        splashdam.client().createTopicIfAbsent("out", 1, Map.of());
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.ByteArray()))
                .peek((key, value) -> value[0] = 'X')
                .to("out", Produced.with(Serdes.String(), Serdes.ByteArray()));
        builder.<String, String>stream("out").foreach((key, value) -> seen.add(value));

        run(Place.EMBEDDED);

        assertThat(seen).containsExactly("Xbc", "Xbc");
    }

    @Test
    void siblingsOfAProcessorSeeItsHeaders() throws Exception {
        write("in", 1, 1, i -> new Input("k", "v", 1));
        KStream<String, String> in = builder.stream("in");
        in.process(withHeaders(headers -> headers.add("trace", new byte[0])));
        in.process(withHeaders(headers -> headers.forEach(header -> seen.add(header.key()))));

        run(Place.EMBEDDED);

        assertThat(seen).containsExactly("trace");
    }

    private static ProcessorSupplier<String, String, Void, Void> withHeaders(Consumer<Headers> action) {
        return () -> record -> action.accept(record.headers());
    }

    @Test
    void cacheForwardsInTheOrderOfTheLastWritesAndWithTheirPositions() throws Exception {
        // The first key is written last, and has the highest offset.
        write("in", 1, 1_000, i -> new Input(i == 999 ? "k0" : "k" + i % 10, "v", 1));
        settings.put("commit.interval.ms", "500");
        builder.<String, String>stream("in")
                .groupByKey()
                .count()
                .toStream()
                .process(() -> new ContextualProcessor<String, Long, Void, Void>() {
                    @Override
                    public void process(io.splashdam.streams.processor.api.Record<String, Long> record) {
                        seen.add(record.key() + "@"
                                + context().recordMetadata().orElseThrow().offset());
                    }
                });

        run(Place.EMBEDDED);

        assertThat(List.copyOf(seen)).endsWith("k7@997", "k8@998", "k0@999");
    }

    /** Each record is joined with the row that the table had at its time: neither with none nor with a later one. */
    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "TCP_WITH_LOCAL_EXCHANGE"})
    void timeOrdersATableAndAStreamWithNewKeys(Place place) throws Exception {
        int keys = 30_000;
        write("table", 3, 2 * keys, i -> new Input("k" + i % keys, i < keys ? "row" : "later", i < keys ? 1000 : 3000));
        write("stream", 3, keys, i -> new Input("other" + i, "k" + i, 2000));
        settings.put("num.stream.threads", "2");
        builder.<String, String>stream("stream")
                .selectKey((key, value) -> value)
                .join(builder.<String, String>table("table"), (value, row) -> row)
                .foreach((key, row) -> seen.add(row));

        run(place);

        assertThat(seen).hasSize(keys).containsOnly("row");
    }

    @Test
    void timeOrdersTwoStreamsWithNewKeys() throws Exception {
        int count = 10_000;
        write("left", 3, count, i -> new Input("l" + i, "k" + i, 100L * i));
        write("right", 2, count, i -> new Input("r" + i, "k" + i, 100L * i + 1));
        builder.<String, String>stream("left")
                .selectKey((key, value) -> value)
                .outerJoin(
                        builder.<String, String>stream("right").selectKey((key, value) -> value),
                        (left, right) -> left != null && right != null ? "both" : "one",
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)))
                .foreach((key, sides) -> seen.add(sides));

        run(Place.EMBEDDED);

        assertThat(seen).hasSize(count).containsOnly("both");
    }

    /** The cache of Kafka Streams forwards nothing for such a row, so that the result of the join is never deleted. */
    @Test
    void rowThatIsAddedJoinedAndDeletedWithinOneCommitLeavesNoResult() throws Exception {
        write("cached", 1, 2, i -> i == 0 ? new Input("k", "row", 1) : new Input("k", "", 3));
        write("uncached", 1, 1, i -> new Input("k", "v", 2));
        settings.put("commit.interval.ms", "500");
        builder.table(
                        "uncached",
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("left")
                                .withCachingDisabled())
                .join(builder.<String, String>table("cached"), (left, right) -> right)
                .toStream()
                .foreach((key, joined) -> seen.add(String.valueOf(joined)));

        run(Place.EMBEDDED);

        assertThat(List.copyOf(seen)).endsWith("null");
    }

    /** The partitions are in order, so no record is late, although the windows have no grace period. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void timeOrdersThePartitionsBeforeAWindow(int threads) throws Exception {
        int count = 30_000;
        write("in", 3, count, i -> new Input("k" + i, "g" + i % 5, 10L * i));
        settings.put("num.stream.threads", Integer.toString(threads));
        Map<String, Long> counts = new ConcurrentHashMap<>();
        builder.<String, String>stream("in")
                .groupBy((key, value) -> value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .count()
                .toStream()
                .foreach((window, value) -> counts.put(window.toString(), value));

        run(Place.EMBEDDED);

        assertThat(counts.values()).hasSize(count / 20).containsOnly(20L);
    }

    /** The function never finishes the backlog, wherever it is. Commits and close must not wait for that. */
    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, source, 1",
        "EMBEDDED, exchange, 1",
        "EMBEDDED, cache, 1",
        "EMBEDDED, source, 2",
        "EMBEDDED, exchange, 2",
        "TCP, source, 1",
        "TCP, cache, 1"
    })
    void commitsGoOnBehindASlowFunction(Place place, String after, int threads) throws Exception {
        write("in", 1, 5_000, i -> new Input("k" + i, "v", 1));
        settings.put("num.stream.threads", Integer.toString(threads));
        settings.put("producer.transaction.timeout.ms", "1000");
        AtomicInteger calls = new AtomicInteger();
        Function<String, ForeachAction<String, String>> slowAt = position -> ((key, value) -> {
            if (position.equals(after)) {
                calls.incrementAndGet();
                takeMs(6);
            }
        });
        KStream<String, String> stream = builder.<String, String>stream("in").peek(slowAt.apply("source"));
        stream = (place == Place.EMBEDDED ? stream.repartition() : stream).peek(slowAt.apply("exchange"));
        stream.groupByKey().reduce((first, last) -> last).toStream().foreach(slowAt.apply("cache"));

        LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
        TopicPartition in = new TopicPartition("in", 0);
        try (KafkaStreams app = start(place)) {
            await().atMost(TIMEOUT)
                    .until(() -> log.latestCommittedOffsets("backlog").getOrDefault(in, 0L) > 20);
            assertThat(app.failure()).isNull();
        }

        assertThat(calls.get()).isLessThan(2_000);
        assertThat(log.committedOffsets("backlog")).containsEntry(in, (long) calls.get());
    }

    @Test
    void windowsThatCloseTogetherMayTakeLongerThanATransaction() throws Exception {
        int keys = 250;
        write("in", 1, keys + 1, i -> new Input("k" + i, "v", i < keys ? 1 : 5_000));
        splashdam.client().createTopicIfAbsent("out", 1, Map.of());
        settings.put("producer.transaction.timeout.ms", "500");
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((window, count) -> window.key())
                .mapValues(count -> {
                    takeMs(6);
                    return count.toString();
                })
                .to("out");
        builder.<String, String>stream("out").foreach((key, count) -> seen.add(key));

        run(Place.TCP);

        assertThat(seen).hasSize(keys).doesNotHaveDuplicates();
    }

    /** The only instance cannot start again, because it would fence an instance that has replaced it meanwhile. */
    @Test
    void onlyInstanceNamesTheTimeoutThatARecordHasExceeded() throws Exception {
        splashdam.client().createTopicIfAbsent("in", 1, Map.of());
        splashdam.client().createTopicIfAbsent("out", 1, Map.of());
        settings.put("producer.transaction.timeout.ms", "100");
        settings.put("commit.interval.ms", "50");
        settings.put("linger.ms", "0");
        KStream<String, String> in = builder.stream("in");
        in.to("out");
        in.foreach((key, value) ->
                await().atMost(TIMEOUT).until(() -> splashdam.client().endOffset("out", 0) > 0));

        try (KafkaStreams app = start(Place.TCP_WITH_LOCAL_EXCHANGE)) {
            // While the first commit is pending, the output would wait in memory and begin no transaction.
            LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
            await().atMost(TIMEOUT)
                    .until(() -> !log.latestCommittedOffsets("backlog").isEmpty() || app.failure() != null);
            app.awaitCaughtUp(TIMEOUT);
            write("in", 1, 1, i -> new Input("k", "v", 1));
            await().atMost(TIMEOUT).until(() -> app.failure() != null);
            assertThat(app.failure())
                    .hasMessageContaining("longer than transaction.timeout.ms (100 ms)")
                    .hasMessageContaining("Increase producer.transaction.timeout.ms, or use exchange=packed");
        }
    }

    /** Kafka Streams has deleted the two sessions when the aggregator throws, and loses them. */
    @Test
    void sessionsSurviveASkippedRecordThatWouldHaveMergedThem() throws Exception {
        List<Input> inputs = List.of(
                new Input("k", "a", 10), new Input("k", "b", 20), new Input("k", "bad", 15), new Input("k", "c", 15));
        write("in", 1, inputs.size(), inputs::get);
        settings.put("processing.exception.handler", "continue");
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(5), Duration.ofSeconds(1)))
                .aggregate(
                        () -> "",
                        (key, value, all) -> {
                            if (value.equals("bad")) {
                                throw new IllegalArgumentException(value);
                            }
                            return all + value;
                        },
                        (key, one, other) -> one + other)
                .toStream()
                .foreach((session, all) -> seen.add(String.valueOf(all)));

        run(Place.EMBEDDED);

        assertThat(List.copyOf(seen)).endsWith("abc");
    }

    @Test
    void warningAboutDroppedRecordsNamesTheOperators() throws Exception {
        settings.put("late.records.wait.ms", "0");
        write("in", 1, 3, i -> new Input("k", "v", i == 0 ? 5_000 : 1));
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .count(Named.as("per-second"));

        try (var log = new LogCapture();
                KafkaStreams app = start(Place.EMBEDDED)) {
            await().untilAsserted(() -> assertThat(log.text())
                    .containsPattern(
                            "count per-second \\(BacklogIT.java:\\d+\\) has dropped records that arrived too late"));
            assertThat(app.failure()).isNull();
        }
    }

    private static void takeMs(long durationMs) {
        for (long endNs = System.nanoTime() + durationMs * 1_000_000; System.nanoTime() < endNs; ) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    @Test
    void checkedExceptionOfAFunctionReachesTheHandlerOrStopsTheApplication() throws Exception {
        write("in", 1, 3, i -> new Input("k", "v" + i, 1));
        builder.<String, String>stream("in").foreach((key, value) -> {
            if (value.equals("v1")) {
                BacklogIT.<RuntimeException>throwUnchecked(new IOException("as in Kotlin"));
            }
            seen.add(value);
        });
        try (KafkaStreams app = start(Place.EMBEDDED)) {
            await().atMost(TIMEOUT).until(() -> app.failure() != null);
            assertThat(app.failure()).hasMessageContaining("offset 1").hasCauseInstanceOf(IOException.class);
        }
        seen.clear();
        settings.put("processing.exception.handler", "continue");

        run(Place.EMBEDDED);

        assertThat(seen).endsWith("v2").doesNotContain("v1");
    }

    @SuppressWarnings("unchecked")
    private static <E extends Exception> void throwUnchecked(Exception exception) throws E {
        throw (E) exception;
    }

    @Test
    void driverWaitsForAnEmptyTopicUntilTheIdleTimeHasPassed() {
        builder.<String, String>stream("stream")
                .leftJoin(builder.<String, String>table("table"), (value, row) -> value + " " + row)
                .foreach((key, joined) -> seen.add(joined));
        Properties properties = new Properties();
        properties.put("max.task.idle.ms", "100");
        properties.put("default.key.serde", Serdes.StringSerde.class);
        properties.put("default.value.serde", Serdes.StringSerde.class);
        try (var driver = new TopologyTestDriver(builder.build(), properties)) {
            var text = new StringSerializer();
            driver.createInputTopic("stream", text, text).pipeInput("k", "v", 20L);
            driver.createInputTopic("table", text, text).pipeInput("k", "row", 10L);
            driver.advanceWallClockTime(Duration.ofMillis(99));
            assertThat(seen).isEmpty();

            driver.advanceWallClockTime(Duration.ofMillis(1));
            assertThat(seen).containsExactly("v row");
        }
    }

    private void write(String topic, int partitions, int count, IntFunction<Input> inputs) {
        splashdam.client().createTopicIfAbsent(topic, partitions, Map.of());
        for (int from = 0; from < count; from += 500) {
            Map<Integer, BatchBuilder> batches = new HashMap<>();
            for (int i = from; i < Math.min(count, from + 500); i++) {
                Input input = inputs.apply(i);
                byte[] key = input.key().getBytes(StandardCharsets.UTF_8);
                batches.computeIfAbsent(PartitionHash.partition(key, 0, key.length, partitions), any -> {
                            BatchBuilder batch = new BatchBuilder(1 << 20);
                            batch.begin(ByteBuffer.allocate(1024));
                            return batch;
                        })
                        .append(
                                input.timestampMs(),
                                key,
                                input.value().isEmpty() ? null : input.value().getBytes(StandardCharsets.UTF_8));
            }
            batches.forEach(
                    (partition, batch) -> Broker.of(splashdam).client().append(topic, partition, batch.build()));
        }
    }

    private KafkaStreams start(Place place) {
        StreamsConfig config = new StreamsConfig(settings)
                .with("state.dir", temp)
                .with("exchange", place.exchange().name())
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String());
        KafkaStreams app = new KafkaStreams(builder.build(), config, place.logClient(splashdam, bootstrap, Map.of()));
        app.start();
        return app;
    }

    private void run(Place place) throws InterruptedException {
        try (KafkaStreams app = start(place)) {
            assertThat(app.awaitCaughtUp(TIMEOUT))
                    .as("caught up: %s", app.failure())
                    .isTrue();
        }
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.query.KeyQuery;
import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.QueryResult;
import io.splashdam.streams.query.StateQueryRequest;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each key reaches the task that stores it, wherever its producers have put it (docs/internals/order.md#where-keys-are). */
class PartitioningIT {
    private static final List<String> KEYS =
            IntStream.range(0, 24).mapToObj(i -> "key" + i).toList();
    private static final Serde<String> TEXT = Serdes.String();

    private final List<KafkaStreams> apps = new ArrayList<>();

    @TempDir
    Path temp;

    private Rig rig;

    enum Setup {
        EMBEDDED,
        TWO_THREADS,
        TWO_INSTANCES
    }

    @BeforeEach
    void open() {
        rig = new Rig(temp);
        rig.client.createTopic("a", 2, Map.of());
        rig.client.createTopic("b", 2, Map.of());
        rig.client.createTopic("wide", 4, Map.of());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_INSTANCES"})
    void patternOverUnequalTopicsIsCounted(Setup setup) throws Exception {
        likeJava("a", 1);
        likeJava("wide", 2);

        run(setup, builder -> count(builder.stream(Pattern.compile("a|wide"))));

        assertCounts(2);
    }

    @ParameterizedTest
    @EnumSource
    void streamFromJavaFindsTheRowsOfLibrdkafka(Setup setup) throws Exception {
        likeLibrdkafka("b", 1, "old");
        likeLibrdkafka("b", 2, "new");
        likeLibrdkafka("b", 3, null);
        IntStream.rangeClosed(1, 3).forEach(time -> likeJava("a", time));

        run(setup, PartitioningIT::join, "topology.optimization", "all");

        assertResults("1 old", "2 new", "3 null");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "TWO_THREADS, true", "TWO_INSTANCES, true"})
    void keyOfTwoPartitionersHasOneCount(Setup setup, boolean isRunning) throws Exception {
        likeJava("a", 1);
        if (isRunning) {
            run(setup, PartitioningIT::countA);
        }

        likeLibrdkafka("a", 2, "v");
        run(setup, PartitioningIT::countA);
        assertCounts(2);

        stop();
        likeJava("a", 3);
        run(setup, PartitioningIT::countA);
        assertCounts(3);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false, 4", "EMBEDDED, true, 3", "TWO_THREADS, true, 4", "TWO_INSTANCES, true, 4"})
    void countContinuesWhenItsInputGrows(Setup setup, boolean isRunning, int partitions) throws Exception {
        likeJava("a", 1);
        run(setup, PartitioningIT::countA);
        if (!isRunning) {
            stop();
        }

        rig.grow("a", partitions);
        likeJava("a", 2);
        run(setup, PartitioningIT::countA);

        assertCounts(2);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "TWO_INSTANCES, true"})
    void closedWindowsStayClosed(Setup setup, boolean isRunning) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("a")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count()
                .toStream()
                .map((window, count) ->
                        KeyValue.pair(window.key(), window.window().start() + ": " + count))
                .to("out");
        likeJava("a", 1);
        likeJava("a", 11);
        run(setup, topology);
        if (!isRunning) {
            stop();
        }

        likeLibrdkafka("a", 2, "late");
        likeLibrdkafka("a", 12, "in time");
        run(setup, topology);

        assertResults("0: 1", "10: 1", "10: 2");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_THREADS"})
    void watermarksOfExtractedTimesCloseWindows(Setup setup) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> builder.stream(
                        "a",
                        Consumed.with(TEXT, TEXT)
                                .withTimestampExtractor((record, previous) -> Long.parseLong((String) record.value()))
                                .withWatermarks(Watermarks.ascending()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .map((window, count) ->
                        KeyValue.pair(window.key(), window.window().start() + ": " + count))
                .to("out");
        likeJava("a", 1);
        likeJava("a", 15);
        run(setup, topology);

        List.of("2", "16", "25").forEach(time -> likeLibrdkafka("a", 1_000, time));
        run(setup, topology);

        assertResults("0: 1", "10: 2");
    }

    @Test
    void firstRunJoinsInputsThatHaveBothGrown() throws Exception {
        likeJava("b", 1);
        rig.grow("a", 4);
        rig.grow("b", 4);
        likeJava("a", 2);

        run(Setup.EMBEDDED, PartitioningIT::join);

        assertResults("2 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "repartitioned", "cogroup", "regrouped", "streams", "tables", "foreignKey"})
    void unequalTopicsMeet(String how) throws Exception {
        likeLibrdkafka("a", 1, "1");
        likeLibrdkafka("wide", 1, "1");

        run(Setup.TWO_THREADS, builder -> {
            KStream<String, String> a = builder.stream("a");
            KStream<String, String> wide = builder.stream("wide");
            KStream<String, String> both = switch (how) {
                case "merge" ->
                    a.merge(wide).groupByKey().reduce(String::concat).toStream();
                case "repartitioned" ->
                    a.repartition()
                            .merge(wide.repartition())
                            .groupByKey()
                            .reduce(String::concat)
                            .toStream();
                case "cogroup" ->
                    a.groupByKey()
                            .<String>cogroup((key, value, all) -> all + value)
                            .cogroup(wide.groupByKey(), (key, value, all) -> all + value)
                            .aggregate(() -> "")
                            .toStream();
                case "regrouped" ->
                    a.groupBy((key, value) -> key)
                            .<String>cogroup((key, value, all) -> all + value)
                            .cogroup(wide.groupBy((key, value) -> key), (key, value, all) -> all + value)
                            .aggregate(() -> "")
                            .toStream();
                case "streams" ->
                    a.join(wide, String::concat, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1)));
                case "tables" ->
                    a.toTable().join(wide.toTable(), String::concat).toStream();
                default ->
                    a.toTable()
                            .join(wide.toTable(), (key, value) -> key, String::concat)
                            .toStream();
            };
            both.filter((key, value) -> "11".equals(value)).to("out");
        });

        assertResults("11");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_THREADS"})
    void functionsAndSerdesSeeTheSourceRecord(Setup setup) throws Exception {
        Serde<String> readOnly = Serdes.serdeFrom(
                (topic, value) -> {
                    throw new UnsupportedOperationException();
                },
                (topic, bytes) -> topic);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", rig.bootstrap()), TEXT.serializer(), TEXT.serializer())) {
            for (int i = 0; i < 4; i++) {
                var _ = producer.send(new ProducerRecord<>(
                        "a", i % 2, i < 3 ? "k" : null, "v", List.of(new RecordHeader("trace", new byte[1]))));
            }
        }

        run(
                setup,
                builder -> count(builder.stream("a", Consumed.with(TEXT, readOnly))
                        .processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
                            @Override
                            public void process(FixedKeyRecord<String, String> record) {
                                var source = context().recordMetadata().orElseThrow();
                                assertThat(record.headers())
                                        .extracting(Header::key)
                                        .containsExactly("trace");
                                rig.lines.write(
                                        "out",
                                        0,
                                        record.value() + " " + source.topic() + "-" + source.partition() + "@"
                                                + source.offset());
                                context().forward(record);
                            }
                        })));

        assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("a a-0@0", "a a-1@0", "a a-0@1", "a a-1@1");
        var request = StateQueryRequest.inStore("counts").withQuery(KeyQuery.<String, Long>withKey("k"));
        Position end = Position.emptyPosition().withComponent("a", 0, 1).withComponent("a", 1, 1);
        assertThat(apps.get(0)
                        .query(request.withPositionBound(PositionBound.at(end)))
                        .getOnlyPartitionResult()
                        .getResult())
                .isEqualTo(3);
        assertThat(apps.get(0)
                        .query(request.withPositionBound(PositionBound.at(end.withComponent("a", 0, 2))))
                        .getPartitionResults()
                        .values())
                .allMatch(QueryResult::isFailure);
    }

    @Test
    void declarationKeepsATableInAllPartitions() throws Exception {
        for (int partition = 0; partition < 2; partition++) {
            rig.lines.write(new TopicPartition("b", partition), "k", "row " + partition, 1);
            rig.lines.write(new TopicPartition("a", partition), "k", "", 2);
        }

        run(
                Setup.EMBEDDED,
                builder -> builder.<String, String>stream("a")
                        .join(builder.table("b", Consumed.with(TEXT, TEXT).withProducerPartitioning()), String::concat)
                        .to("out"));

        assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("row 0", "row 1");
    }

    @Test
    void earlierStateKeepsThePartitionsOfItsProducers() throws Exception {
        likeLibrdkafka("a", 1, "v");
        run(Setup.EMBEDDED, PartitioningIT::countA, "processing.order", "arrival");
        stop();

        likeLibrdkafka("a", 2, "v");
        run(Setup.EMBEDDED, PartitioningIT::countA);

        assertThat(KEYS)
                .allMatch(key -> apps.get(0).<String, Long>store("counts").get(key) == 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void processorKeepsRelatedKeysTogetherButJoinsHashedOnes(boolean isOnPurpose) throws Exception {
        if (isOnPurpose) {
            List.of("a", "b")
                    .forEach(topic -> KEYS.forEach(key -> rig.lines.write(new TopicPartition(topic, 1), key, "1", 1)));
        } else {
            likeLibrdkafka("a", 1, "1");
            likeJava("b", 1);
        }
        Set<Integer> tasks = ConcurrentHashMap.newKeySet();

        run(
                Setup.EMBEDDED,
                builder -> builder
                        .addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("own"), TEXT, TEXT))
                        .<String, String>stream("a")
                        .processValues(
                                () -> new ContextualFixedKeyProcessor<String, String, String>() {
                                    @Override
                                    public void process(FixedKeyRecord<String, String> record) {
                                        tasks.add(context().taskId().partition());
                                        context().forward(record);
                                    }
                                },
                                "own")
                        .join(builder.<String, String>table("b"), String::concat)
                        .to("out"));

        assertResults("11");
        assertThat(tasks).hasSize(isOnPurpose ? 1 : 2);
    }

    @Test
    void readerInAPipelineFollowsTheNewLayoutOfItsWriter() throws Exception {
        var writer = new StreamsBuilder();
        writer.<String, String>stream("a")
                .groupByKey()
                .reduce((old, value) -> value)
                .toStream((key, value) -> "all")
                .to("in");
        var reader = new StreamsBuilder();
        reader.<String, String>stream("in")
                .groupByKey()
                .reduce((old, value) -> old.endsWith(value) ? old : old + value)
                .toStream()
                .to("out");
        try (var first = new KafkaStreams(
                        writer.build(),
                        new StreamsConfig(rig.settings("num.stream.threads", 2)),
                        Embedded.on(rig.splashdam));
                var second = new KafkaStreams(
                        reader.build(),
                        new StreamsConfig(rig.settings("application.id", "reader")),
                        Embedded.on(rig.splashdam))) {
            Lifecycle.connect(List.of(first.unwrap(Lifecycle.class), second.unwrap(Lifecycle.class)));
            second.start();
            first.start();
            likeJava("a", 1);
            Rig.catchUp(first);

            rig.grow("a", 4);
            IntStream.rangeClosed(2, 9).forEach(time -> likeJava("a", time));

            Rig.eventually(() -> assertThat(rig.lines.values("out")).endsWith("123456789"));
        }
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_THREADS", "TWO_INSTANCES"})
    void loopFindsTheRowsThatAnotherClientHasWritten(Setup setup) throws Exception {
        likeLibrdkafka("b", 1, "first");
        likeJava("a", 2);

        run(setup, builder -> {
            var updated = builder.stream("a").leftJoin(builder.table("b"), (event, state) -> state + " " + event);
            updated.to("b");
            updated.to("out");
        });

        assertResults("first 2");
    }

    @Test
    void tableOfLibrdkafkaGetsAJoinWithARepartitionedStream() throws Exception {
        List.of("a", "b").forEach(topic -> likeLibrdkafka(topic, 1, "1"));
        run(Setup.EMBEDDED, PartitioningIT::join);
        stop();
        KEYS.forEach(key -> rig.lines.writeByKey("in", "any", key, 2));

        run(Setup.EMBEDDED, builder -> {
            var a = builder.stream("a");
            var rows = builder.table("b");
            a.leftJoin(rows, (left, right) -> left + " " + right).to("out");
            builder.stream("in")
                    .selectKey((key, value) -> value)
                    .join(rows, (value, row) -> row)
                    .to("out");
        });

        assertResults("1 1", "1");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "TWO_INSTANCES, false"})
    void newTableIsFilledWithTheLatestRowsOfAllPartitions(Setup setup, boolean isJava) throws Exception {
        if (isJava) {
            likeJava("a", 1);
        } else {
            likeLibrdkafka("a", 1, "1");
        }
        likeJava("b", 1);
        likeLibrdkafka("b", 2, "latest");
        rig.lines.write(new TopicPartition("b", 1), "deleted", "row", 2);
        rig.lines.write(new TopicPartition("b", 0), "deleted", null, 3);
        run(setup, builder -> {
            countA(builder);
            builder.stream("b").to("in");
        });
        stop();
        rig.lines.writeByKey("a", "deleted", "4", 4);
        likeJava("a", 4);
        likeLibrdkafka("b", 5, "unread");
        likeJava("a", 6);
        run(setup, builder -> countAndJoin(builder, "rows"));
        assertResults("4latest", "6unread");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, 0", "TWO_INSTANCES, 60000"})
    void partitionThatLagsBehindIsNotLate(Setup setup, long maxIdleMs) throws Exception {
        var read = new CountDownLatch(1);
        Consumer<StreamsBuilder> topology =
                builder -> builder.stream("a", Consumed.with(TEXT, TEXT).withTimestampExtractor((record, previous) -> {
                            read.countDown();
                            return record.timestamp();
                        }))
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                        .count()
                        .toStream()
                        .filter((window, count) -> window.window().start() == 0)
                        .map((window, count) -> KeyValue.pair(window.key(), count.toString()))
                        .to("out");
        IntConsumer load = partition -> List.of(1, 100)
                .forEach(time ->
                        KEYS.forEach(key -> rig.lines.write(new TopicPartition("a", partition), key, "", time)));
        load.accept(0);
        start(setup, topology, "max.task.idle.ms", maxIdleMs);
        assertThat(read.await(Rig.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        // The first partition gets the chance to run ahead.
        var _ = apps.get(0).awaitCaughtUp(Duration.ofMillis(maxIdleMs == 0 ? 100 : 1_500));
        load.accept(1);
        Rig.eventually(() -> assertResults("1", "2"));
    }

    /** A rebalance starts the task of the lagging partition again in the same way. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_THREADS"})
    void partitionThatCatchesUpDuringARestartIsNotLate(Setup setup) throws Exception {
        IntConsumer load = partition -> List.of(1, 100)
                .forEach(time ->
                        KEYS.forEach(key -> rig.lines.write(new TopicPartition("a", partition), key, "", time)));
        load.accept(0);
        run(setup, PartitioningIT::countWindows);
        stop();

        load.accept(1);
        run(setup, PartitioningIT::countWindows);

        assertResults("1", "1", "2", "2");
    }

    /** Both partitioners put the first key in partition 0. Only Java's puts the second key there too. */
    @ParameterizedTest
    @EnumSource
    void historyOfLibrdkafkaIsNotLateAfterAStartOnAnEmptyTopic(Setup setup) throws Exception {
        run(setup, PartitioningIT::countWindows);

        for (int partition = 0; partition < 2; partition++) {
            send(partition, 1, 1);
            send(partition, 100, 1);
        }

        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(4));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "TWO_THREADS, false"})
    void historyOfLibrdkafkaIsNotLateAfterATrialRecord(Setup setup, boolean isRunning) throws Exception {
        if (isRunning) {
            run(setup, PartitioningIT::countWindows);
        }
        send(0, 0, 1);
        run(setup, PartitioningIT::countWindows);

        send(0, 10, 5);
        send(1, 10, 5);

        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(11));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_INSTANCES"})
    void partitionThatKeepsSendingEarlierRecordsIsNotLate(Setup setup) throws Exception {
        long startMs = System.currentTimeMillis() - 1_000;
        send(1, startMs, 1);
        run(setup, PartitioningIT::countWindows);

        send(0, startMs + 1_000, 1);
        IntStream.rangeClosed(1, 20).forEach(batch -> send(1, startMs + 10 * batch, 1));

        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(22));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED", "TWO_INSTANCES"})
    void partitionThatIsLoadedAfterAnotherIsNotLate(Setup setup) throws Exception {
        send(1, 0, 1);
        run(setup, PartitioningIT::countWindows);

        IntStream.range(0, 20).forEach(batch -> send(0, 10 + 5_000 * batch, 500));
        send(1, 10, 1);

        Rig.eventually(() -> assertThat(rig.lines.values("out").size()).isEqualTo(10_002));
    }

    @ParameterizedTest
    @EnumSource
    void historyThatIsReplayedBeforeARegroupingIsNotLate(Setup setup) throws Exception {
        run(setup, builder -> countWindows(builder.stream("a").selectKey((key, value) -> key)));

        // Generators begin in 1970, or run ahead of the clock.
        int results = 0;
        for (long startMs : List.of(0L, 1_700_000_000_000L, System.currentTimeMillis() + 600_000)) {
            send(0, startMs, 50);
            send(1, startMs, 50);
            int expected = results += 100;
            Rig.eventually(() -> assertThat(rig.lines.values("out").size()).isEqualTo(expected));
        }
    }

    /** The first run ends with rows, so the tasks have committed a later time than that of the next events. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void newerRowsDoNotMakeABacklogLate(boolean hasUnreadRows, boolean isRegrouped) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> {
            KStream<Object, Object> events = builder.stream("a");
            countWindows((isRegrouped ? events.repartition() : events)
                    .leftJoin(builder.table("b"), (event, row) -> event)
                    // Task 1 is slow.
                    .peek((key, event) -> LockSupport.parkNanos(
                            3_000_000L * (Utils.murmur2(TEXT.serializer().serialize("a", (String) key)) & 1)))
                    .selectKey((key, event) -> "all"));
        };
        likeJava("a", 1);
        likeJava("b", 1_000);
        try (KafkaStreams first = rig.start(Rig.Mode.MEMBER, topology)) {
            Rig.catchUp(first);
        }

        IntStream.range(1, 20).forEach(window -> likeJava("a", 10 * window));
        if (hasUnreadRows) {
            likeJava("b", 2_000);
        }
        KafkaStreams app = rig.start(Rig.Mode.MEMBER, topology);
        Rig.catchUp(app);

        assertThat(app.droppedRecords()).isEmpty();
        assertThat(rig.lines.values("out")).filteredOn("24"::equals).hasSize(20);
    }

    @Test
    void instanceDoesNotOvertakeTheFirstMisplacedKeyOfAnother() throws Exception {
        send(0, 0, 1);
        start(Setup.TWO_INSTANCES, PartitioningIT::countWindows, "heartbeat.interval.ms", 1_000);
        Rig.eventually(() -> assertThat(apps)
                .allMatch(app -> app.metadataForLocalThreads().stream()
                        .anyMatch(thread -> thread.activeTasks().size() == 1)));
        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(1));
        IntStream.range(1, 5).forEach(window -> send(0, 10L * window, 1));

        send(1, 50, 1);
        IntStream.range(6, 10).forEach(window -> send(0, 10L * window, 1));

        Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(10));
    }

    /** The last results of the join have the time of the customers. Payments must still wait for their older orders. */
    @Test
    void oldEventsWaitForOldRowsThatFollowNewerOnes() throws Exception {
        likeJava("b", 1);
        rig.lines.writeByKey("wide", "customer", "row", 1_000);
        KafkaStreams app = rig.start(Rig.Mode.MEMBER, builder -> {
            var orders = builder.<String, String>table("b")
                    .join(
                            builder.<String, String>table("wide"),
                            order -> "customer",
                            (order, customer) -> order,
                            Materialized.as("orders"));
            builder.<String, String>stream("a")
                    .join(orders, (payment, order) -> order)
                    .to("out");
        });
        Rig.catchUp(app);

        likeJava("b", 10);
        likeJava("a", 11);
        Rig.catchUp(app);

        assertThat(rig.lines.values("out")).hasSameSizeAs(KEYS).containsOnly("10");
    }

    private static void countWindows(StreamsBuilder builder) {
        countWindows(builder.stream("a"));
    }

    private static void countWindows(KStream<Object, Object> stream) {
        stream.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count()
                .toStream((window, count) -> window.key())
                .mapValues(count -> count.toString())
                .to("out");
    }

    /** Sends a record for each of some windows over a slow network. The key is placed by librdkafka, and belongs to task 0. */
    private void send(int partition, long firstMs, int windows) {
        byte[] key = KEYS.stream()
                .filter(each -> crc(each) % 2 == partition)
                .map(each -> each.getBytes(StandardCharsets.UTF_8))
                .filter(each -> Utils.murmur2(each) % 2 == 0)
                .findFirst()
                .orElseThrow();
        var batch = new BatchBuilder(1 << 20);
        batch.begin(ByteBuffer.allocate(1024));
        IntStream.range(0, windows).forEach(window -> batch.append(firstMs + 10L * window, key, key));
        rig.client.append("a", partition, batch.build());
        LockSupport.parkNanos(100_000_000);
    }

    @Test
    void threadsWithALocalExchangeContinueAfterAMisplacedKey() throws Exception {
        likeJava("a", 1);
        run(Setup.TWO_THREADS, PartitioningIT::countA, "exchange", "local");
        likeLibrdkafka("a", 2, "v");
        Rig.catchUp(apps.get(0));
        stop();
        run(Setup.TWO_THREADS, PartitioningIT::countA, "exchange", "local");
        assertCounts(2);
    }

    @Test
    void inputsThatBeginTogetherShareOneNewPlan() throws Exception {
        var starts = new AtomicInteger();
        run(Setup.EMBEDDED, builder -> {
            count(builder.<String, String>stream("a").merge(builder.stream("b")));
            builder.stream("in").process(() -> new Processor<Object, Object, Void, Void>() {
                @Override
                public void init(ProcessorContext<Void, Void> context) {
                    starts.incrementAndGet();
                }

                @Override
                public void process(Record<Object, Object> record) {
                    if (starts.get() == 1) {
                        List.of("a", "b").forEach(topic -> likeLibrdkafka(topic, 1, "v"));
                    }
                }
            });
        });
        rig.lines.write("in", 0, "load");
        assertCounts(2);
        assertThat(starts).hasValue(2);
    }

    @Test
    void stateOfProducersIsNotJoinedWithHashedState() throws Exception {
        List.of("a", "b").forEach(topic -> likeLibrdkafka(topic, 1, "1"));
        run(Setup.EMBEDDED, builder -> {
            countA(builder);
            builder.table("b", Consumed.with(TEXT, TEXT).withProducerPartitioning(), Materialized.as("rows"));
        });
        stop();

        assertThatThrownBy(() -> run(Setup.EMBEDDED, builder -> countAndJoin(builder, "rows")))
                .hasMessageContainingAll("Store rows", "partitions of its producers");

        likeLibrdkafka("a", 2, "2");
        run(Setup.EMBEDDED, builder -> countAndJoin(builder, "renamed"), "state.changes.allow", "renamed");
        assertResults("21");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, in_memory", "TWO_THREADS, rocksDB"})
    void storeWithoutAChangelogSurvivesAnotherPartitioner(Setup setup, String type) throws Exception {
        likeJava("a", 1);
        run(setup, PartitioningIT::countUnlogged, "default.dsl.store", type);

        likeLibrdkafka("a", 2, "v");

        assertCounts(2);
    }

    @ParameterizedTest
    @CsvSource({"TWO_THREADS", "TWO_INSTANCES"})
    void largeRecordsAreRepartitioned(Setup setup) throws Exception {
        rig.client.createTopic("large", 2, Map.of("max.message.bytes", "3000000"));
        run(
                setup,
                builder -> builder.<String, String>stream("large")
                        .leftJoin(builder.table("b"), (value, row) -> String.valueOf(value.length()))
                        .to("out"));

        Map<String, Object> settings = Map.of("bootstrap.servers", rig.bootstrap(), "max.request.size", 3_000_000);
        try (var producer = new KafkaProducer<>(settings, TEXT.serializer(), TEXT.serializer())) {
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord<>("large", partition, 1L, "k", "x".repeat(2_000_000)))
                        .get();
            }
        }

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("2000000", "2000000"));
    }

    @Test
    void inheritedStoreWithoutAChangelogKeepsThePartitionsOfItsProducers() throws Exception {
        run(Setup.EMBEDDED, PartitioningIT::countUnlogged, "processing.order", "arrival");
        stop();
        run(Setup.EMBEDDED, PartitioningIT::countUnlogged);

        for (int partition = 0; partition < 2; partition++) {
            rig.lines.write(new TopicPartition("a", partition), "k", "v", 1);
            Rig.catchUp(apps.get(0));
        }

        var request = StateQueryRequest.inStore("counts").withQuery(KeyQuery.<String, Long>withKey("k"));
        assertThat(apps.get(0).query(request).getPartitionResults().values())
                .extracting(QueryResult::getResult)
                .containsExactly(1L, 1L);
    }

    private static void countUnlogged(StreamsBuilder builder) {
        Materialized<Object, Long, KeyValueStore<Bytes, byte[]>> counts = Materialized.as("counts");
        builder.stream("a").groupByKey().count(counts.withLoggingDisabled());
    }

    private static void countAndJoin(StreamsBuilder builder, String store) {
        KStream<String, String> a = builder.stream("a");
        count(a);
        a.join(builder.<String, String>table("b", Materialized.as(store)), String::concat)
                .to("out");
    }

    private static void join(StreamsBuilder builder) {
        builder.stream("a")
                .leftJoin(builder.table("b"), (left, right) -> left + " " + right)
                .to("out");
    }

    private static void countA(StreamsBuilder builder) {
        count(builder.stream("a"));
    }

    private static void count(KStream<String, String> stream) {
        stream.groupByKey().count(Materialized.as("counts"));
    }

    /** Starts the instances unless they run, and lets them catch up. */
    private void run(Setup setup, Consumer<StreamsBuilder> topology, Object... more) throws InterruptedException {
        start(setup, topology, more);
        for (KafkaStreams app : apps) {
            Rig.catchUp(app);
        }
    }

    private void start(Setup setup, Consumer<StreamsBuilder> topology, Object... more) {
        boolean isGroup = setup == Setup.TWO_INSTANCES;
        while (apps.size() < (isGroup ? 2 : 1)) {
            Properties settings = rig.settings(more);
            settings.put("state.dir", temp.resolve("instance" + apps.size()).toString());
            settings.put("num.stream.threads", setup == Setup.TWO_THREADS ? 2 : 1);
            settings.putIfAbsent("heartbeat.interval.ms", 50);
            var builder = new StreamsBuilder();
            topology.accept(builder);
            apps.add(rig.start(isGroup ? Rig.Mode.MEMBER : Rig.Mode.EMBEDDED, builder.build(settings), settings));
        }
    }

    private void stop() {
        apps.forEach(KafkaStreams::close);
        apps.clear();
    }

    /** Asks only the partition in which a query expects each key. */
    private void assertCounts(long expected) {
        Rig.eventually(() -> KEYS.forEach(key -> {
            int partition = apps.get(0)
                    .queryMetadataForKey("counts", key, TEXT.serializer())
                    .partition();
            var request = StateQueryRequest.inStore("counts")
                    .withQuery(KeyQuery.<String, Long>withKey(key))
                    .requireActive();
            assertThat(apps.stream()
                            .map(app -> app.query(request).getPartitionResults().get(partition))
                            .filter(result -> result != null && result.isSuccess())
                            .map(QueryResult::getResult))
                    .as(key)
                    .containsExactly(expected);
        }));
    }

    private void assertResults(String... ofEachKey) {
        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(
                        KEYS.stream().flatMap(key -> Stream.of(ofEachKey)).toList());
    }

    private void likeJava(String topic, long timestampMs) {
        KEYS.forEach(key -> rig.lines.writeByKey(topic, key, Long.toString(timestampMs), timestampMs));
    }

    private static long crc(String key) {
        var crc = new CRC32();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    private void likeLibrdkafka(String topic, long timestampMs, String value) {
        for (String key : KEYS) {
            rig.lines.write(
                    new TopicPartition(topic, (int) (crc(key) % rig.client.partitionCount(topic))),
                    key,
                    value,
                    timestampMs);
        }
    }
}

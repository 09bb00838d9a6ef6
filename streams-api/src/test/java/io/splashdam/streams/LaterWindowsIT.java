package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows behind an operator that keeps records get all its results, and close with its time (docs/internals/order.md#holds). */
class LaterWindowsIT {
    private static final long HOUR_MS = 3_600_000;
    private static final Consumed<String, String> PLAIN = Consumed.with(Serdes.String(), Serdes.String());
    private static final Consumed<String, String> WATERMARKS = PLAIN.withWatermarks(Watermarks.ascending());

    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void windowCountsTheUnmatchedRecordsOfALeftJoin(Mode mode) {
        try (Rig rig = rig()) {
            for (int i = 0; i < 240; i++) {
                rig.lines.writeByKey("orders", "k" + i, "1", 1_000L * i);
                if (i % 3 == 0) {
                    rig.lines.writeByKey("payments", "k" + i, "paid", 1_000L * i + 1);
                }
            }

            start(
                    rig,
                    mode,
                    builder -> sums(held(builder, "leftJoin"), Duration.ofSeconds(10), 0)
                            .to("out"));

            Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSizeGreaterThanOrEqualTo(18));
            assertThat(rig.lines.values("out")).containsOnly("10");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, false, false",
        "EMBEDDED, true, false",
        "EMBEDDED, false, true",
        "MEMBER, false, false",
        "MEMBER, true, true"
    })
    void secondWeekClosesWithTheFirstAlsoAfterARestart(Mode mode, boolean hasWatermarks, boolean hasOwnTopic)
            throws Exception {
        try (Rig rig = rig()) {
            // Without watermarks, partitions may stay empty.
            int keys = hasWatermarks ? 12 : 1;
            Consumer<StreamsBuilder> topology = builder -> weeks(builder, hasWatermarks, hasOwnTopic);
            writeHours(rig, keys, 0, 168);
            KafkaStreams first = rig.start(mode, topology);
            Rig.catchUp(first);
            first.close();
            assertThat(rig.lines.values("out")).isEmpty();

            start(rig, mode, topology);
            writeHours(rig, keys, 169, 169);

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("" + 168 * keys));
        }
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, false"})
    void progressOfTheWriterAdvancesTheWatermarkOfAnEmptyPartition(Mode mode, boolean hasWriterWatermarks) {
        try (Rig rig = rig()) {
            writeHours(rig, 12, 0, 2);

            start(rig, mode, builder -> {
                builder.stream("orders", hasWriterWatermarks ? WATERMARKS : PLAIN)
                        .selectKey((key, value) -> "one")
                        .to("own");
                sums(builder.stream("own", WATERMARKS), Duration.ofHours(1), 0).to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("12", "12"));
        }
    }

    @Test
    void watermarksOfAnOwnTopicWaitForALaggingProducerOfItsWriter() throws Exception {
        try (Rig rig = rig()) {
            KafkaStreams app = rig.start(Mode.EMBEDDED, LaterWindowsIT::hoursOfACopy);

            for (int partition = 0; partition < 3; partition++) {
                for (int hour = 0; hour < 2; hour++) {
                    rig.lines.write(new TopicPartition("orders", partition), keyOf(partition), "1", hour * HOUR_MS);
                }
                Rig.catchUp(app);
            }

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("3"));
        }
    }

    @Test
    void windowsDoNotWaitForAWeekThatOnlySharesTheirTasks() {
        try (Rig rig = rig()) {
            rig.lines.writeByKey("payments", "k", "1", 0);
            writeHours(rig, 1, 0, 2);

            start(rig, Mode.MEMBER, builder -> {
                KStream<String, String> orders = builder.stream("orders");
                Duration week = Duration.ofDays(7);
                sums(sums(builder.stream("payments"), week, 0).repartition().merge(orders), week, 0);
                sums(orders, Duration.ofHours(1), 0).to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("1", "1"));
        }
    }

    @Test
    @Tag("soak")
    void quietAndEmptyPartitionsDelayLaterWindowsByAMinute() {
        try (Rig rig = rig()) {
            rig.lines.writeByKey("orders", keyOf(0), "1", 10);
            rig.lines.writeByKey("orders", keyOf(1), "1", 20);
            rig.lines.writeByKey("orders", keyOf(1), "1", 2 * HOUR_MS);

            start(
                    rig,
                    Mode.MEMBER,
                    builder -> sums(held(builder, "suppress"), Duration.ofHours(1), 0)
                            .to("out"));
            rig.start(
                    Mode.EMBEDDED,
                    builder -> sums(held(builder, "leftJoin"), Duration.ofHours(1), 0)
                            .to("out"),
                    "application.id",
                    "join");
            rig.start(
                    Mode.EMBEDDED,
                    builder -> {
                        builder.stream("orders")
                                .filter((key, value) -> key.equals(keyOf(1)))
                                .to("own");
                        sums(builder.stream("own", WATERMARKS), Duration.ofHours(1), 0)
                                .to("out");
                    },
                    "application.id",
                    "copy");

            await().atMost(Duration.ofSeconds(100))
                    .untilAsserted(() -> assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("2", "2", "1"));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void driverEmitsAWeekAfterTheGracePeriod(boolean hasWatermarks, boolean hasOwnTopic) {
        try (TopologyTestDriver driver = driver(builder -> weeks(builder, hasWatermarks, hasOwnTopic))) {
            for (int hour = 0; hour <= 169; hour++) {
                pipe(driver, "orders", "k", hour * HOUR_MS);

                assertThat(results(driver)).isEqualTo(hour == 169 ? List.of("168") : List.of());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leftJoin", "suppress", "time limit", "cogroup", "grace period"})
    void laterWindowWaitsForARecordThatAnEarlierGracePeriodAdmits(String holder) {
        try (TopologyTestDriver driver = driver(
                builder -> sums(held(builder, holder), Duration.ofMinutes(1), 0).to("out"))) {
            List.of(1, 61, 62, 59, 200).forEach(second -> pipe(driver, "orders", "k" + second, second * 1_000L));

            assertThat(results(driver)).containsExactly("2", "2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leftJoin", "suppress", "time limit", "cogroup", "grace period"})
    void idleOperatorTakesTheTimeThatALaterWindowHadAMinuteAgo(String holder) {
        try (TopologyTestDriver driver =
                driver(builder -> sums(held(builder, holder).merge(builder.stream("busy")), Duration.ofHours(1), 0)
                        .to("out"))) {
            pipe(driver, "orders", "first", 1_000);
            driver.advanceWallClockTime(Duration.ofMinutes(5));
            pipe(driver, "busy", "k", 2 * HOUR_MS);
            driver.advanceWallClockTime(Duration.ofSeconds(59));
            pipe(driver, "orders", "lagging", 2_000);
            driver.advanceWallClockTime(Duration.ofSeconds(59));
            assertThat(results(driver)).isEmpty();

            driver.advanceWallClockTime(Duration.ofSeconds(1));

            assertThat(results(driver)).containsExactly("2");
        }
    }

    @ParameterizedTest
    @CsvSource({"leftJoin, false", "suppress, false", "suppress, true"})
    void idleOperatorFollowsAnotherInputBehindAProcessorOrExtractor(String holder, boolean hasExtractor) {
        try (TopologyTestDriver driver = driver(builder -> {
            KStream<String, String> results = held(builder, holder);
            if (hasExtractor) {
                results.to("own");
                results = builder.stream("own", PLAIN.withTimestampExtractor((record, last) -> record.timestamp()));
            } else {
                results = results.process(shifted(0));
            }
            sums(results.merge(builder.stream("busy")), Duration.ofHours(1), 0).to("out");
        })) {
            pipe(driver, "orders", "k", 1_000);
            pipe(driver, "busy", "k", 2_000);
            pipe(driver, "busy", "k", 2 * HOUR_MS);

            driver.advanceWallClockTime(Duration.ofMinutes(1));

            assertThat(results(driver)).containsExactly("2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leftJoin", "suppress"})
    void idleOperatorDoesNotFollowItsOwnResultsWithLaterTimestamps(String holder) {
        try (TopologyTestDriver driver = driver(builder -> {
            KStream<String, String> results = held(builder, holder);
            results.to("out");
            sums(results.process(shifted(10 * HOUR_MS)), Duration.ofHours(1), 0);
        })) {
            pipe(driver, "orders", "closed", 0);
            pipe(driver, "orders", "open", HOUR_MS);

            driver.advanceWallClockTime(Duration.ofMinutes(1));

            assertThat(results(driver)).containsExactly("1");
        }
    }

    @Test
    void quietSideOfJoinedWindowsBecomesIdleWhileTheOtherIsBusy() {
        try (TopologyTestDriver driver = driver(builder -> {
            var rates = minutes(builder.stream("orders")).join(minutes(builder.stream("errors")), (all, bad) -> bad);
            sums(suppressed(rates).merge(builder.stream("busy")), Duration.ofHours(1), 0)
                    .to("out");
        })) {
            pipe(driver, "orders", "k", 0);
            pipe(driver, "errors", "k", 0);
            pipe(driver, "busy", "k", 2 * HOUR_MS);

            for (int i = 0; i < 3; i++) {
                pipe(driver, "orders", "k", 2 * HOUR_MS + i);
                driver.advanceWallClockTime(Duration.ofSeconds(30));
            }

            assertThat(results(driver)).containsExactly("1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void windowsDoNotWaitForAWeekThatTheirRecordsOnlyLookUp(Mode mode) {
        try (Rig rig = rig()) {
            writeHours(rig, 1, 0, 2);

            start(rig, mode, builder -> {
                KStream<String, String> orders = builder.stream("orders");
                KStream<String, String> weeks = sums(orders, Duration.ofDays(7), 0);
                sums(weeks, Duration.ofDays(28), 0);
                sums(orders.leftJoin(weeks.toTable(), (order, week) -> order), Duration.ofHours(1), 0)
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("1", "1"));
        }
    }

    /** Neither Kafka Streams nor a tool that sets offsets commits the time of {@code suppress}. */
    @Test
    @Tag("soak")
    void operatorWithRecordsButWithoutACommittedTimeBecomesIdle() throws Exception {
        try (Rig rig = rig();
                Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            Consumer<StreamsBuilder> topology = builder ->
                    sums(held(builder, "suppress"), Duration.ofHours(1), 0).to("out");
            rig.lines.writeByKey("orders", keyOf(0), "1", 10);
            try (KafkaStreams first = rig.start(Mode.EMBEDDED, topology)) {
                Rig.catchUp(first);
            }
            var partition = new org.apache.kafka.common.TopicPartition("orders", 0);
            admin.alterConsumerGroupOffsets("app", Map.of(partition, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            rig.lines.writeByKey("orders", keyOf(1), "1", 2 * HOUR_MS);

            rig.start(Mode.EMBEDDED, topology);

            await().atMost(Duration.ofSeconds(100))
                    .untilAsserted(() -> assertThat(rig.lines.values("out")).containsExactly("1"));
        }
    }

    @Test
    void timeDoesNotPassAProcessorThatSetsEarlierTimestamps() {
        try (TopologyTestDriver driver = driver(builder -> sums(
                        held(builder, "suppress").process(shifted(-10 * HOUR_MS)), Duration.ofHours(1), 0)
                .to("out"))) {
            List.of(10, 11, 12, 13).forEach(hour -> pipe(driver, "orders", "k", hour * HOUR_MS));

            assertThat(results(driver)).containsExactly("1", "1");
        }
    }

    private static ProcessorSupplier<String, String, String, String> shifted(long byMs) {
        return () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, String> record) {
                context().forward(record.withTimestamp(record.timestamp() + byMs));
            }
        };
    }

    private static KTable<Windowed<String>, String> minutes(KStream<String, String> numbers) {
        return numbers.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .reduce(LaterWindowsIT::add);
    }

    private static KStream<String, String> held(StreamsBuilder builder, String holder) {
        KStream<String, String> orders = builder.stream("orders");
        Duration wait = Duration.ofSeconds(30);
        TimeWindows windows = TimeWindows.ofSizeAndGrace(wait, wait);
        Aggregator<String, String, String> add = (key, value, sum) -> add(value, sum);
        return switch (holder) {
            case "leftJoin" ->
                orders.leftJoin(
                        builder.stream("payments"),
                        (order, payment) -> order,
                        JoinWindows.ofTimeDifferenceWithNoGrace(wait));
            case "time limit" ->
                orders.toTable()
                        .suppress(Suppressed.untilTimeLimit(wait, Suppressed.BufferConfig.unbounded()))
                        .toStream();
            case "suppress" ->
                suppressed(orders.groupByKey().windowedBy(windows).reduce(LaterWindowsIT::add));
            case "cogroup" ->
                suppressed(orders.groupByKey()
                        .cogroup(add)
                        .cogroup(builder.stream("payments", PLAIN).groupByKey(), add)
                        .windowedBy(windows)
                        .aggregate(() -> "0"));
            default ->
                orders.leftJoin(
                        builder.table(
                                "payments",
                                Materialized.<String, String>as(Stores.persistentVersionedKeyValueStore("paid", wait))),
                        (order, payment) -> order,
                        Joined.<String, String, String>as("join").withGracePeriod(wait));
        };
    }

    private static KStream<String, String> suppressed(KTable<Windowed<String>, String> windows) {
        return windows.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, sum) -> window.key());
    }

    private static void weeks(StreamsBuilder builder, boolean hasWatermarks, boolean hasOwnTopic) {
        Consumed<String, String> consumed = hasWatermarks ? WATERMARKS : PLAIN;
        KStream<String, String> weeks = sums(builder.stream("orders", consumed), Duration.ofDays(7), 0);
        if (hasOwnTopic) {
            weeks.to("own");
            weeks = builder.stream("own", consumed);
        }
        sums(weeks, Duration.ofDays(7), 1).to("out");
    }

    private static void hoursOfACopy(StreamsBuilder builder) {
        builder.stream("orders").to("own");
        sums(builder.stream("own", WATERMARKS), Duration.ofHours(1), 0).to("out");
    }

    private static KStream<String, String> sums(KStream<String, String> numbers, Duration size, long graceMs) {
        return numbers.groupBy((key, number) -> "all", Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(size, Duration.ofMillis(graceMs)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(LaterWindowsIT::add)
                .toStream((window, sum) -> window.key());
    }

    private static String add(String first, String second) {
        return String.valueOf(Integer.parseInt(first) + Integer.parseInt(second));
    }

    private Rig rig() {
        Rig rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0")).withoutWait();
        List.of("orders", "payments", "own").forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
        return rig;
    }

    private void start(Rig rig, Mode mode, Consumer<StreamsBuilder> topology) {
        for (int i = 0; i < (mode == Mode.MEMBER ? 2 : 1); i++) {
            rig.start(
                    mode, topology, "state.dir", temp.resolve("instance" + i).toString(), "heartbeat.interval.ms", 100);
        }
    }

    private static String keyOf(int partition) {
        return Stream.iterate("k", key -> key + "k")
                .filter(key ->
                        PartitionHash.partition(key.getBytes(StandardCharsets.UTF_8), 0, key.length(), 3) == partition)
                .findFirst()
                .orElseThrow();
    }

    private static void writeHours(Rig rig, int keys, int first, int last) {
        for (int hour = first; hour <= last; hour++) {
            for (int key = 0; key < keys; key++) {
                rig.lines.writeByKey("orders", "k" + key, "1", hour * HOUR_MS);
            }
        }
    }

    private static TopologyTestDriver driver(Consumer<StreamsBuilder> topology) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        Properties settings = new Properties();
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        return new TopologyTestDriver(builder.build(), settings);
    }

    private static void pipe(TopologyTestDriver driver, String topic, String key, long timestampMs) {
        driver.createInputTopic(topic, Serdes.String(), Serdes.String()).pipeInput(key, "1", timestampMs);
    }

    private static List<String> results(TopologyTestDriver driver) {
        return driver.createOutputTopic("out", Serdes.String(), Serdes.String()).readValuesToList();
    }
}

package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.EndOfInput;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.FixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Time does not overtake the records that an operator holds, so later windows need no grace period for them. */
class HeldWatermarkIT {
    private static final TimeWindows WIDE = TimeWindows.ofSizeWithNoGrace(ofMillis(100));
    private static final EmitStrategy ONCE = EmitStrategy.onWindowClose();

    private final AtomicBoolean isFailing = new AtomicBoolean(true);
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
        rig.create("other");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static KStream<String, String> source(StreamsBuilder builder, String topic) {
        return builder.stream(
                topic,
                Consumed.with(Serdes.String(), Serdes.String())
                        .withWatermarks(Watermarks.ascending().idleAfter(ofMillis(1))));
    }

    /** Each record has a key of its own. */
    private void write(String topic, long... timesMs) {
        for (long timeMs : timesMs) {
            rig.lines.writeByKey(topic, "k" + timeMs, "v", timeMs);
        }
    }

    /** Writes the start of each closed window of 10 ms, once for each key. */
    private static void windows(KStream<String, String> stream) {
        stream.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(ofMillis(10)))
                .emitStrategy(ONCE)
                .count()
                .toStream()
                .map((key, count) -> KeyValue.pair("", "" + key.window().start()))
                .to("out");
    }

    private void expectWindows(String... starts) {
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly(starts));
    }

    /** Returns a stream that holds the record with the time 1 for as long as {@link #isFailing} is set. */
    private KStream<String, String> retried(KStream<String, String> stream) {
        return stream.retry(Retry.after(
                        ofMillis(20), Collections.nCopies(1000, ofMillis(20)).toArray(Duration[]::new)))
                .mapValues((key, value) -> {
                    if (key.equals("k1") && isFailing.get()) {
                        throw new IllegalStateException("later");
                    }
                    return value;
                });
    }

    private KStream<String, String> held(String how, StreamsBuilder builder) {
        KStream<String, String> in = source(builder, "in");
        return switch (how) {
            case "retry" -> retried(in);
            case "delay" ->
                in.delayUntil((key, value) -> key.equals("k1") ? Instant.now().plusMillis(200) : null);
            case "grace" ->
                in.leftJoin(
                        builder.table(
                                "other",
                                Materialized.<String, String>as(
                                        Stores.persistentVersionedKeyValueStore("versions", ofMillis(100)))),
                        (value, row) -> value,
                        Joined.<String, String, String>as("join").withGracePeriod(ofMillis(100)));
            case "leftJoin" ->
                in.leftJoin(
                        builder.<String, String>stream("other"),
                        (left, right) -> left,
                        JoinWindows.ofTimeDifferenceWithNoGrace(ofMillis(100)));
            case "joinOfRetried" ->
                in.join(retried(in), (left, right) -> left, JoinWindows.ofTimeDifferenceWithNoGrace(ofMillis(1)));
            case "timeLimit" ->
                in.toTable()
                        .suppress(Suppressed.untilTimeLimit(ofMillis(100), Suppressed.BufferConfig.unbounded()))
                        .toStream();
            default -> aggregated(how, in.groupByKey()).toStream().map((key, count) -> KeyValue.pair(key.key(), "v"));
        };
    }

    private static KTable<Windowed<String>, Long> aggregated(String how, KGroupedStream<String, String> in) {
        return switch (how) {
            case "suppress" ->
                in.windowedBy(WIDE).count().suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
            case "sessions" ->
                in.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ofMillis(100)))
                        .emitStrategy(ONCE)
                        .count();
            case "sliding" ->
                in.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(1), ofMillis(100)))
                        .emitStrategy(ONCE)
                        .count();
            default -> in.windowedBy(WIDE).emitStrategy(ONCE).count();
        };
    }

    @ParameterizedTest
    @CsvSource({
        "retry,local",
        "delay,local",
        "grace,local",
        "leftJoin,local",
        "joinOfRetried,local",
        "timeLimit,local",
        "suppress,local",
        "sessions,packed",
        "sliding,local",
        "tumbling,packed"
    })
    void windowsWaitForHeldRecordsAlsoAfterARestart(String how, String exchange) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> windows(held(how, builder));
        write("in", 1, 30);
        try (KafkaStreams first = rig.start(Mode.EMBEDDED, topology, "exchange", exchange)) {
            catchUp(first);
        }
        write("in", 60);
        KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "exchange", exchange);
        catchUp(app);

        isFailing.set(false);
        write("in", 1000);
        expectWindows("0", "30", "60");
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        expectWindows("0", "30", "60", "1000");
        assertThat(app.droppedRecords()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    void aTaskIsNotIdleWhileItHoldsRecords(String exchange) throws Exception {
        write("in", 1);
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> windows(retried(source(builder, "in"))
                        .repartition()
                        .merge(source(builder, "other").repartition())),
                "exchange",
                exchange);
        catchUp(app);
        write("other", 30, 60);
        catchUp(app);

        isFailing.set(false);
        expectWindows("0", "30");
    }

    @ParameterizedTest
    @CsvSource({"tumbling,EMBEDDED,1", "leftJoin,EMBEDDED,1", "suppress,MEMBER,3"})
    void anIdlePartitionFollowsTheOthersAndReleasesItsRecords(String how, Mode mode, int threads) throws Exception {
        rig.grow("in", 3);
        rig.grow("other", 3);
        // These keys are in two partitions, and the third one stays empty.
        rig.lines.writeByKey("in", "a", "v", 1);
        rig.lines.writeByKey("in", "b", "v", 30);
        rig.lines.writeByKey("in", "b", "v", 1000);
        KafkaStreams app = rig.start(
                mode,
                builder -> windows(held(how, builder).repartition(Repartitioned.numberOfPartitions(1))),
                "num.stream.threads",
                threads);
        expectWindows("0", "30");
        assertThat(app.droppedRecords()).isEmpty();
    }

    private static void closedWindowsMeetOther(StreamsBuilder builder) {
        windows(aggregated("tumbling", source(builder, "in").repartition().groupByKey())
                .toStream()
                .map((key, count) -> KeyValue.pair(key.key(), "v"))
                .repartition()
                .merge(source(builder, "other")));
    }

    @Test
    void anIdleSourceFollowsThoseThatItMeets() {
        write("in", 1);
        write("other", 30, 1000);
        rig.start(Mode.MEMBER, HeldWatermarkIT::closedWindowsMeetOther);
        expectWindows("0", "30");
    }

    @Test
    void anIdleSourceFollowsInATestDriverToo() {
        StreamsBuilder builder = new StreamsBuilder();
        closedWindowsMeetOther(builder);
        var text = new StringSerializer();
        try (var driver = new TopologyTestDriver(builder.build(), rig.settings())) {
            driver.createInputTopic("in", text, text).pipeInput("k", "v", 1);
            driver.createInputTopic("other", text, text).pipeInput("k", "v", 1000);
            driver.advanceWallClockTime(ofMillis(1000));
            assertThat(driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer())
                            .readValuesToList())
                    .containsExactly("0");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void theEndOfTheInputFollowsOwnTopicsWhateverIsDeclaredFirst(Mode mode) throws Exception {
        write("in", 1, 2);
        KafkaStreams app = rig.start(mode, builder -> {
            windows(builder.stream("other"));
            retried(builder.stream("in")).to("other");
        });
        catchUp(app);
        assertThat(app.endInput(ofMillis(300))).isFalse();
        isFailing.set(false);
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        expectWindows("0", "0");
    }

    @Test
    void windowsWaitForTheRetryOfACallThatAWatermarkHasCaused() {
        write("in", 1, 1000);
        rig.start(
                Mode.EMBEDDED,
                builder -> windows(held("tumbling", builder)
                        .retry(Retry.after(ofMillis(200)))
                        .mapAsync(
                                (key, value, call) -> isFailing.getAndSet(false)
                                        ? CompletableFuture.<String>failedFuture(new IllegalStateException("later"))
                                        : CompletableFuture.completedFuture(value),
                                Async.perKey())));

        expectWindows("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rowsDoNotExpireBeforeHeldRecordsAreJoinedWithThem(boolean isTableFirst) throws Exception {
        rig.lines.writeByKey("other", "k1", "row", 0);
        write("in", 1, 1000);
        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KTable<String, String> first = isTableFirst ? expiring(builder.stream("other")) : null;
            retried(source(builder, "in"))
                    .leftJoin(
                            isTableFirst ? first : expiring(builder.stream("other")),
                            (key, value, row) -> key + " " + row)
                    .to("out");
        }));

        isFailing.set(false);

        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("k1000 null", "k1 row"));
    }

    private static KTable<String, String> expiring(KStream<String, String> rows) {
        return rows.toTable(Materialized.<String, String, StateStore>as("rows").withTtl(ofMillis(50)));
    }

    /** The watermark stops exactly at the held record, which still belongs to the windows that end there. */
    @ParameterizedTest
    @CsvSource({"sessions,90", "sliding,100"})
    void suppressWaitsForARecordAtTheWatermark(String how, long firstMs) throws Exception {
        rig.lines.writeByKey("in", "k0", "v", firstMs);
        rig.lines.writeByKey("in", "k1", "v", 100);
        write("in", 1000);
        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KGroupedStream<String, String> all = retried(source(builder, "in")).groupBy((key, value) -> value);
            KTable<Windowed<String>, Long> counts = how.equals("sessions")
                    ? all.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ofMillis(10)))
                            .count()
                    : all.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(ofMillis(10)))
                            .count();
            counts.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                    .toStream()
                    .map((key, count) -> KeyValue.pair("", "" + count))
                    .to("out");
        }));

        isFailing.set(false);

        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("2"));
    }

    @Test
    void aRecordAtTheWatermarkIsNotLateInAJoin() throws Exception {
        write("in", 1, 30);
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(in.join(
                    retried(in), (left, right) -> left, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ZERO)));
        });
        catchUp(app);

        isFailing.set(false);

        expectWindows("0");
        assertThat(app.droppedRecords()).isEmpty();
    }

    @Test
    void windowsWaitForCallsOfOtherTasksWhoseResultsLeadBack() {
        write("in", 1, 30);
        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(in.repartition()
                    .<String>mapAsync((key, value, call) -> CompletableFuture.completedFuture(value))
                    .repartition()
                    .merge(in.filter((key, value) -> false)));
        });

        expectWindows("0");
    }

    @Test
    void theEndOfTheInputWaitsForDeletionsThatTakeSeveralCommits() throws Exception {
        rig.lines.writeKeys("in", 45_000);
        write("in", 1000);
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> expiring(source(builder, "in"))
                        .toStream()
                        .groupBy((key, value) -> "")
                        .windowedBy(WIDE)
                        .emitStrategy(ONCE)
                        .count()
                        .toStream()
                        .map((key, count) -> KeyValue.pair("", "" + count))
                        .to("out"));
        catchUp(app);

        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();

        assertThat(rig.lines.values("out")).containsExactly("90000", "1");
    }

    @Test
    void deletionsOfExpiredRowsAreMergedWithTheirInput() {
        write("in", 1, 30);

        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(expiring(in).toStream().repartition().merge(in));
        });

        eventually(() -> assertThat(rig.lines.values("out")).startsWith("0"));
    }

    @Test
    void lookupsInExpiringRowsAreMergedWithTheirInput() {
        write("in", 1, 30);

        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(in.join(expiring(in), (value, row) -> row).repartition().merge(in));
        });

        expectWindows("0");
    }

    @Test
    void windowsWaitForOtherPartitionsWhoseRecordsLeadBack() throws Exception {
        rig.client.createTopic("two", 2, Map.of());
        rig.lines.writeByKey("two", "a", "v", 30);
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = builder.stream(
                    "two", Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(Watermarks.ascending()));
            windows(in.selectKey((key, value) -> "a").repartition().merge(in.filter((key, value) -> false)));
        });
        catchUp(app);

        // This key belongs to the other partition.
        rig.lines.writeByKey("two", "d", "v", 1);
        rig.lines.writeByKey("two", "d", "v", 30);

        expectWindows("0");
    }

    @Test
    void otherBranchesDoNotWait() {
        write("in", 1, 30);
        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(retried(in).repartition());
            windows(in.repartition());
        });
        expectWindows("0");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void theEndOfTheInputWaitsForRetriesBeforeWindows(Mode mode) throws Exception {
        write("in", 1, 30);
        KafkaStreams app = rig.start(
                mode, builder -> windows(retried(source(builder, "in")).repartition()));
        catchUp(app);
        assertThat(app.endInput(ofMillis(300))).isFalse();

        isFailing.set(false);
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        expectWindows("0", "30");
    }

    @Test
    void otherRetriesAreLeftToTheNextRun() throws Exception {
        write("in", 1);
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(in);
            retried(in).to("other");
            retried(in).to((key, value, context) -> "other");
        });
        catchUp(app);
        var logger = (Logger) LoggerFactory.getLogger(EndOfInput.class);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        logger.addAppender(logged);
        try {
            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        } finally {
            logger.detachAppender(logged);
        }
        assertThat(logged.list)
                .hasSize(2)
                .allMatch(event -> event.getFormattedMessage().contains("records still wait in"));
    }

    @Test
    void aPunctuationPrecedesTheWindowsBehindIt() {
        write("in", 1, 30);
        rig.start(
                Mode.EMBEDDED,
                builder -> windows(source(builder, "in")
                        .processValues(() -> new FixedKeyProcessor<String, String, String>() {
                            private final List<FixedKeyRecord<String, String>> batch = new ArrayList<>();

                            @Override
                            public void init(FixedKeyProcessorContext<String, String> context) {
                                context.schedule(ofMillis(10), PunctuationType.STREAM_TIME, timeMs -> {
                                    if (timeMs >= 10) {
                                        batch.forEach(context::forward);
                                        batch.clear();
                                    }
                                });
                            }

                            @Override
                            public void process(FixedKeyRecord<String, String> record) {
                                batch.add(record);
                            }
                        })));
        expectWindows("0");
    }

    @Test
    void windowsWaitForTheDeletionsOfExpiredRows() {
        write("in", 1, 1000);
        rig.start(
                Mode.EMBEDDED,
                builder -> windows(source(builder, "in")
                        .toTable(Materialized.<String, String, StateStore>as("rows")
                                .withTtl(ofMillis(50)))
                        .toStream()));
        expectWindows("0", "50");
    }

    @Test
    void heldRecordsAreMergedWithTheirInput() throws Exception {
        write("in", 1, 30);
        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = source(builder, "in");
            windows(retried(in).repartition().merge(in.filter((key, value) -> false)));
        }));

        isFailing.set(false);

        expectWindows("0");
    }

    @Test
    void heldRecordsMustNotLeadBackToTasksThatCannotBeSplit() {
        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, builder -> {
                    KStream<String, String> in = source(builder, "in").mapValues(String::trim);
                    windows(retried(in).repartition().merge(in));
                }))
                .hasMessageContainingAll("leads back", "repartition()");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void aWatermarkThatClosesOnlyEmptyWindowsIsCommittedBeforeTheStoresAreWritten(Rig.Mode mode) {
        KafkaStreams app = rig.start(
                mode,
                builder -> windows(builder.stream(
                        "in",
                        Consumed.with(Serdes.String(), Serdes.String())
                                .withWatermarks(Watermarks.ascending()
                                        .idleAfter(ofMillis(1))
                                        .thenByWallClock()))),
                "default.dsl.store",
                "rocksDB",
                "state.flush.interval.ms",
                200);
        write("in", 1);

        expectWindows("0");
        await().during(ofMillis(1_200))
                .atMost(Rig.TIMEOUT)
                .untilAsserted(() -> assertThat(app.failure()).isNull());
    }
}

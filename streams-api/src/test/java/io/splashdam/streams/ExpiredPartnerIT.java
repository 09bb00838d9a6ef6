package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A join finds the partner of a pending window, although that partner has expired. Other records for expired windows are late
 * (docs/internals/order.md#holds).
 */
class ExpiredPartnerIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({
        "time, suppress",
        "time, onClose",
        "time, timeLimit",
        "sliding, suppress",
        "session, suppress",
        "session, onClose"
    })
    void finalResultOfAQuietInputIsJoined(String windows, String release) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            Consumer<StreamsBuilder> topology = builder -> {
                KTable<Windowed<String>, String> orders = reduce(builder, "in", windows, release.equals("onClose"));
                orders = switch (release) {
                    case "suppress" -> orders.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
                    case "timeLimit" ->
                        orders.suppress(Suppressed.untilTimeLimit(Duration.ofMinutes(12), BufferConfig.unbounded()));
                    default -> orders;
                };
                orders.toStream()
                        .leftJoin(
                                reduce(builder, "payments", windows, false), (order, payment) -> order + " " + payment)
                        .selectKey((window, joined) -> window.key())
                        .to("out");
            };
            rig.create("payments");
            rig.lines.writeByKey("in", "k", "order", 70_000);
            rig.lines.writeByKey("payments", "k", "payment", 70_000);

            if (release.equals("timeLimit")) {
                // The window has expired on both sides before it is released.
                runWith(rig, topology, "in", 500_000);
            }
            runWith(rig, topology, "payments", 600_000);
            runWith(rig, topology, "payments", 700_000);
            runWith(rig, topology, "in", 800_000);

            assertThat(rig.lines.values("out")).containsExactly("order payment");
        }
    }

    @Test
    void updateWithinALongerGracePeriodIsJoined() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            Consumer<StreamsBuilder> topology = builder -> {
                Consumed<String, String> consumed =
                        Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(Watermarks.ascending());
                builder.stream("in", consumed)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, Duration.ofDays(3)))
                        .reduce(String::concat)
                        .join(
                                builder.stream("payments", consumed)
                                        .groupByKey()
                                        .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                                        .reduce(String::concat),
                                (order, payment) -> order + " " + payment)
                        .toStream((window, joined) -> window.key())
                        .to("out");
            };
            rig.create("payments");
            rig.lines.writeByKey("payments", "k", "payment", 70_000);
            rig.lines.writeByKey("in", "other", "x", 2 * DAY_MS);
            runWith(rig, topology, "payments", 2 * DAY_MS);

            rig.lines.writeByKey("in", "k", "order", 70_000);
            runWith(rig, topology, "payments", 2 * DAY_MS);

            assertThat(rig.lines.values("out")).contains("order payment");
        }
    }

    @Test
    void delayedSessionIsJoinedWithItsOwnTableAfterRestarts() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            Consumer<StreamsBuilder> topology = builder -> {
                KTable<Windowed<String>, String> sessions = reduce(builder, "in", "session", false);
                sessions.toStream()
                        .filter((window, order) -> "order".equals(order))
                        .delayUntil((window, order) -> Instant.now().plusSeconds(3))
                        .leftJoin(sessions, (earlier, present) -> earlier + " " + present)
                        .selectKey((window, joined) -> window.key())
                        .to("out");
            };
            rig.lines.writeByKey("in", "k", "order", 70_000);
            runWith(rig, topology, "in", 600_000);
            runWith(rig, topology, "in", 700_000);

            rig.start(Mode.EMBEDDED, topology, "default.dsl.store", "rocksDB");

            Rig.eventually(() -> assertThat(rig.lines.values("out")).isNotEmpty());
            assertThat(rig.lines.values("out")).containsExactly("order order");
        }
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, rocksDB", "EMBEDDED, in_memory"})
    void heldWindowOutlastsAWeekOfTheOtherInput(Mode mode, String store) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            Consumer<StreamsBuilder> topology = builder -> finalResults(builder, "in")
                    .join(finalResults(builder, "payments"), (order, payment) -> order + " " + payment)
                    .toStream((window, joined) -> window.key())
                    .to("out");
            Object[] settings = {"default.dsl.store", store, "repartition.purge.interval.ms", 0};
            rig.create("payments");
            rig.lines.writeByKey("in", "k", "order", 70_000);
            rig.lines.writeByKey("payments", "k", "payment", 70_000);
            try (KafkaStreams app = rig.start(mode, topology, settings)) {
                for (int day = 1; day <= 7; day++) {
                    rig.lines.writeByKey("payments", "other", "x", day * DAY_MS);
                    Rig.catchUp(app);
                }
            }

            rig.lines.writeByKey("in", "other", "x", 7 * DAY_MS);
            try (KafkaStreams app = rig.start(mode, topology, settings)) {
                Rig.catchUp(app);
                assertThat(rig.lines.values("out")).containsExactly("order payment");
                assertThat(app.droppedRecords()).isEmpty();

                for (int i = 0; i < 3; i++) {
                    rig.lines.writeByKey("payments", "other", "x", 7 * DAY_MS);
                    Rig.catchUp(app);
                }
                Rig.eventually(() -> assertThat(rig.client.beginningOffset("app-payments-changelog", 0))
                        .as("the changelog is purged when nothing is held")
                        .isPositive());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"STANDALONE, in_memory", "MEMBER, rocksDB"})
    @Tag("soak")
    void heldWindowOutlastsAWeekOfTheOtherInputOverTcp(Mode mode, String store) throws Exception {
        heldWindowOutlastsAWeekOfTheOtherInput(mode, store);
    }

    @ParameterizedTest
    @CsvSource({"time, 23, true", "sliding, 23, true", "session, 23, true", "time, 25, false", "session, 25, false"})
    void inputMayLagByADay(String windows, int hours, boolean isJoined) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            Consumer<StreamsBuilder> topology = builder -> reduce(builder, "in", windows, false)
                    .leftJoin(reduce(builder, "payments", windows, false), (order, payment) -> order + " " + payment)
                    .toStream((window, joined) -> window.key())
                    .filter((key, joined) -> joined != null)
                    .to("out");
            rig.create("payments");
            rig.lines.writeByKey("payments", "k", "payment", 70_000);
            runWith(rig, topology, "payments", Duration.ofHours(hours).toMillis());

            rig.lines.writeByKey("in", "k", "order", 70_000);
            KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "default.dsl.store", "rocksDB");
            Rig.catchUp(app);

            assertThat(rig.lines.values("out")).isEqualTo(isJoined ? List.of("order payment") : List.of());
            assertThat(app.droppedRecords()).hasSize(isJoined ? 0 : 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"time, false", "time, true", "session, false", "session, true"})
    void lookupAfterTheRetentionIsLate(String windows, boolean restarts) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            boolean isTime = windows.equals("time");
            Serde<Windowed<String>> keys = isTime
                    ? WindowedSerdes.timeWindowedSerdeFrom(String.class, MINUTE.toMillis())
                    : WindowedSerdes.sessionWindowedSerdeFrom(String.class);
            Consumer<StreamsBuilder> topology = builder -> builder.stream(
                            "in", Consumed.with(Serdes.String(), Serdes.String()))
                    .selectKey((key, time) -> new Windowed<>(key, window(Long.parseLong(time), isTime ? 60_000 : 0)))
                    .leftJoin(
                            reduce(builder, "payments", windows, false),
                            (time, payment) -> time + " " + payment,
                            Joined.with(keys, Serdes.String(), null))
                    .selectKey((window, joined) -> window.key())
                    .to("out");
            rig.create("payments");
            rig.lines.writeByKey("payments", "k", "expired", 480_000);
            rig.lines.writeByKey("payments", "k", "retained", 600_000);
            rig.lines.writeByKey("payments", "other", "x", 660_000);
            KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "default.dsl.store", "rocksDB");
            Rig.catchUp(app);
            if (restarts) {
                app.close();
                app = rig.start(Mode.EMBEDDED, topology, "default.dsl.store", "rocksDB");
            }

            for (String time : List.of("480000", "600000", "660000")) {
                rig.lines.writeByKey("in", "k", time, 700_000);
            }
            Rig.catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("600000 retained", "660000 null");
            assertThat(app.droppedRecords()).singleElement().satisfies(dropped -> {
                assertThat(dropped.cause()).isEqualTo(DroppedRecords.Cause.LATE);
                assertThat(dropped.count()).isOne();
                assertThat(dropped.remedy()).contains("withRetention");
            });
        }
    }

    @Test
    void newJoinReportsTheWindowsThatWereDeletedBefore() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("payments");
            rig.lines.writeByKey("payments", "k", "deleted", 70_000);
            rig.lines.writeByKey("payments", "k", "retained", 600_000);
            runWith(rig, builder -> named(builder, "payments"), "payments", 600_000);
            runWith(rig, builder -> named(builder, "payments"), "payments", 600_000);

            rig.lines.writeByKey("in", "k", "first", 70_000);
            rig.lines.writeByKey("in", "k", "second", 600_000);
            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> {
                        KTable<Windowed<String>, String> paid = named(builder, "payments");
                        reduce(builder, "in", "time", false)
                                .toStream()
                                .leftJoin(paid, (order, payment) -> order + " " + payment)
                                .selectKey((window, joined) -> window.key())
                                .to("out");
                    },
                    "default.dsl.store",
                    "rocksDB");
            Rig.catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("second retained");
            assertThat(app.droppedRecords()).extracting(DroppedRecords::count).containsExactly(1L);
        }
    }

    @Test
    void deletionIsJoinedWithAnExpiredWindow() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("payments");
            rig.lines.writeByKey("payments", "k", "payment", 70_000);
            rig.lines.writeByKey("in", "k", "order", 70_001);
            rig.lines.writeByKey("payments", "other", "x", 600_000);
            rig.lines.writeByKey("in", "k", "cancel", 600_001);

            Rig.catchUp(rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .map((key, order) -> KeyValue.pair(
                                    new Windowed<>(key, window(60_000, 60_000)), order.equals("cancel") ? null : order))
                            .toTable(Materialized.with(
                                    WindowedSerdes.timeWindowedSerdeFrom(String.class, 60_000), Serdes.String()))
                            .join(reduce(builder, "payments", "time", false), (order, payment) -> order + " " + payment)
                            .toStream((window, joined) -> window.key())
                            .filter((key, joined) -> key.equals("k"))
                            .mapValues(joined -> joined == null ? "deleted" : joined)
                            .to("out")));

            assertThat(rig.lines.values("out")).containsExactly("order payment", "deleted");
        }
    }

    @Test
    void releasedWindowKeepsItsPartnerDuringACall() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            CompletableFuture<String> call = new CompletableFuture<>();
            Consumer<StreamsBuilder> topology = builder -> finalResults(builder, "in")
                    .toStream()
                    .mapAsync((window, order, id) -> call)
                    .leftJoin(reduce(builder, "payments", "time", false), (order, payment) -> order + " " + payment)
                    .selectKey((window, joined) -> window.key())
                    .to("out");
            rig.create("payments");
            rig.lines.writeByKey("in", "k", "order", 70_000);
            rig.lines.writeByKey("payments", "k", "payment", 70_000);
            rig.lines.writeByKey("payments", "other", "x", 600_000);
            rig.lines.writeByKey("in", "other", "x", 700_000);
            KafkaStreams app = rig.start(Mode.EMBEDDED, topology);
            Rig.eventually(() -> assertThat(
                            Embedded.on(rig.splashdam).unwrap(LogClient.class).committedOffsets("app"))
                    .containsEntry(new TopicPartition("in", 0), 2L));

            call.complete("order");

            Rig.catchUp(app);
            assertThat(rig.lines.values("out")).containsExactly("order payment");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void foreignKeyJoinKeepsWindowsThatHaveExpired(boolean isCopied) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "tea", "3", 0);
            rig.lines.writeByKey("in", "k", "tea", 70_000);
            rig.lines.writeByKey("in", "other", "coffee", 7_000_000);
            rig.lines.writeByKey("prices", "tea", "4", 8_000_000);

            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
                KTable<Windowed<String>, String> orders = reduce(builder, "in", "time", false);
                (isCopied ? orders.toStream().toTable() : orders)
                        .join(
                                builder.<String, String>table("prices"),
                                item -> item,
                                (item, price) -> item + " " + price)
                        .toStream((window, joined) -> window.key())
                        .to("out");
            });

            Rig.catchUp(app);
            assertThat(rig.lines.values("out")).containsExactly("tea 3", "tea 4");
        }
    }

    private static Window window(long startMs, long sizeMs) {
        return new Window(startMs, startMs + sizeMs) {
            @Override
            public boolean overlap(Window other) {
                throw new UnsupportedOperationException();
            }
        };
    }

    private static KTable<Windowed<String>, String> finalResults(StreamsBuilder builder, String topic) {
        return named(builder, topic).suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
    }

    /** Returns windows whose store has the name of the topic. */
    private static KTable<Windowed<String>, String> named(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .reduce(String::concat, Materialized.as(topic));
    }

    /** Processes one more record in a run of its own. A store deletes its expired windows at the latest when it is closed. */
    private static void runWith(Rig rig, Consumer<StreamsBuilder> topology, String topic, long timestampMs)
            throws InterruptedException {
        rig.lines.writeByKey(topic, "other", "x", timestampMs);
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "default.dsl.store", "rocksDB")) {
            Rig.catchUp(app);
        }
    }

    private static KTable<Windowed<String>, String> reduce(
            StreamsBuilder builder, String topic, String windows, boolean isOnClose) {
        KGroupedStream<String, String> grouped = builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey();
        EmitStrategy emit = isOnClose ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        return switch (windows) {
            case "time" ->
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                        .emitStrategy(emit)
                        .reduce(String::concat);
            case "sliding" ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(MINUTE, Duration.ofSeconds(1)))
                        .emitStrategy(emit)
                        .reduce(String::concat);
            default ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                        .emitStrategy(emit)
                        .reduce(String::concat);
        };
    }
}

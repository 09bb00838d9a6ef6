package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A join finds the partner of a pending window, although that partner has expired (ADR 124). */
class ExpiredPartnerIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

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
        try (Rig rig = new Rig(temp)) {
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
        try (Rig rig = new Rig(temp)) {
            Consumer<StreamsBuilder> topology = builder -> {
                Consumed<String, String> consumed =
                        Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(Watermarks.ascending());
                builder.stream("in", consumed)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, Duration.ofHours(1)))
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
            rig.lines.writeByKey("in", "other", "x", 600_000);
            runWith(rig, topology, "payments", 700_000);

            rig.lines.writeByKey("in", "k", "order", 70_000);
            runWith(rig, topology, "payments", 800_000);

            assertThat(rig.lines.values("out")).contains("order payment");
        }
    }

    @Test
    void delayedSessionIsJoinedWithItsOwnTableAfterRestarts() throws Exception {
        try (Rig rig = new Rig(temp)) {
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

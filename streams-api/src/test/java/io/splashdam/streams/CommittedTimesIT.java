package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.time.CommitMetadata;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the times that are committed with the offsets while a record is held (ADRs 123 and 124). */
class CommittedTimesIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0"));
        rig.create("payments", "released");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /**
     * The earlier topology has committed no hold for a new repartition topic. If the postponed time moved with the store,
     * it would close the window of the held record.
     */
    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "MEMBER, false"})
    void heldRecordReachesAWindowThatHasMovedToAnotherTask(Mode mode, boolean wasRepartitioned) throws Exception {
        List.of(100, 200, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));
        Duration delay = Duration.ofSeconds(3);
        try (KafkaStreams app = rig.start(mode, builder -> finalResults(delayed(builder, delay), wasRepartitioned))) {
            Rig.catchUp(app);
        }

        rig.start(mode, builder -> finalResults(delayed(builder, delay), !wasRepartitioned));
        Rig.eventually(() -> assertThat(rig.lines.values("released")).contains("100"));
        rig.lines.writeByKey("in", "k", "400", 400);

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("100", "200", "300"));
    }

    /** The data of {@code ReleasedDataIT} lacks these entries. Another name would lose them in an upgrade. */
    @Test
    void entriesHaveTheNamesOfTheFirstRelease() throws Exception {
        List.of(100, 200, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));
        rig.lines.writeByKey("payments", "k", "payment", 100);

        rig.start(
                Mode.MEMBER,
                builder -> {
                    KStream<String, String> orders =
                            delayed(builder, Duration.ofDays(1)).repartition();
                    finalResults(orders, false);
                    join(orders, builder.stream("payments"));
                },
                "exchange",
                "packed");

        LogClient log = Embedded.on(rig.splashdam).unwrap(LogClient.class);
        Rig.eventually(() -> assertThat(
                        log.committedMetadata("app", log.committedOffsets("app").keySet())
                                .values())
                .flatExtracting(text -> CommitMetadata.decode(text).emittedMs().keySet())
                .contains("#held", hashed("final postponed"), hashed("paid joined")));
    }

    private static String hashed(String name) {
        return "~" + Integer.toUnsignedString(name.hashCode(), 36);
    }

    /** Delays only the first record. */
    private static KStream<String, String> delayed(StreamsBuilder builder, Duration delay) {
        return builder.<String, String>stream("in")
                .delayUntil((key, order) -> order.equals("100") ? Instant.now().plus(delay) : Instant.EPOCH);
    }

    private static void finalResults(KStream<String, String> orders, boolean isRepartitioned) {
        orders.to("released");
        windows(isRepartitioned ? orders.repartition() : orders, "final", EmitStrategy.onWindowClose())
                .toStream((window, order) -> window.key())
                .to("out");
    }

    private static void join(KStream<String, String> orders, KStream<String, String> payments) {
        windows(orders, "ordered", EmitStrategy.onWindowUpdate())
                .toStream()
                .leftJoin(windows(payments, "paid", EmitStrategy.onWindowUpdate()), (order, payment) -> order + payment)
                .selectKey((window, joined) -> window.key())
                .to("out");
    }

    private static KTable<Windowed<String>, String> windows(
            KStream<String, String> stream, String store, EmitStrategy emit) {
        return stream.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(emit)
                .reduce(String::concat, Materialized.as(store));
    }
}

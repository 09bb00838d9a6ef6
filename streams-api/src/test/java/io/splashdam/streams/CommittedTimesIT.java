package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the times that are committed with the offsets while a record is held (docs/internals/order.md#holds). */
class CommittedTimesIT {
    private Rig rig;
    private boolean isScaledOut;

    @BeforeEach
    void open(@TempDir Path temp) {
        // With this delay, all threads get a task in the first assignment.
        rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "500")).withoutWait();
        rig.create("payments", "released");
        List.of(100, 200, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void heldRecordReachesItsWindowAfterAChangeOfTheExchange() throws Exception {
        scaleOut(builder -> finalResults(held(builder.stream("in")).repartition()));

        assertWindows("100", "200");
    }

    @Test
    void timeOfAnotherWriterOfTheTopicDoesNotEndTheHold() throws Exception {
        scaleOut(builder -> {
            KStream<String, String> orders = builder.stream("in");
            delayed(orders.filter((key, order) -> false), Duration.ZERO).to("released");
            held(orders.repartition()).to("released");
            finalResults(builder.stream("released"));
        });

        assertWindows("100", "200");
    }

    /** The time that the hold has postponed moves with the store, so the windows close without a further record. */
    @Test
    void heldRecordReachesItsWindowBehindANewRepartitioning() throws Exception {
        scaleOut(builder -> {
            KStream<String, String> orders = held(builder.stream("in"));
            orders.to("released");
            finalResults(isScaledOut ? orders.repartition() : orders);
        });

        assertWindows("100", "200");
    }

    @Test
    void postponedTimeMovesIntoALocalExchange() throws Exception {
        Consumer<StreamsBuilder> topology = builder -> finalResults(
                delayed(builder.stream("in"), Duration.ofSeconds(1)).repartition());
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "exchange", "packed")) {
            Rig.catchUp(app);
        }

        rig.start(Mode.EMBEDDED, topology, "exchange", "local");

        assertWindows("100", "200");
    }

    /** The orders lag by more than a day, so the join has given up the window of time 400, which its store still has. */
    @Test
    void lookupStaysLateBehindANewRepartitioning() throws Exception {
        List<Long> timesMs = List.of(400L, Duration.ofDays(1).toMillis() + 1_000);
        timesMs.forEach(timeMs -> rig.lines.writeByKey("payments", "k", " paid", timeMs));
        try (KafkaStreams app =
                rig.start(Mode.EMBEDDED, builder -> join(builder.stream("in"), builder.stream("payments")))) {
            Rig.catchUp(app);
        }
        timesMs.forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));

        // A commit before the lookup would calculate the limit again.
        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> join(
                        builder.<String, String>stream("in").repartition(),
                        builder.<String, String>stream("payments").repartition()),
                "commit.interval.ms",
                1_000));

        assertThat(rig.lines.values("out")).contains("86401000 paid").noneMatch(result -> result.startsWith("400"));
    }

    /** The instances do not trust each other's times while both run. */
    @Test
    void rollingChangeOfTheLineageEndsItsWait(@TempDir Path second) throws Exception {
        // Both versions have the same topics and stores. Only the route to the topic "released" differs.
        Consumer<StreamsBuilder> before = builder -> {
            KStream<String, String> orders = delayed(builder.stream("in"), Duration.ofSeconds(2));
            finalResults(orders.repartition());
            orders.to("released");
        };
        Consumer<StreamsBuilder> after = builder -> {
            finalResults(delayed(builder.stream("in"), Duration.ofSeconds(2)).repartition());
            builder.stream("in").to("released");
        };
        try (KafkaStreams old = rig.start(Mode.MEMBER, before, "heartbeat.interval.ms", 100)) {
            Rig.catchUp(old);
            KafkaStreams next =
                    rig.start(Mode.MEMBER, after, "heartbeat.interval.ms", 100, "state.dir", second.toString());
            assertThat(next.await(KafkaStreams.State.RUNNING, Rig.TIMEOUT)).isTrue();
        }

        assertWindows("100", "200");
    }

    /** The second task reads only from memory, so it has no offset with which to commit its time. */
    @Test
    void readerDoesNotWaitForATaskWithoutOffsets() {
        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> orders = builder.stream("in");
            KStream<String, String> none = orders.filter((key, order) -> false);
            delayed(orders.merge(none.repartition(Repartitioned.numberOfPartitions(2))), Duration.ZERO)
                    .to("released");
            finalResults(builder.stream("released"));
        });

        assertWindows("100", "200");
    }

    /** The names are part of the stored format. */
    @Test
    void entriesHaveTheirStoredNames() throws Exception {
        rig.lines.writeByKey("payments", "k", "payment", 100);

        rig.start(
                Mode.MEMBER,
                builder -> {
                    KStream<String, String> orders =
                            delayed(builder.stream("in"), Duration.ofDays(1)).repartition();
                    finalResults(orders);
                    join(orders, builder.stream("payments"));
                },
                "exchange",
                "packed");

        LogClient log = Embedded.on(rig.splashdam).unwrap(LogClient.class);
        Rig.eventually(() -> assertThat(
                        log.committedMetadata("app", log.committedOffsets("app").keySet())
                                .values())
                .flatExtracting(text -> CommitMetadata.decode(text).emittedMs().keySet())
                .contains("#held", "#routes", hashed("final postponed"), hashed("paid joined")));
    }

    /** Processes the orders with {@code exchange=local}, and continues with a thread for each task. */
    private void scaleOut(Consumer<StreamsBuilder> topology) throws InterruptedException {
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology)) {
            Rig.catchUp(app);
        }
        isScaledOut = true;
        rig.start(Mode.MEMBER, topology, "exchange", "packed", "num.stream.threads", 3);
    }

    private KStream<String, String> held(KStream<String, String> orders) {
        return delayed(orders, Duration.ofSeconds(2)).processValues(() -> new SlowStart(isScaledOut ? 2_000 : 0));
    }

    private void assertWindows(String... expected) {
        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly(expected));
    }

    /** Delays the first commit of its task, as a restore does. */
    private static final class SlowStart extends ContextualFixedKeyProcessor<String, String, String> {
        private final long delayMs;

        SlowStart(long delayMs) {
            this.delayMs = delayMs;
        }

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            super.init(context);
            new CompletableFuture<>()
                    .completeOnTimeout(this, delayMs, TimeUnit.MILLISECONDS)
                    .join();
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context().forward(record);
        }
    }

    private static String hashed(String name) {
        return "~" + Integer.toUnsignedString(name.hashCode(), 36);
    }

    /** Delays only the first record. */
    private static KStream<String, String> delayed(KStream<String, String> orders, Duration delay) {
        return orders.delayUntil(
                (key, order) -> order.equals("100") ? Instant.now().plus(delay) : Instant.EPOCH);
    }

    private static void finalResults(KStream<String, String> orders) {
        windows(orders, "final", EmitStrategy.onWindowClose())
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

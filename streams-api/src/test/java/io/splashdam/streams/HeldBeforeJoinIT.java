package io.splashdam.streams;

import static io.splashdam.streams.LateJoinIT.price;
import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Time waits for a record that is held before a join, but only where that record can have an effect. */
class HeldBeforeJoinIT {
    @TempDir
    Path temp;

    /** Holds records with small timestamps for a moment. A delay counts from the timestamp. */
    private static KStream<String, String> delayed(KStream<String, String> stream) {
        return stream.delay(Duration.ofMillis(System.currentTimeMillis() + 1_500));
    }

    static void writeFinalWindows(KStream<String, String> stream) {
        stream.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(String::concat)
                .toStream((window, order) -> window.key())
                .to("out");
    }

    private static KStream<String, String> held(StreamsBuilder builder, String holder) {
        KStream<String, String> orders = builder.stream("in");
        Duration wait = Duration.ofMillis(10);
        return switch (holder) {
            case "leftJoin" ->
                orders.leftJoin(
                        builder.stream("others"),
                        (order, other) -> order,
                        JoinWindows.ofTimeDifferenceWithNoGrace(wait));
            case "delay" -> delayed(orders);
            case "suppress" ->
                orders.toTable()
                        .suppress(Suppressed.untilTimeLimit(wait, Suppressed.BufferConfig.unbounded()))
                        .toStream();
            case "final results" ->
                orders.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(wait))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)
                        .toStream((window, order) -> window.key())
                        .repartition(Repartitioned.with(Serdes.String(), Serdes.String()));
            default ->
                orders.leftJoin(
                        builder.table(
                                "others",
                                Materialized.<String, String>as(
                                        Stores.persistentVersionedKeyValueStore("others", Duration.ofHours(1)))),
                        (order, other) -> order,
                        Joined.<String, String, String>as("other").withGracePeriod(wait));
        };
    }

    @Test
    void historyOfATableWaitsForADelayedRecord() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "order", 110);
            rig.lines.writeByKey("prices", "k", "@2", 200);
            rig.lines.writeByKey("prices", "k", "@3", 900);

            rig.start(Mode.EMBEDDED, builder -> price(builder, held(builder, "delay")));

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("order@1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leftJoin", "suppress", "final results", "grace period"})
    void historyOfATableWaitsForARecordThatTimeReleases(String holder) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "others");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "order", 110);
            rig.lines.writeByKey("prices", "k", "@2", 200);
            rig.lines.writeByKey("prices", "k", "@3", 900);
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> price(builder, held(builder, holder)));
            catchUp(app);

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();

            assertThat(rig.lines.values("out")).containsExactly("order@1");
        }
    }

    /** A hold must not return to its own join through a repartitioning, or reach another reader of a versioned table. */
    @ParameterizedTest
    @CsvSource({"grace period, true, true", "leftJoin, true, false", "delay, true, true", "delay, false, true"})
    void windowsDoNotWaitForARecordThatCannotReachThem(String holder, boolean isVersioned, boolean isJoinedAgain)
            throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "others", "busy");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "held", 101);
            for (int timeMs = 200; timeMs <= 500; timeMs += 100) {
                rig.lines.writeByKey(isJoinedAgain ? "in" : "busy", "k", "" + timeMs, timeMs);
            }

            rig.start(Mode.EMBEDDED, builder -> {
                var versions = Stores.persistentVersionedKeyValueStore("prices", Duration.ofMillis(50));
                KTable<String, String> prices =
                        isVersioned ? builder.table("prices", Materialized.as(versions)) : builder.table("prices");
                KStream<String, String> joined = held(builder, holder).join(prices, (order, price) -> order);
                writeFinalWindows(
                        (isJoinedAgain ? joined.selectKey((key, order) -> key) : builder.<String, String>stream("busy"))
                                .join(prices, String::concat));
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).contains("200@1", "300@1"));
        }
    }

    @Test
    void holdDoesNotRunInACircleThroughTwoTables() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "taxes", "others");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("taxes", "k", "%2", 100);
            List.of(200, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));

            rig.start(Mode.EMBEDDED, builder -> {
                KTable<String, String> prices = builder.table("prices");
                KTable<String, String> taxes = builder.table("taxes");
                writeFinalWindows(held(builder, "delay")
                        .join(prices, String::concat)
                        .selectKey((key, order) -> key)
                        .join(taxes, String::concat));
                builder.<String, String>stream("others")
                        .join(taxes, String::concat)
                        .selectKey((key, order) -> key)
                        .join(prices, String::concat)
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("200@1%2"));
        }
    }

    private static KTable<String, String> table(StreamsBuilder builder, String topic, boolean hasTtl) {
        return hasTtl ? builder.table(topic, expiring(topic)) : builder.table(topic);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holdDoesNotReachOtherReadersOfATable(boolean hasTtl) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "taxes", "others", "busy");
            rig.lines.writeByKey("taxes", "k", "%2", 100);
            rig.lines.writeByKey("in", "k", "held", 101);
            List.of(200, 300).forEach(timeMs -> rig.lines.writeByKey("busy", "k", "" + timeMs, timeMs));

            rig.start(Mode.EMBEDDED, builder -> {
                KTable<String, String> taxes = table(builder, "taxes", hasTtl);
                price(builder, held(builder, "leftJoin").join(taxes, String::concat));
                writeFinalWindows(builder.<String, String>stream("busy").join(taxes, String::concat));
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("200%2"));
        }
    }

    @Test
    void rowDoesNotExpireForADelayedRecordWhenAnotherReaderIsAhead() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "busy");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "held", 101);
            rig.lines.writeByKey("busy", "k", "busy", 900);

            rig.start(Mode.EMBEDDED, builder -> {
                KTable<String, String> prices = table(builder, "prices", true);
                held(builder, "delay")
                        .leftJoin(prices, (order, price) -> order + price)
                        .to("out");
                builder.<String, String>stream("busy")
                        .leftJoin(prices, (order, price) -> order + price)
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactlyInAnyOrder("busynull", "held@1"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void joinOfStreamsBetweenTwoLookupsWaitsForADelayedPartner(boolean hasTtl) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices", "others");
            rig.lines.writeByKey("prices", "k", "@1", 90);
            rig.lines.writeByKey("in", "k", "+order", 99);
            rig.lines.writeByKey("others", "k", "first", 100);
            rig.lines.writeByKey("others", "k", "second", 900);

            rig.start(Mode.EMBEDDED, builder -> {
                KTable<String, String> prices = table(builder, "prices", hasTtl);
                builder.<String, String>stream("others")
                        .leftJoin(
                                held(builder, "delay")
                                        .join(prices, String::concat)
                                        .selectKey((key, order) -> key),
                                (other, order) -> other + order,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)))
                        .selectKey((key, order) -> key)
                        .join(prices, String::concat)
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("first+order@1@1"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordWithoutAValueDoesNotOvertakeTheOtherSideOfAJoin(boolean isLeftDelayed) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("others");
            rig.lines.writeByKey("others", "k", "x", 3);
            rig.lines.writeByKey("in", "k", "x", 5);
            rig.lines.writeByKey("others", "k", "none", 100);

            rig.start(Mode.EMBEDDED, builder -> {
                KStream<String, String> delayed = held(builder, "delay");
                KStream<String, String> others = builder.<String, String>stream("others")
                        .mapValues(value -> value.equals("none") ? null : value);
                (isLeftDelayed ? delayed : others)
                        .join(
                                isLeftDelayed ? others : delayed,
                                String::concat,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)))
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("xx"));
        }
    }

    private static KStream<String, String> withWatermarks(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.<String, String>as(topic).withWatermarks(Watermarks.ascending()));
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> expiring(String store) {
        return Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(store)
                .withTtl(Duration.ofMillis(500));
    }

    /** The names of the stores determine the order in which they are examined. */
    @ParameterizedTest
    @ValueSource(strings = {"lookup", "a", "z"})
    void watermarkDoesNotExpireTheRowOfADelayedRecord(String variant) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "held", 105);
            for (int i = 0; i < 20; i++) {
                rig.lines.writeByKey("prices", "other" + i, "@2", 900);
                rig.lines.writeByKey("in", "other" + i, "later", 900);
            }

            rig.start(Mode.EMBEDDED, builder -> {
                KTable<String, String> prices =
                        withWatermarks(builder, "prices").toTable(expiring(variant));
                KStream<String, String> orders = withWatermarks(builder, "in");
                if (variant.equals("lookup")) {
                    KTable<String, String> copy = prices.mapValues(price -> price, Materialized.as("copy"));
                    delayed(orders.join(copy, (order, price) -> order))
                            .join(prices, String::concat)
                            .to("out");
                } else {
                    prices.join(delayed(orders).toTable(expiring("m")), (price, order) -> order + price)
                            .toStream()
                            .filter((key, row) -> row != null)
                            .to("out");
                }
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).contains("held@1"));
        }
    }

    @Test
    void joinWaitsForARecordThatIsHeldInALoop() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("again");
            rig.lines.writeByKey("again", "k", "+again", 99);
            rig.lines.writeByKey("in", "k", "first", 100);
            rig.lines.writeByKey("in", "k", "second", 200);

            rig.start(Mode.EMBEDDED, builder -> {
                KStream<String, String> joined = builder.<String, String>stream("in")
                        .leftJoin(
                                delayed(builder.stream("again")),
                                (order, again) -> order + again,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)));
                joined.to("out");
                joined.filter((key, order) -> order.isEmpty()).to("again");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("first+again"));
        }
    }

    @Test
    void gracePeriodWaitsForAHeldChangeOfTheTable() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            for (int i = 0; i < 20; i++) {
                rig.lines.writeByKey("prices", "k" + i, "@1", 90);
            }
            rig.lines.writeByKey("in", "k0", "order", 100);
            for (int i = 0; i < 20; i++) {
                rig.lines.writeByKey("in", "k" + i, "", 200);
                rig.lines.writeByKey("prices", "k" + i, "@2", 200);
            }

            rig.start(Mode.EMBEDDED, builder -> {
                Consumed<String, String> timed = Consumed.with(Serdes.String(), Serdes.String())
                        .withWatermarks(Watermarks.outOfOrderness(Duration.ofMillis(5)));
                var versions = Stores.persistentVersionedKeyValueStore("prices", Duration.ofSeconds(1));
                builder.stream("in", timed)
                        .filter((key, order) -> !order.isEmpty())
                        .join(
                                delayed(builder.stream("prices", timed))
                                        .toTable(Materialized.<String, String>as(versions)),
                                String::concat,
                                Joined.<String, String, String>as("priced").withGracePeriod(Duration.ofMillis(10)))
                        .to("out");
            });

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("order@1"));
        }
    }
}

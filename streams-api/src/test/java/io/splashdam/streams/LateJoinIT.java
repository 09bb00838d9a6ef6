package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.WrappedProcessorSupplier;
import io.splashdam.streams.state.Stores;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A late record of a join never becomes a wrong result, neither on a broker nor in the test driver. */
class LateJoinIT {
    @TempDir
    Path temp;

    private static void join(StreamsBuilder builder, boolean isSaving) {
        StreamJoined<String, String, String> joined = StreamJoined.as("paid");
        builder.<String, String>stream("rides")
                .leftJoin(
                        builder.<String, String>stream("payments"),
                        (ride, payment) -> ride + "+" + payment,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(10), Duration.ofMillis(5)),
                        isSaving ? joined.withLateRecords("late") : joined)
                .to("out");
    }

    /** An input such as {@code r:a:10} is a ride with the key a, whose timestamp and value are 10. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case              | saves | input                       | results | saved | dropped
        saved               | true  | p:a:10 r:b:90 p:b:90 r:a:10 | 90+90   | 10    | ''
        dropped             | false | p:a:10 r:b:90 p:b:90 r:a:10 | 90+90   | ''    | LATE
        other side is ahead | true  | p:a:10 p:b:90 r:a:10        | ''      | 10    | ''
        partner is left     | true  | p:a:10 r:b:90 r:a:10        | 10+10   | ''    | LATE_FOR_SOME_WINDOWS
        ride still waits    | true  | r:a:15 p:b:26 p:a:10 p:b:90 | 15+10   | ''    | LATE_FOR_SOME_WINDOWS
        ride is in time     | true  | p:b:35 p:a:10 r:a:20 p:b:90 | 20+10   | ''    | LATE_FOR_SOME_WINDOWS
        no ride is in time  | true  | p:b:36 p:a:10               | ''      | 10    | ''
        within the grace    | false | p:b:25 r:a:10 p:a:20        | 10+20   | ''    | ''
        at the limit        | false | p:a:10 p:b:35 r:a:20        | 20+10   | ''    | ''
        really unpaid       | true  | r:a:10 p:b:26               | 10+null | ''    | ''
        """)
    void rideIsUnpaidOnlyIfItWasInTime(
            String name, boolean saves, String input, String results, String saved, String dropped) throws Exception {
        StreamsBuilder forDriver = new StreamsBuilder();
        join(forDriver, saves);
        Serde<String> text = Serdes.String();
        try (Rig rig = new Rig(temp).withoutWait();
                var driver = new TopologyTestDriver(forDriver.build(), text, text, 0)) {
            rig.create("rides", "payments", "late");
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> join(builder, saves));

            for (String record : input.split(" ", -1)) {
                String[] fields = record.split(":", -1);
                String topic = fields[0].equals("r") ? "rides" : "payments";
                rig.lines.writeByKey(topic, fields[1], fields[2], Long.parseLong(fields[2]));
                catchUp(app);
                driver.createInputTopic(topic, text, text).pipeInput(fields[1], fields[2], Long.parseLong(fields[2]));
            }

            assertThat(String.join(" ", rig.lines.values("out"))).isEqualTo(results);
            assertThat(driver.createOutputTopic("out", text, text).readValuesToList())
                    .isEqualTo(rig.lines.values("out"));
            assertThat(String.join(" ", rig.lines.values("late"))).isEqualTo(saved);
            assertThat(app.savedRecords()).hasSameSizeAs(rig.lines.values("late"));
            assertThat(app.droppedRecords().stream()
                            .map(each -> each.cause().name())
                            .collect(Collectors.joining()))
                    .isEqualTo(dropped);
        }
    }

    private static void chain(StreamsBuilder builder, String path) {
        KStream<String, String> paid = builder.<String, String>stream("rides")
                .leftJoin(
                        builder.<String, String>stream("payments"),
                        (ride, payment) -> ride + "+" + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(100)));
        KStream<String, String> ratings = builder.stream("ratings");
        switch (path) {
            case "repartition" -> paid = paid.repartition();
            case "call" ->
                paid = paid.mapAsync((key, value, call) -> CompletableFuture.supplyAsync(() -> value), Async.ordered());
            case "cycle" -> {
                // Puts both joins into the same task.
                ratings.merge(builder.stream("payments")).foreach((key, value) -> {});
                paid = paid.selectKey((key, value) -> key.toLowerCase(Locale.ROOT));
            }
            case "topic" -> {
                paid.to("paid");
                paid = builder.stream("paid");
            }
            default -> {}
        }
        paid.leftJoin(
                        ratings,
                        (ride, rating) -> ride + "+" + rating,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(5)))
                .to("out");
    }

    /** Unpaid rides leave the first join long after the window of the second one. */
    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, direct",
        "EMBEDDED, repartition",
        "EMBEDDED, call",
        "EMBEDDED, cycle",
        "EMBEDDED, topic",
        "MEMBER, repartition"
    })
    void secondJoinWaitsForTheRecordsThatTheFirstOneHolds(Mode mode, String path) throws Exception {
        try (Rig rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0")).withoutWait()) {
            List.of("rides", "payments", "ratings", "paid")
                    .forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                long timeMs = 10 + 20L * i + 1_000 * (i / 7);
                rig.lines.writeByKey("rides", "k" + i, "" + i, timeMs);
                if (i % 2 == 0) {
                    rig.lines.writeByKey("payments", "k" + i, "$", timeMs + 1);
                }
                if (i % 3 > 0) {
                    rig.lines.writeByKey("ratings", "k" + i, "*", timeMs - 1);
                }
                rig.lines.writeByKey("ratings", "other", "*", timeMs + 19);
                expected.add(i + (i % 2 == 0 ? "+$" : "+null") + (i % 3 > 0 ? "+*" : "+null"));
                if (i == 50) {
                    try (KafkaStreams first = rig.start(mode, builder -> chain(builder, path))) {
                        catchUp(first);
                    }
                }
            }

            KafkaStreams app = rig.start(mode, builder -> chain(builder, path));
            catchUp(app);

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            assertThat(rig.lines.values("out")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(app.droppedRecords()).isEmpty();
        }
    }

    /** With a cycle, the rides have other keys in the first join, so that some move to an earlier task. */
    @ParameterizedTest
    @ValueSource(strings = {"direct", "repartition", "cycle"})
    void secondJoinWaitsOnlyWhileTheFirstOneCanEmitOlderResults(String path) throws Exception {
        StreamsBuilder forDriver = new StreamsBuilder();
        chain(forDriver, path);
        Serde<String> text = Serdes.String();
        try (Rig rig = new Rig(temp).withoutWait();
                var driver = new TopologyTestDriver(forDriver.build(), text, text, 0)) {
            List.of("rides", "payments", "ratings").forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                for (String record :
                        "ratings:9 rides:10 ratings:100 rides:109 payments:300 ratings:301".split(" ", -1)) {
                    String[] fields = record.split(":", -1);
                    String key = (path.equals("cycle") && !fields[0].equals("ratings") ? "K" : "k") + i;
                    long timeMs = 1_000L * i + Long.parseLong(fields[1]);
                    rig.lines.writeByKey(fields[0], key, fields[1], timeMs);
                    driver.createInputTopic(fields[0], text, text).pipeInput(key, fields[1], timeMs);
                }
                expected.addAll(List.of("10+null+9", "109+null+null"));
            }
            // Until then, a task of the first join would still accept old rides.
            for (int i = 0; i < 24; i++) {
                rig.lines.writeByKey("payments", "other" + i, "$", 7_300);
            }

            catchUp(rig.start(Mode.EMBEDDED, builder -> chain(builder, path)));

            assertThat(rig.lines.values("out")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(driver.createOutputTopic("out", text, text).readValuesToList())
                    .isEqualTo(expected);
        }
    }

    static void price(StreamsBuilder builder, KStream<String, String> orders) {
        var versions = Stores.persistentVersionedKeyValueStore("prices", Duration.ofMillis(50));
        orders.leftJoin(
                        builder.table("prices", Materialized.<String, String>as(versions)),
                        (order, price) -> order + price)
                .to("out");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "STANDALONE, true"})
    void rowInTheFutureDoesNotEndTheHistoryOfATable(Mode mode, boolean isStateLost) throws Exception {
        try (Rig rig = new Rig(temp, Map.of("log.message.timestamp.after.max.ms", "" + Long.MAX_VALUE)).withoutWait()) {
            rig.create("prices");
            long nextYearMs = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
            rig.lines.writeByKey("prices", "a", "@1", 100);
            rig.lines.writeByKey("prices", "a", "@9", nextYearMs);
            rig.lines.writeByKey("prices", "a", "@2", 110);
            rig.lines.writeByKey("prices", "b", "@3", 120);
            try (KafkaStreams first = rig.start(mode, builder -> price(builder, builder.stream("in")))) {
                catchUp(first);
            }
            List.of("a", "b", "c").forEach(key -> rig.lines.writeByKey("in", key, key, 130));
            rig.lines.writeByKey("in", "a", "earlier", 105);
            rig.lines.writeByKey("in", "c", "late", 69);

            KafkaStreams app = rig.start(
                    mode,
                    builder -> price(builder, builder.stream("in")),
                    "state.dir",
                    temp.resolve(isStateLost ? "new" : "").toString());
            catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("a@2", "b@3", "cnull", "earlier@1");
        }
    }

    @Test
    void recordBeforeTheHistoryOfATableIsLateInsteadOfUnmatched() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@5", 0);
            rig.lines.writeByKey("prices", "k", "@6", 90);
            rig.lines.writeByKey("in", "k", "new", 100);
            rig.lines.writeByKey("in", "k", "old", 10);

            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> price(builder, builder.stream("in")));
            catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("new@6");
            assertThat(app.droppedRecords())
                    .extracting(DroppedRecords::cause)
                    .containsExactly(DroppedRecords.Cause.LATE);
        }
    }

    private static void priceAfterGracePeriod(StreamsBuilder builder, boolean hasWatermarks) {
        var versions = Stores.persistentVersionedKeyValueStore("prices", Duration.ofMillis(50));
        Consumed<String, String> orders = Consumed.as("orders");
        builder.stream(
                        "in",
                        hasWatermarks ? orders.withWatermarks(Watermarks.outOfOrderness(Duration.ofMillis(5))) : orders)
                .join(
                        builder.table("prices", Materialized.<String, String>as(versions)),
                        (order, price) -> order + price,
                        Joined.<String, String, String>as("priced").withGracePeriod(Duration.ofMillis(20)))
                .to("out");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "STANDALONE, false"})
    void recordInItsGracePeriodIsJoinedBeforeTheHistoryEnds(Mode mode, boolean hasWatermarks) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "first", 110);
            rig.lines.writeByKey("in", "k", "second", 111);
            // The history now begins at 110, so a correction for that time is still accepted.
            rig.lines.writeByKey("prices", "k", "@3", 160);
            rig.lines.writeByKey("prices", "k", "@2", 110);
            try (KafkaStreams first = rig.start(mode, builder -> priceAfterGracePeriod(builder, hasWatermarks))) {
                catchUp(first);
                assertThat(rig.lines.values("out")).isEmpty();
            }
            rig.lines.writeByKey("prices", "k", "@4", 900);

            KafkaStreams app = rig.start(mode, builder -> priceAfterGracePeriod(builder, hasWatermarks));
            catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("first@2", "second@2");
            assertThat(app.droppedRecords()).isEmpty();
        }
    }

    /** Appends "!" to the results of the join. */
    public static final class Exclaiming implements ProcessorWrapper {
        @Override
        public <K, V, K2, V2> WrappedProcessorSupplier<K, V, K2, V2> wrapProcessorSupplier(
                String name, ProcessorSupplier<K, V, K2, V2> supplier) {
            return name.equals("priced") ? () -> exclaiming(supplier.get()) : ProcessorWrapper.asWrapped(supplier);
        }

        @Override
        public <K, V, V2> WrappedFixedKeyProcessorSupplier<K, V, V2> wrapFixedKeyProcessorSupplier(
                String name, FixedKeyProcessorSupplier<K, V, V2> supplier) {
            return ProcessorWrapper.asWrappedFixedKey(supplier);
        }

        @SuppressWarnings("unchecked")
        private static <K, V, K2, V2> Processor<K, V, K2, V2> exclaiming(Processor<K, V, K2, V2> join) {
            return new Processor<>() {
                @Override
                public void init(ProcessorContext<K2, V2> context) {
                    Class<?> type = ProcessorContext.class;
                    join.init((ProcessorContext<K2, V2>) Proxy.newProxyInstance(
                            type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                                if (arguments != null && arguments[0] instanceof Record<?, ?> result) {
                                    arguments[0] = result.withValue(result.value() + "!");
                                }
                                return method.invoke(context, arguments);
                            }));
                }

                @Override
                public void process(Record<K, V> order) {
                    join.process(order);
                }
            };
        }
    }

    @Test
    void recordThatTheTableReleasesPassesTheWrapperOfTheJoin() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("in", "k", "order", 110);
            rig.lines.writeByKey("prices", "k", "@2", 900);
            Properties settings = rig.settings("processor.wrapper.class", Exclaiming.class);
            StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
            priceAfterGracePeriod(builder, false);

            catchUp(rig.start(Mode.EMBEDDED, builder.build(), settings));

            assertThat(rig.lines.values("out")).containsExactly("order@1!");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordBeforeTheHistoryHasNoGracePeriod(boolean isRestarted) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@1", 100);
            rig.lines.writeByKey("prices", "k", "@2", 900);
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> priceAfterGracePeriod(builder, false));
            catchUp(app);
            if (isRestarted) {
                app.close();
                app = rig.start(Mode.EMBEDDED, builder -> priceAfterGracePeriod(builder, false));
            }

            rig.lines.writeByKey("in", "k", "old", 110);
            catchUp(app);

            assertThat(app.droppedRecords())
                    .extracting(DroppedRecords::cause)
                    .containsExactly(DroppedRecords.Cause.LATE);
        }
    }
}

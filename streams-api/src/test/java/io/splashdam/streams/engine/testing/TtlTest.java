package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TestOutputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.ValueTransformerWithKey;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.test.TestRecord;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables whose rows end some time after their last update. */
class TtlTest {
    private static final Serde<String> STRING = Serdes.String();
    private static final Duration TTL = Duration.ofMillis(100);

    private final StreamsBuilder builder = new StreamsBuilder();

    private KTable<String, String> table(String topic) {
        return builder.table(
                topic,
                Consumed.with(STRING, STRING),
                Materialized.with(STRING, STRING).withTtl(TTL));
    }

    private TopologyTestDriver driver(long cacheBytes) {
        return new TopologyTestDriver(builder.build(), STRING, STRING, 0, cacheBytes);
    }

    @ParameterizedTest
    @ValueSource(longs = {TopologyTestDriver.NO_CACHE, 1 << 20})
    void anAggregateBeginsAnewWhenItHasNotBeenUpdatedForThatLong(long cacheBytes) {
        builder.stream("in", Consumed.with(STRING, STRING))
                .groupByKey()
                .count(Materialized.<String, Long, StateStore>as("counts").withTtl(TTL))
                .toStream()
                .to("out", Produced.with(STRING, Serdes.Long()));
        try (TopologyTestDriver driver = driver(cacheBytes)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, Long> out = driver.createOutputTopic("out", STRING, Serdes.Long());
            in.pipeInput("a", "", 0);
            in.pipeInput("a", "", 60);
            in.pipeInput("b", "", 159);
            assertThat(out.readKeyValuesToList())
                    .containsExactly(KeyValue.pair("a", 1L), KeyValue.pair("a", 2L), KeyValue.pair("b", 1L));
            in.pipeInput("b", "", 160);
            assertThat(out.readKeyValuesToList())
                    .as("60 and 100 have passed")
                    .containsExactlyInAnyOrder(KeyValue.pair("b", 2L), KeyValue.pair("a", null));
            assertThat(driver.<String, Long>getKeyValueStore("counts").get("a")).isNull();
            in.pipeInput("b", "", 1_000);
            assertThat(out.readKeyValuesToList())
                    .as("the record meets none, though none has been deleted before")
                    .endsWith(KeyValue.pair("b", 1L));
            assertThat(driver.createOutputTopic("test-counts-changelog", STRING, Serdes.Long())
                            .readKeyValuesToMap())
                    .as("tombstones")
                    .containsEntry("a", null)
                    .containsEntry("b", 1L);
            assertThat(driver
                            .createOutputTopic("test-counts-expiry-changelog", Serdes.ByteArray(), Serdes.ByteArray())
                            .readKeyValuesToList()
                            .stream()
                            .filter(entry -> entry.value != null)
                            .map(entry -> entry.key.length))
                    .as("one entry per life of a key, beside the marks")
                    .containsOnly(8, 9);
        }
    }

    @Test
    void aStreamMeetsNothingThatIsOverAtItsTime() {
        builder.stream("clicks", Consumed.with(STRING, STRING))
                .leftJoin(table("sessions"), (click, session) -> click + " " + session)
                .to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(1 << 20)) {
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            driver.createInputTopic("sessions", STRING, STRING).pipeInput("a", "mine", 0);
            TestInputTopic<String, String> clicks = driver.createInputTopic("clicks", STRING, STRING);
            clicks.pipeInput("a", "x", 99);
            clicks.pipeInput("a", "y", 100);
            clicks.pipeInput("a", "late", 50);
            assertThat(out.readValuesToList()).containsExactly("x mine", "y null", "late null");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {TopologyTestDriver.NO_CACHE, 1 << 20})
    void whatIsFoldedOutOfTheTableLosesTheRowsThatEnd(long cacheBytes) {
        table("users")
                .groupBy((user, city) -> KeyValue.pair(city, user), Grouped.with(STRING, STRING))
                .count(Materialized.as("cities"));
        try (TopologyTestDriver driver = driver(cacheBytes)) {
            TestInputTopic<String, String> users = driver.createInputTopic("users", STRING, STRING);
            users.pipeInput("1", "rome", 0);
            users.pipeInput("2", "rome", 50);
            users.pipeInput("3", "oslo", 50);
            users.pipeInput("3", "rome", 100);
            assertThat(driver.<String, Long>getKeyValueStore("cities").get("rome"))
                    .isEqualTo(2);
            users.pipeInput("4", "oslo", 150);
            assertThat(driver.<String, Long>getKeyValueStore("cities").get("rome"))
                    .isEqualTo(1);
            assertThat(driver.<String, Long>getKeyValueStore("cities").get("oslo"))
                    .isEqualTo(1);
        }
    }

    @Test
    void aJoinOfTablesLosesTheRowsThatEndOnEitherSideAndTimeGoesOnWithBoth() {
        table("left")
                .join(table("right"), (left, right) -> left + right)
                .groupBy((key, value) -> KeyValue.pair("all", value), Grouped.with(STRING, STRING))
                .aggregate(() -> "", (key, value, all) -> all + value, (key, value, all) -> all.replace(value, ""))
                .toStream()
                .to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(TopologyTestDriver.NO_CACHE)) {
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            TestInputTopic<String, String> left = driver.createInputTopic("left", STRING, STRING);
            TestInputTopic<String, String> right = driver.createInputTopic("right", STRING, STRING);
            left.pipeInput("a", "A", 0);
            left.pipeInput("b", "B", 40);
            right.pipeInput("a", "1", 50);
            right.pipeInput("b", "2", 60);
            assertThat(out.readKeyValuesToMap()).containsEntry("all", "A1B2");
            right.pipeInput("c", "3", 100);
            assertThat(out.readKeyValuesToMap()).as("left a").containsEntry("all", "B2");
            right.pipeInput("b", "4", 140);
            assertThat(out.readKeyValuesToMap()).as("left b").containsEntry("all", "");
        }
    }

    @Test
    void anUpdateThatIsOlderThanWhatItReplacesEndsEarlier() {
        table("in").toStream().to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(TopologyTestDriver.NO_CACHE)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            in.pipeInput("a", "new", 90);
            in.pipeInput("a", "old", 20);
            in.pipeInput("b", "", 120);
            assertThat(out.readKeyValuesToList())
                    .containsExactly(
                            KeyValue.pair("a", "new"),
                            KeyValue.pair("a", "old"),
                            KeyValue.pair("b", ""),
                            KeyValue.pair("a", null));
            in.pipeInput("c", "over when it comes", 20);
            assertThat(out.readRecordsToList())
                    .extracting(TestRecord::value, TestRecord::timestamp)
                    .containsExactly(
                            org.assertj.core.api.Assertions.tuple("over when it comes", 20L),
                            org.assertj.core.api.Assertions.tuple(null, 120L));
        }
    }

    @Test
    void timeGoesByWatermarksWhereThereAreSuch() {
        builder.stream(
                        "in",
                        Consumed.with(STRING, STRING)
                                .withWatermarks(Watermarks.outOfOrderness(Duration.ofMillis(10))
                                        .idleAfter(Duration.ofMillis(500))
                                        .thenByWallClock()))
                .toTable(Materialized.with(STRING, STRING).withTtl(TTL))
                .toStream()
                .to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(1 << 20)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            in.pipeInput("a", "x", 0);
            in.pipeInput("b", "x", 109);
            assertThat(out.readKeyValuesToList())
                    .as("109 less 10 is before 100")
                    .hasSize(2);
            in.pipeInput("b", "y", 110);
            assertThat(out.readKeyValuesToList()).containsExactly(KeyValue.pair("b", "y"), KeyValue.pair("a", null));
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(out.readKeyValuesToList()).as("nothing comes").containsExactly(KeyValue.pair("b", null));
        }
    }

    /** Hands on the first record of each key, and again when the key has been silent for a while. */
    private static final class First implements Processor<String, String, String, String> {
        private ProcessorContext<String, String> context;
        private TimestampedKeyValueStore<String, String> seen;

        @Override
        public void init(ProcessorContext<String, String> given) {
            context = given;
            seen = given.getStateStore("seen");
        }

        @Override
        public void process(Record<String, String> record) {
            if (seen.get(record.key()) == null) {
                context.forward(record);
            }
            seen.put(record.key(), ValueAndTimestamp.makeAllowNullable(record.value(), record.timestamp()));
        }
    }

    @Test
    void theStoreOfAProcessorForgetsToo() {
        builder.addStateStore(
                Stores.timestampedKeyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), STRING, STRING)
                        .withTtl(TTL));
        builder.stream("in", Consumed.with(STRING, STRING))
                .process(First::new, "seen")
                .to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(1 << 20)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            in.pipeInput("a", "1", 0);
            in.pipeInput("a", "2", 99);
            in.pipeInput("b", "3", 198);
            in.pipeInput("a", "4", 199);
            assertThat(out.readValuesToList()).containsExactly("1", "3", "4");
            in.pipeInput("c", "5", 299);
            assertThat(driver.createOutputTopic("test-seen-changelog", STRING, STRING)
                            .readKeyValuesToMap())
                    .containsEntry("a", null)
                    .containsEntry("b", null)
                    .containsEntry("c", "5");
        }
        assertThatThrownBy(() -> Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("plain"), STRING, STRING)
                        .withTtl(TTL))
                .hasMessageContaining("timestampedKeyValueStoreBuilder");
    }

    /** Notes each value, and answers it. */
    private static final class Noting implements ValueTransformerWithKey<String, String, String> {
        private TimestampedKeyValueStore<String, String> seen;

        @Override
        public void init(io.splashdam.streams.processor.ProcessorContext context) {
            seen = context.getStateStore("seen");
        }

        @Override
        public String transform(String key, String value) {
            seen.put(key, ValueAndTimestamp.makeAllowNullable(value, 0));
            return value;
        }

        @Override
        public void close() {}
    }

    @Test
    void whatATransformerKeepsAndMakesEndsToo() {
        builder.addStateStore(
                Stores.timestampedKeyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), STRING, STRING)
                        .withTtl(TTL));
        builder.table("in", Consumed.with(STRING, STRING))
                .transformValues(
                        Noting::new,
                        Materialized.<String, String, StateStore>as("made")
                                .withKeySerde(STRING)
                                .withValueSerde(STRING)
                                .withTtl(TTL),
                        "seen");
        try (TopologyTestDriver driver = driver(1 << 20)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            in.pipeInput("a", "1", 0);
            in.pipeInput("b", "2", 100);
            for (String store : List.of("made", "seen")) {
                assertThat(driver.createOutputTopic("test-" + store + "-changelog", STRING, STRING)
                                .readKeyValuesToMap())
                        .as(store)
                        .containsEntry("a", null);
            }
        }
    }

    @Test
    void aStreamMeetsNothingThatIsOverThroughATransformer() {
        KTable<String, String> names = builder.table("names", Consumed.with(STRING, STRING));
        builder.stream("clicks", Consumed.with(STRING, STRING))
                .leftJoin(
                        names.leftJoin(
                                table("sessions").transformValues(Same::new), (name, session) -> name + " " + session),
                        (click, both) -> click + " " + both)
                .to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(1 << 20)) {
            driver.createInputTopic("names", STRING, STRING).pipeInput("a", "Ada", 0);
            driver.createInputTopic("sessions", STRING, STRING).pipeInput("a", "mine", 0);
            TestInputTopic<String, String> clicks = driver.createInputTopic("clicks", STRING, STRING);
            clicks.pipeInput("a", "x", 99);
            clicks.pipeInput("a", "y", 100);
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("x Ada mine", "y Ada null");
        }
    }

    /** Answers what it is given. */
    private static final class Same implements ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(io.splashdam.streams.processor.ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            return value;
        }

        @Override
        public void close() {}
    }

    @Test
    void aLeapOfTimeIsWorkedOffInSeveralCommits() {
        table("in").toStream().to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = driver(1 << 20)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            for (int i = 0; i < 25_000; i++) {
                in.pipeInput("k" + i, "", 0);
            }
            out.readValuesToList();
            in.pipeInput("k1", "again", 1_000);
            assertThat(out.readValuesToList()).hasSizeBetween(10_000, 10_001).contains("again");
            for (int i = 0; i < 3; i++) {
                driver.advanceWallClockTime(Duration.ofMillis(1));
            }
            assertThat(out.readValuesToList()).hasSizeBetween(14_998, 15_000).containsOnlyNulls();
        }
    }

    @Test
    void whatMakesNoSenseIsRefusedWithTheRemedy() {
        Materialized<String, String, StateStore> ending =
                Materialized.<String, String, StateStore>with(STRING, STRING).withTtl(TTL);
        Materialized<String, Long, StateStore> counted =
                Materialized.<String, Long, StateStore>as("counts").withTtl(TTL);
        KTable<String, String> table = builder.table("table", Consumed.with(STRING, STRING));
        var grouped = builder.stream("in", Consumed.with(STRING, STRING)).groupByKey();
        for (var refused : List.<java.util.Map.Entry<Runnable, String>>of(
                java.util.Map.entry(
                        () -> Materialized.as(Stores.persistentVersionedKeyValueStore("v", TTL))
                                .withTtl(TTL),
                        "history retention"),
                java.util.Map.entry(() -> builder.globalTable("global", ending), "use table()"),
                java.util.Map.entry(
                        () -> grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(TTL))
                                .count(counted),
                        "withRetention"),
                java.util.Map.entry(
                        () -> grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(TTL))
                                .count(counted),
                        "withRetention"),
                java.util.Map.entry(() -> table.mapValues(value -> value, ending), "Materialized.as"),
                java.util.Map.entry(
                        () -> table.groupBy(KeyValue::pair).count(counted), "give it to the table that is grouped"))) {
            assertThatThrownBy(refused.getKey()::run)
                    .isInstanceOf(TopologyException.class)
                    .hasMessageContaining(refused.getValue());
        }
    }
}

package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.WindowStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables of windows and sessions answer from outside. */
class WindowedStoresTest {
    private static <K, V> List<KeyValue<K, V>> all(KeyValueIterator<K, V> entries) {
        List<KeyValue<K, V>> all = new ArrayList<>();
        try (entries) {
            entries.forEachRemaining(all::add);
        }
        return all;
    }

    @Test
    void aSessionIsEmittedAfterARecordAtTheEndOfItsGracePeriod() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(40), Duration.ofMillis(100)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((session, count) -> session.key())
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("a", "", 1000);
            in.pipeInput("b", "", 1140);
            in.pipeInput("b", "", 1141);

            assertThat(driver.createOutputTopic("out", Serdes.String(), Serdes.Long())
                            .readKeyValuesToList())
                    .containsExactly(KeyValue.pair("a", 1L));
        }
    }

    @Test
    void windowsAreFoundByKeyAndTime() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(100), Duration.ofMillis(200)))
                .count(Materialized.as("counts"));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("a", "1", 10);
            in.pipeInput("a", "2", 120);
            in.pipeInput("b", "3", 130);
            in.pipeInput("a", "4", 150);
            ReadOnlyWindowStore<String, Long> counts = driver.getWindowStore("counts");
            assertThat(counts.fetch("a", 100)).isEqualTo(2);
            assertThat(counts.fetch("a", 101)).isNull();
            assertThat(all(counts.fetch("a", Instant.ofEpochMilli(0), Instant.ofEpochMilli(100))))
                    .containsExactly(KeyValue.pair(0L, 1L), KeyValue.pair(100L, 2L));
            assertThat(all(counts.all()))
                    .contains(KeyValue.pair(new Windowed<>("b", new TimeWindow(100, 200)), 1L))
                    .hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAStoreWithACacheReturnsExpiredWindows(boolean isCached) {
        Materialized<String, Long, WindowStore<Bytes, byte[]>> store = Materialized.as("counts");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(500)))
                .count(isCached ? store : store.withCachingDisabled());
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("k", "", 10);
            in.pipeInput("k", "", 1200);

            assertThat(all(driver.getWindowStore("counts").all())).hasSize(isCached ? 2 : 1);
        }
    }

    @Test
    void aSessionAtTheEdgeOfTheRetentionIsMergedAndItsDeletionIsForwarded() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(5)))
                .count()
                .toStream((session, count) -> session + "=" + count)
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("k", "", 10);
            in.pipeInput("other", "", 15);
            in.pipeInput("k", "", 15);

            assertThat(driver.createOutputTopic("out", Serdes.String(), Serdes.Long())
                            .readKeyValuesToList())
                    .extracting(record -> record.key)
                    .containsExactly("[k@10/10]=1", "[other@15/15]=1", "[k@10/10]=null", "[k@10/15]=2");
        }
    }

    @Test
    void windowsOfLongKeysAreCounted() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100)))
                .count(Materialized.as("counts"));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            ReadOnlyWindowStore<String, Long> counts = driver.getWindowStore("counts");
            for (int length = 1; length <= 300; length++) {
                String key = "k".repeat(length);
                in.pipeInput(key, "1", 10);
                assertThat(counts.fetch(key, 0)).as("a key of %d bytes", length).isEqualTo(1);
            }
        }
    }

    @Test
    void sessionsAreFoundByKeyAndTime() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(50), Duration.ofMillis(500)))
                .count(Materialized.as("visits"));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("a", "1", 10);
            in.pipeInput("a", "2", 40);
            in.pipeInput("a", "3", 200);
            ReadOnlySessionStore<String, Long> visits = driver.getSessionStore("visits");
            assertThat(visits.fetchSession("a", 10, 40)).isEqualTo(2);
            assertThat(all(visits.fetch("a")))
                    .containsExactly(
                            KeyValue.pair(new Windowed<>("a", new SessionWindow(10, 40)), 2L),
                            KeyValue.pair(new Windowed<>("a", new SessionWindow(200, 200)), 1L));
            assertThat(all(visits.findSessions("a", 41, 300))).hasSize(1);
        }
    }
}

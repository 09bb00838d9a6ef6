package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Windows that close by watermarks, in the broker's process. */
class WatermarkAppIT {
    @TempDir
    Path temp;

    private Splashdam splashdam;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.open(temp.resolve("data"));
        splashdam.client().createTopicIfAbsent("lines", 2, Map.of());
        splashdam.client().createTopicIfAbsent("closed", 1, Map.of());
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    /** Lines are times; counted over all partitions in windows of 10 ms. */
    private static Topology closedCounts() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(
                        "lines",
                        Consumed.with(Serdes.String(), Serdes.String())
                                .withTimestampExtractor((record, before) -> Long.parseLong((String) record.value()))
                                .withWatermarks(Watermarks.ascending().idleAfter(Duration.ofMillis(200))))
                .groupBy((key, time) -> "all", Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((windowed, count) -> "all")
                .mapValues(count -> "closed-" + count)
                .to("closed", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private KafkaStreams app(ExchangeMode exchange) {
        StreamsConfig config = StreamsConfig.of("windows")
                .with("state.dir", temp.resolve("state"))
                .with("late.records.wait.ms", 0)
                .with("commit.interval.ms", 20)
                .with("exchange.buffer.bytes", "1mb")
                .with("exchange", exchange.name());
        return new KafkaStreams(closedCounts(), config, Embedded.on(splashdam));
    }

    private void awaitClosed(Map<String, Long> expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(new Lines(Broker.of(splashdam).client()).words("closed"))
                        .isEqualTo(expected));
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "PACKED"})
    void anIdlePartitionDoesNotHoldWindowsBackAndARestartDoesNotCloseThemAgain(ExchangeMode exchange) throws Exception {
        new Lines(Broker.of(splashdam).client()).write(0, "1", "2", "10");
        try (KafkaStreams app = app(exchange)) {
            app.start();
            awaitClosed(Map.of("closed-2", 1L));
        }
        new Lines(Broker.of(splashdam).client()).write(0, "11", "12", "20");
        try (KafkaStreams app = app(exchange)) {
            app.start();
            awaitClosed(Map.of("closed-2", 1L, "closed-3", 1L));
        }
    }

    /**
     * Most watermarks of a backlog are skipped (docs/internals/design/time.md). Each window has one record that is late
     * by 1 ms.
     */
    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "PACKED"})
    void windowsOfABacklogCloseAtTheirExactTimes(ExchangeMode exchange) {
        Lines lines = new Lines(Broker.of(splashdam).client());
        lines.write(
                0,
                IntStream.range(0, 1_000)
                        .flatMap(ms -> IntStream.of(ms, Math.max(0, ms - 1)))
                        .mapToObj(String::valueOf)
                        .toArray(String[]::new));
        lines.write(0, "2000");
        lines.write(1, "2000");
        try (KafkaStreams app = app(exchange)) {
            app.start();
            awaitClosed(Map.of("closed-20", 1L, "closed-19", 99L));
        }
    }

    @Test
    void topicsInTheFormatOfKafkaStreamsAreRefused() {
        try (KafkaStreams app = app(ExchangeMode.TOPIC)) {
            assertThatThrownBy(app::start).isInstanceOf(StartFailure.class).hasMessageContaining("exchange=packed");
        }
    }

    @Test
    void yearsWithoutRecordsAreSkipped() {
        new Lines(Broker.of(splashdam).client()).write(0, "1700000000000", "1700000000001", "1750000000000");
        try (KafkaStreams app = app(ExchangeMode.LOCAL)) {
            app.start();
            awaitClosed(Map.of("closed-2", 1L));
        }
    }

    @Test
    void withoutTransactionsWatermarksAreRefused() {
        StreamsConfig config = StreamsConfig.of("windows")
                .with("state.dir", temp.resolve("state"))
                .with("processing.guarantee", "at_least_once");
        try (KafkaStreams app = new KafkaStreams(closedCounts(), config, Embedded.on(splashdam))) {
            assertThatThrownBy(app::start)
                    .hasMessageContainingAll("processing.guarantee=at_least_once", "exactly_once_v2");
        }
    }
}

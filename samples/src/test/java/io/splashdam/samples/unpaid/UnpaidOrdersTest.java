package io.splashdam.samples.unpaid;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.samples.unpaid.UnpaidOrders.Event;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class UnpaidOrdersTest {
    private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");

    @Test
    void onlyTheUnpaidOrderIsReportedAfterHalfAnHour() {
        var builder = new StreamsBuilder();
        UnpaidOrders.topology(builder);
        try (var driver = new TopologyTestDriver(builder.build())) {
            var events = driver.createInputTopic("events", Serdes.String(), JsonSerde.of(Event.class));
            var alerts = driver.createOutputTopic("alerts", Serdes.String(), JsonSerde.of(Event.class));
            events.pipeInput("o1", new Event("e1", "o1", "placed", 700, NOON));
            events.pipeInput("o2", new Event("e2", "o2", "placed", 300, NOON));
            events.pipeInput("o2", new Event("e3", "o2", "paid", 300, NOON));

            driver.advanceWallClockTime(Duration.ofMinutes(29));
            assertThat(alerts.isEmpty()).isTrue();

            driver.advanceWallClockTime(Duration.ofMinutes(2));
            assertThat(alerts.readKeyValuesToMap()).containsOnlyKeys("o1");
        }
    }
}

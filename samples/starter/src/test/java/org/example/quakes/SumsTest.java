package org.example.quakes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serdes;
import org.example.quakes.Sums.Period;
import org.junit.jupiter.api.Test;

class SumsTest {
    @Test
    void aDayAcceptsReportsForAnotherHour() {
        try (var driver = new TopologyTestDriver(Sums.topology())) {
            var quakes = driver.createInputTopic("quakes", Serdes.String(), Quake.JSON);
            var periods = driver.createOutputTopic("periods", Serdes.String(), JsonSerde.of(Period.class));

            quakes.pipeInput("ak", at("2018-02-01T10:00:00Z"));
            quakes.pipeInput("ak", at("2018-02-02T00:30:00Z"));
            quakes.pipeInput("ak", at("2018-02-01T11:00:00Z")); // out of order, but counted
            quakes.pipeInput("ak", at("2018-02-02T01:00:00Z")); // closes February 1
            quakes.pipeInput("ak", at("2018-02-01T11:30:00Z")); // late, and dropped

            assertEquals(2, periods.readKeyValuesToMap().get("ak 2018-02-01T00:00:00Z").quakes());
        }
    }

    private static Quake at(String time) {
        return new Quake("id", Instant.parse(time), 2.5, "ak", "earthquake");
    }
}

package io.splashdam.streams.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleHostIT {
    @ParameterizedTest
    @CsvSource({"auto, false", "off, false", ":0, false", "127.0.0.1:0, true"})
    void onlyAnAddressThatTheUserHasChosenIsAdvertised(String listener, boolean isAdvertised) {
        try (Splashdam splashdam = Splashdam.inMemory(Map.of("console.listener", listener))) {
            var host =
                    (ConsoleHost) Embedded.on(splashdam).unwrap(LogClient.class).host();

            assertThat(host.advertisedAddress())
                    .isEqualTo(
                            isAdvertised
                                    ? "127.0.0.1:"
                                            + Broker.of(splashdam).console().port()
                                    : "");
        }
    }
}

package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TimeWindows;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The input of an application with final results has become quiet. */
@Timeout(120)
class OpenWindowsIT {
    @Test
    void theDetailsOfAnOperatorShowItsWaitingResults(@TempDir Path temp) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Named.as("hours"));
        var config = StreamsConfig.of("shop").with("state.dir", temp);
        try (Splashdam splashdam = Splashdam.inMemory();
                var app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
            splashdam.client().createTopic("orders", 2, Map.of());
            try (var orders = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
                orders.write("alice", "tea", 1);
                orders.write("bob", "tea", 2);
            }
            app.start();

            URI console = splashdam.console(0);

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                var body = new Api(console).get("streams/shop?step=node:hours").json();
                assertThat(body.path("step").path("waiting").path("count").asLong())
                        .isEqualTo(2);
            });
            Browser.require();
            try (Browser browser = Browser.open(console, "streams/shop?step=node:hours")) {
                browser.see("2 final results wait in this operator for a record at 1970-01-01T01:00:00Z", "aside")
                        .checkAccessibility();
            }
        }
    }
}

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
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Named;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A service fails once, and then never answers. The console and the metrics show its operator as the cause of the lag. */
@Timeout(120)
class SlowServiceIT {
    @Test
    void callsAreTheBottleneckAndTheOldestOneIsNamed(@TempDir Path temp) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .mapAsync(
                        (key, value, call) -> call.offset() == 0 && call.attempt() == 1
                                ? CompletableFuture.<String>failedFuture(new IOException("503"))
                                : answer,
                        Async.unordered().withMaxInFlight(2).withRetries(1).withTimeout(Duration.ofHours(1)),
                        Named.as("lookup"))
                .foreach((key, value) -> {});
        try (Splashdam splashdam = Splashdam.inMemory()) {
            URI console = splashdam.console(0);
            splashdam.client().createTopic("orders", 1, Map.of());
            writeOrders(splashdam.listen(0));
            StreamsConfig config = StreamsConfig.of("shop").with("state.dir", temp);
            try (KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
                    StateServer server = StateServer.start(app, "0")) {
                app.start();
                await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                    JsonNode shop = new Api(console).get("streams/shop").json();
                    assertThat(shop.at("/step/name").asString()).isEqualTo("lookup");
                    assertThat(shop.at("/application/finding/text").asString())
                            .contains("2 of at most 2", "orders-0-0-", "attempt 2", "Waiting for calls: 2 records");
                });
                String labels = "{application=\"shop\",operator=\"lookup\"} ";
                assertThat(new Api(URI.create("http://" + server))
                                .send("GET /metrics", "")
                                .body())
                        .contains("calls_in_flight" + labels + 2, "call_failures_total" + labels + 1);
                try (Browser browser = Browser.open(console, "streams/shop")) {
                    browser.see("2 of 2", "aside")
                            .see("Failed attempts", "aside")
                            .checkAccessibility();
                }
                answer.complete("done");
            }
        }
    }

    private static void writeOrders(String bootstrap) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < 50; i++) {
                var _ = producer.send(new ProducerRecord<>("orders", "k" + i, "order"));
            }
        }
    }
}

package io.splashdam.console.streams;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Browser;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.serde.SimpleSerde;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An aggregation has a serde that does not return until the test ends. */
@Timeout(120)
class SerdesIT {
    private final CompletableFuture<byte[]> bytes = new CompletableFuture<>();

    @Test
    void theDetailsOfAnOperatorShowWhatItsSerdeCosts(@TempDir Path temp) {
        Browser.require();
        Serde<String> slow = SimpleSerde.of(text -> bytes.join(), read -> new String(read, StandardCharsets.UTF_8));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .aggregate(
                        () -> "", (key, order, cart) -> cart + order, Named.as("carts"), Materialized.with(null, slow));
        var config = StreamsConfig.of("shop").with("state.dir", temp).with("default.dsl.store", "in_memory");
        try (Splashdam splashdam = Splashdam.inMemory();
                var app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
            splashdam.client().createTopic("orders", 1, Map.of());
            try (var orders = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
                orders.write("alice", "tea", 1);
            }
            app.start();

            try (Browser browser = Browser.open(splashdam.console(0), "streams/shop?step=node:carts")) {
                browser.see("SimpleSerde: it is not declared as immutable", "aside")
                        .see("ImmutableSerde.of(serde)", "aside")
                        .see("Time in serdes", "aside")
                        .checkAccessibility();
            } finally {
                bytes.complete(new byte[0]);
            }
        }
    }
}

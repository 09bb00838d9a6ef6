package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Orders have the key {@code S1}, and their shop has the key {@code s1}. */
@Timeout(120)
class TotalsIT {
    private static final long TIME_MS = Instant.parse("2026-03-02T10:00:00Z").toEpochMilli();

    private Splashdam splashdam;
    private KafkaStreams app;

    @TempDir
    Path temp;

    @AfterEach
    void stop() {
        app.close();
        splashdam.close();
    }

    @Test
    void showsAJoinThatMatchesNothingAndWindowedKeys() {
        splashdam = Splashdam.inMemory();
        Api api = start();

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(api.get("overview").body())
                        .contains("join.unmatched", "has matched nothing")
                        .doesNotContain("S1"));
        Browser.require();
        try (Browser browser = Browser.open(api.console(), "streams/shop")) {
            browser.see("has matched nothing")
                    .go("streams/shop/totals")
                    .see("The left side has the key 'S1'. The right side has the key 's1'.")
                    .see("1 filtered")
                    .see("2 without a partner")
                    .checkAccessibility()
                    .go("topics/shop-hours-changelog")
                    .see("S1@2026-03-02T10:00:00Z");
        }
    }

    @Test
    void showsKeysOnlyToReadersOfTheInputs() {
        splashdam = Splashdam.inMemory(SecurityFixtures.brokerSettings());
        SecurityFixtures.addUser(Broker.of(splashdam), "alice");
        SecurityFixtures.addAcls(
                Broker.of(splashdam),
                "ALLOW alice READ GROUP shop",
                "ALLOW alice READ TOPIC orders",
                "ALLOW alice DESCRIBE CLUSTER kafka-cluster");
        Api alice = start().as("alice", SecurityFixtures.PASSWORD);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(alice.get("streams/shop/totals").body())
                        .contains("2 without a partner", "has matched nothing"));
        for (String route : List.of("streams/shop/totals", "streams/shop", "streams/shop/tasks", "overview", "nodes")) {
            assertThat(alice.get(route).body()).as(route).doesNotContain("'S1'", "'s1'");
        }

        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW alice READ TOPIC shops");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(alice.get("streams/shop/totals").body()).contains("'S1'", "'s1'"));
        for (String page : List.of("GET /metrics", "GET /health")) {
            Api.Response response = alice.send(page, "");
            assertThat(response.status()).as(page).isEqualTo(200);
            assertThat(response.body()).as(page).doesNotContain("'S1'", "'s1'");
        }
    }

    private Api start() {
        write("shops", "s1", "Oslo");
        write("orders", "S1", "tea", "", "milk");
        var texts = Consumed.with(Serdes.String(), Serdes.String());
        StreamsBuilder builder = new StreamsBuilder();
        var orders = builder.stream("orders", texts).filter((shop, order) -> !order.isEmpty());
        orders.join(builder.table("shops", texts), String::concat)
                .to("sales", Produced.with(Serdes.String(), Serdes.String()));
        orders.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("hours"));
        splashdam.client().createTopic("sales", 1, Map.of());
        app = new KafkaStreams(
                builder.build(), StreamsConfig.of("shop").with("state.dir", temp), Embedded.on(splashdam));
        app.start();
        return new Api(splashdam.console(0));
    }

    private void write(String topic, String key, String... values) {
        splashdam.client().createTopic(topic, 2, Map.of());
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            List.of(values).forEach(value -> writer.write(key, value, TIME_MS));
        }
    }
}

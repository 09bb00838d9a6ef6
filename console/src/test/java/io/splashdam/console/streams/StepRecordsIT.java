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
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
import tools.jackson.databind.JsonNode;

/** Counts the orders of each customer by hour and by session, without those for water, and notices quiet customers. */
@Timeout(120)
class StepRecordsIT {
    private static final long TIME_MS = Instant.parse("2026-03-02T10:00:00Z").toEpochMilli();
    private static final String PAID = "streams/shop/records?look=a&step=node:paid";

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
    void showsTheNextRecordsOfTheChosenStep() {
        Api api = start(Map.of());
        Browser.require();
        try (Browser browser = Browser.open(api.console(), "streams/shop?step=node:paid")) {
            browser.click("View records").see("No record has reached this step");
            order("ann", "tea", 0);
            order("bob", "water", 1);
            browser.see("tea").see("unchanged").see("water").see("filtered").checkAccessibility();
            browser.click("Show the next records").see("No record has reached this step");

            browser.go("streams/shop/records?step=hourly");
            browser.run(
                    "await page.waitForFunction(() => document.querySelector('select[aria-label=Step]')?.value === 'hourly')");
            order("ann", "milk", 2);
            browser.see("milk").see("window 2026-03-02");
        }
    }

    @Test
    void everyCardHasAStep() {
        Api api = start(Map.of());
        awaitApplication(api);
        List<String> cards =
                api.get("streams/shop").json().at("/topology/cards").findValuesAsString("id");

        assertThat(cards).hasSizeGreaterThan(3).allSatisfy(card -> {
            JsonNode seen = api.get("streams/shop/records?step=" + card).json();
            assertThat(seen.get("isAvailable").asBoolean()).isTrue();
            assertThat(seen.get("steps").findValuesAsString("node"))
                    .contains(seen.get("node").asString());
        });
        assertThat(api.get("streams/shop/records?step=none").error(404)).contains("no such step");
    }

    @Test
    void showsRecordsOnlyToReadersOfTheInputs() {
        Api api = start(SecurityFixtures.brokerSettings());
        SecurityFixtures.addUser(Broker.of(splashdam), "alice");
        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW alice READ GROUP shop");
        Api alice = api.as("alice", SecurityFixtures.PASSWORD);
        awaitApplication(alice);
        assertThat(alice.get(PAID).error(403)).contains("READ on all input topics");

        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW alice READ TOPIC orders");
        await().until(() -> alice.get(PAID).status() == 200);
        order("ann", "tea", 0);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(alice.get(PAID).body()).contains("tea"));
    }

    @Test
    void withoutLoginsShowsNoRecordsToOtherMachines() {
        Api api = start(Map.of());
        awaitApplication(api);

        assertThat(api.with("X-Forwarded-For", "192.0.2.1").get(PAID).error(403))
                .contains("only on its own machine");
    }

    @Test
    void aKeyFindsItsWindowsInStores() {
        Api api = start(Map.of());
        order("ann", "tea", 0);
        order("anna", "tea", 1);
        order("ann", "tea", Duration.ofMinutes(61).toMillis());

        for (String store : List.of("hours", "visits", "doubled")) {
            for (String key : List.of("ann", "key = \"ann\"")) {
                String route =
                        "streams/shop/stores/" + store + "?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
                await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                    Api.Response response = api.get(route);
                    assertThat(response.status()).as(response.body()).isEqualTo(200);
                    assertThat(response.json().get("rows"))
                            .as(route)
                            .hasSize(2)
                            .allSatisfy(row -> assertThat(row.get("key").asString())
                                    .contains("ann")
                                    .doesNotContain("anna"));
                });
            }
        }
    }

    @Test
    void showsThePendingTimersOfAKey() {
        Api api = start(Map.of());
        order("ann", "tea", 0);
        Browser.require();
        try (Browser browser = Browser.open(api.console(), "streams/shop/stores?store=quiet-timers&key=ann")) {
            browser.see("silence").see("2026-03-03T10:00:00Z");
        }
        try (Browser browser = Browser.open(api.console(), "streams/shop?step=node:quiet")) {
            browser.click("View store").see("2026-03-03T10:00:00Z");
        }
    }

    private static void awaitApplication(Api api) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> api.get("streams/shop").status() == 200);
    }

    private Api start(Map<String, String> settings) {
        splashdam = Splashdam.inMemory(settings);
        splashdam.client().createTopic("orders", 2, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        var paid = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .filter((customer, order) -> !order.equals("water"), Named.as("paid"))
                .groupByKey();
        paid.windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), Duration.ofDays(1)))
                .count(Named.as("hourly"), Materialized.as("hours"))
                .mapValues(
                        count -> 2 * count,
                        Materialized.as(
                                "doubled",
                                WindowedSerdes.timeWindowedSerdeFrom(String.class, 3_600_000),
                                Serdes.Long()));
        paid.windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMinutes(5), Duration.ofDays(1)))
                .count(Materialized.as("visits"));
        paid.silentFor(Duration.ofDays(1), Timed.as("quiet"));
        app = new KafkaStreams(
                builder.build(), StreamsConfig.of("shop").with("state.dir", temp), Embedded.on(splashdam));
        app.start();
        return new Api(splashdam.console(0));
    }

    private void order(String customer, String item, long afterMs) {
        try (var writer = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
            writer.write(customer, item, TIME_MS + afterMs);
        }
    }
}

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
import io.splashdam.streams.kstream.Timed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Orders wait for their payments, and one of them has been processed although it was late. */
@Timeout(120)
class DeadlinesIT {
    private static final long NOON_MS = Instant.parse("2026-03-02T12:00:00Z").toEpochMilli();

    @Test
    void theCardCountsTheWaitingRecordsAndTheStoreShowsTheirDeadlines(@TempDir Path temp) {
        StreamsBuilder builder = new StreamsBuilder();
        var events = builder.stream("events", Consumed.with(Serdes.String(), Serdes.String()));
        var paid = events.filter((customer, event) -> event.equals("paid"));
        events.filter((customer, event) -> !event.equals("paid"))
                .groupByKey()
                .notFollowedBy(paid.groupByKey(), Duration.ofHours(1), Timed.as("unpaid"));
        var config = StreamsConfig.of("shop").with("state.dir", temp).with("late.records.wait.ms", 0);
        try (Splashdam splashdam = Splashdam.inMemory();
                var app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
            splashdam.client().createTopic("events", 1, Map.of("retention.ms", "-1"));
            try (var writer = TopicWriter.of(splashdam, "events", Serdes.String(), Serdes.String())) {
                writer.write("ann", "tea", NOON_MS);
                writer.write("bob", "rum", NOON_MS);
                writer.write("ann", "jam", NOON_MS + 60_000);
                writer.write("bob", "paid", NOON_MS);
            }
            app.start();
            Api api = new Api(splashdam.console(0));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                JsonNode cards = api.get("streams/shop").json().path("topology").path("cards");
                assertThat(cards)
                        .filteredOn(card -> card.path("method").asString().equals("notFollowedBy"))
                        .singleElement()
                        .satisfies(card -> {
                            assertThat(card.path("waiting").asLong()).isEqualTo(2);
                            assertThat(card.path("dropped").asLong()).isZero();
                        });
            });
            assertThat(app.droppedRecords()).hasSize(1);
            assertThat(api.get("streams/shop/stores/unpaid-timers?key=ann").body())
                    .containsSubsequence("13:00:00Z", "tea", "13:01:00Z", "jam");
            Browser.require();
            try (Browser browser = Browser.open(api.console(), "streams/shop")) {
                browser.see("2 waiting").run("await page.getByRole('button', { name: 'notFollowedBy' }).click()");
                browser.click("View store").see("jam");
            }
        }
    }
}

package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A card has 18 failed payments, and no successful one yet. */
@Timeout(120)
class PartialMatchesIT {
    private static final long NOON_MS = Instant.parse("2026-03-02T12:00:00Z").toEpochMilli();

    record Payment(int cents, boolean ok) {}

    @Test
    void theStoreShowsTheNewestEventsAndTheAwaitedStep(@TempDir Path temp) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("payments", Consumed.of(Payment.class))
                .groupByKey()
                .match(
                        Pattern.<Payment>begin("failed", payment -> !payment.ok())
                                .times(3)
                                .followedBy("passed", Payment::ok)
                                .within(Duration.ofHours(1)),
                        Match::last,
                        Timed.as("guessed"));
        var config = StreamsConfig.of("bank").with("state.dir", temp).with("late.records.wait.ms", 0);
        try (Splashdam splashdam = Splashdam.inMemory();
                var app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
            splashdam.client().createTopic("payments", 1, Map.of("retention.ms", "-1"));
            try (var writer = TopicWriter.of(splashdam, "payments", Serdes.String(), Serdes.String())) {
                for (int second = 0; second < 18; second++) {
                    writer.write("ann", "{\"cents\":" + second + ",\"ok\":false}", NOON_MS + 1_000 * second);
                }
            }
            app.start();
            Api api = new Api(splashdam.console(0));

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(api.get("streams/bank/stores/guessed-state?key=ann")
                                    .json()
                                    .path("rows")
                                    .path(0)
                                    .path("value")
                                    .asString())
                            .contains("\"partialMatches\":18,\"waitingFor\":\"passed\",\"earlierEvents\":16")
                            .contains("{\"time\":\"2026-03-02T12:00:17Z\",\"record\":{\"cents\":17,\"ok\":false}}"));
        }
    }
}

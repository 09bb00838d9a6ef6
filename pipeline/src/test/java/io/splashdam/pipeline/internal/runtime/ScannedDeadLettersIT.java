package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Timed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A scan that reads only the times also finds one in a record that is unreadable. */
@Timeout(120)
class ScannedDeadLettersIT {
    private static final Serde<String> TEXT = Serdes.String();

    record Event(Instant at, long cents) {}

    @Test
    void anUnreadablePaymentDoesNotProveThatOthersAreAbsent(@TempDir Path temp) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopic("orders", 1, Map.of());
            splashdam.client().createTopic("payments", 1, Map.of());
            try (var orders = TopicWriter.of(splashdam, "orders", TEXT, TEXT);
                    var payments = TopicWriter.of(splashdam, "payments", TEXT, TEXT)) {
                var _ = orders.write("unpaid", event("08:00", "1"));
                var _ = orders.write("open", event("10:00", "1"));
                var _ = orders.write("last", event("12:00", "1"));
                var _ = payments.write("other", event("09:00", "1"));
                var _ = payments.write("broken", event("13:00", "\"many\""));
            }

            try (Pipeline pipeline = Pipeline.builder("shop")
                    .application("watch", ScannedDeadLettersIT::topology)
                    .set("deserialization.exception.handler", LogAndContinueExceptionHandler.class.getName())
                    .build(Embedded.on(splashdam))) {
                var _ = pipeline.run(new RunOptions());
            }

            assertThat(TopicReader.latest(splashdam, "alerts", TEXT, TEXT)).containsOnlyKeys("unpaid");
        }
    }

    private static String event(String time, String cents) {
        return "{\"at\":\"2026-03-01T%s:00Z\",\"cents\":%s}".formatted(time, cents);
    }

    private static void topology(StreamsBuilder builder) {
        var orders = builder.stream("orders", Consumed.of(Event.class).withEventTime(Event::at));
        var payments = builder.stream("payments", Consumed.of(Event.class).withEventTime(Event::at));
        orders.groupByKey()
                .notFollowedBy(payments.groupByKey(), Duration.ofMinutes(30), Timed.as("unpaid"))
                .mapValues(order -> order.at().toString())
                .to("alerts", Produced.with(TEXT, TEXT));
    }
}

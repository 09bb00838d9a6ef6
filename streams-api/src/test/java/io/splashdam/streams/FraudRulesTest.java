package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Rules as the manual leads a user to write them, with typed events and the test clock. */
class FraudRulesTest {
    record Payment(long cents, boolean ok, String country) {}

    private final StreamsBuilder builder = new StreamsBuilder().withTypes(Payment.class);
    private final KGroupedStream<String, Payment> payments =
            builder.stream("payments", Consumed.of(Payment.class)).groupByKey();

    @Test
    void threeCountriesWithinAnHour() {
        payments.match(
                        Pattern.<Payment>begin("first", Payment::ok)
                                .followedBy(
                                        "other",
                                        (payment, match) -> match.all().stream()
                                                .noneMatch(earlier ->
                                                        earlier.country().equals(payment.country())))
                                .times(2)
                                .within(Duration.ofHours(1)),
                        match -> match.all().stream()
                                .map(Payment::country)
                                .toList()
                                .toString())
                .to("alerts");

        assertThat(alerts(
                        "09:00 1 ok SE",
                        "12:00 1 ok NO",
                        "12:10 1 ok NO",
                        "12:20 1 ok BR",
                        "12:30 1 ok BR",
                        "13:05 1 ok US",
                        "13:06 1 ok SE"))
                .containsExactly("[NO, BR, US]");
    }

    @Test
    void risingAmountsInARow() {
        payments.match(
                        Pattern.<Payment>begin("probe", payment -> payment.cents() < 100)
                                .next(
                                        "rising",
                                        (payment, match) ->
                                                payment.cents() > match.last().cents())
                                .atLeast(2)
                                .consecutive()
                                .next("refused", payment -> !payment.ok())
                                .within(Duration.ofMinutes(5)),
                        match -> match.all().stream()
                                .map(Payment::cents)
                                .toList()
                                .toString())
                .to("alerts");

        assertThat(alerts(
                        "12:00 50 ok NO",
                        "12:01 10 ok NO",
                        "12:02 200 ok NO",
                        "12:03 300 ok NO",
                        "12:04 400 ok NO",
                        "12:06 900 no NO"))
                .containsExactly("[10, 200, 300, 400, 900]");
    }

    @Test
    void aLargePaymentAbroadWithoutOneAtHomeInBetween() {
        var rule = payments.match(Pattern.<Payment>begin("refused", payment -> !payment.ok())
                .times(2)
                .notFollowedBy(
                        "home", payment -> payment.ok() && payment.country().equals("NO"))
                .followedBy("probe", payment -> payment.cents() < 100)
                .optional()
                .followedBy("large", payment -> payment.ok() && payment.cents() >= 50_000)
                .within(Duration.ofMinutes(10)));
        rule.complete().mapValues(match -> "fraud " + cents(match)).to("alerts");
        rule.incomplete().mapValues(match -> "watch " + cents(match)).to("alerts");

        assertThat(alerts(
                        "10:00 101 no BR",
                        "10:01 102 no BR",
                        "10:02 500 ok NO",
                        "10:03 60000 ok BR",
                        "11:00 103 no BR",
                        "11:01 104 no BR",
                        "11:02 5 ok BR",
                        "11:10 70000 ok BR",
                        "12:00 105 no BR",
                        "12:01 106 no BR",
                        "12:02 80000 ok BR",
                        "13:00 107 no BR",
                        "13:01 108 no BR"))
                .containsExactly("fraud [103, 104, 5, 70000]", "fraud [105, 106, 80000]", "watch [107, 108]");
    }

    private static List<Long> cents(Match<Payment> match) {
        return match.all().stream().map(Payment::cents).toList();
    }

    /** Feeds lines of time, cents, outcome and country, and then lets every deadline pass. */
    private List<String> alerts(String... lines) {
        try (var driver = new TopologyTestDriver(builder.build())) {
            var input = driver.createInputTopic("payments", Serdes.String(), Serdes.String());
            var alerts = driver.createOutputTopic("alerts", Serdes.String(), Serdes.String());
            for (String line : lines) {
                String[] fields = line.split(" ");
                input.pipeInput(
                        "ann",
                        "{\"cents\":%s,\"ok\":%s,\"country\":\"%s\"}"
                                .formatted(fields[1], fields[2].equals("ok"), fields[3]),
                        Instant.parse("2026-03-02T" + fields[0] + ":00Z"));
            }
            driver.advanceWallClockTime(Duration.ofHours(2));
            return alerts.readValuesToList();
        }
    }
}

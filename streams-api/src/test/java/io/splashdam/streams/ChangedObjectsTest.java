package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Verifies that a function which changes an object from a store does not change the store, also without a named serde. */
class ChangedObjectsTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration HOUR = Duration.ofHours(1);

    record Basket(List<String> items) {
        static Basket empty() {
            return new Basket(new ArrayList<>());
        }

        Basket with(String item) {
            items.add(item);
            if (item.equals("bad")) {
                throw new IllegalArgumentException("Expected an item, but found " + item);
            }
            return this;
        }

        Basket withAll(Basket other) {
            items.addAll(other.items);
            return this;
        }
    }

    private final StreamsBuilder builder = new StreamsBuilder().withTypes(Basket.class);
    private final KStream<String, String> items = builder.stream("in", Consumed.of(String.class));

    /** Returns the results for items of one key, which have ascending times. Those that fail are skipped. */
    private List<String> results(KStream<?, Basket> baskets, String... inputs) {
        baskets.map((_, basket) -> KeyValue.pair("a", String.join(" ", basket.items())))
                .to("out");
        var settings = new Properties();
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            var in = driver.createInputTopic("in", TEXT, TEXT);
            for (int i = 0; i < inputs.length; i++) {
                in.pipeInput("a", inputs[i], i);
            }
            return driver.createOutputTopic("out", TEXT, TEXT).readValuesToList();
        }
    }

    private static KTable<String, Basket> basketsOf(KStream<String, String> items) {
        return items.groupByKey().aggregate(Basket::empty, (_, item, basket) -> basket.with(item));
    }

    @Test
    void aJoinerDoesNotChangeTheRowOfATable() {
        KTable<String, Basket> baskets = basketsOf(items.filter((_, item) -> item.equals("tea")));
        KStream<String, Basket> offers =
                items.filter((_, item) -> !item.equals("tea")).join(baskets, (item, basket) -> basket.with(item));

        assertThat(results(offers, "tea", "milk", "sugar")).containsExactly("tea milk", "tea sugar");
    }

    @Test
    void aSkippedRecordDoesNotChangeAnAggregate() {
        assertThat(results(basketsOf(items).toStream(), "tea", "bad", "milk")).endsWith("tea milk");
    }

    @Test
    void aSkippedRecordDoesNotChangeAWindow() {
        var baskets = items.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(HOUR, HOUR))
                .aggregate(Basket::empty, (_, item, basket) -> basket.with(item));

        assertThat(results(baskets.toStream(), "tea", "bad", "milk")).endsWith("tea milk");
    }

    @Test
    void aSkippedRecordDoesNotChangeASession() {
        var baskets = items.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(HOUR, HOUR))
                .aggregate(
                        Basket::empty,
                        (_, item, basket) -> basket.with(item),
                        (_, empty, stored) -> stored.withAll(empty));

        assertThat(results(baskets.toStream().filter((_, basket) -> basket != null), "tea", "bad", "milk"))
                .endsWith("tea milk");
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.Consumed;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** An exchange with one task passes objects, but functions must get what a topic would give them. */
class ExchangeCallTest {
    record Shop(String city) {}

    record Price(BigDecimal amount) {}

    record Basket(List<String> items) {}

    record Rounded(long cents) {
        @Override
        public long cents() {
            return cents / 100 * 100;
        }
    }

    private final List<Object> keys = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();

    @Test
    void immutableRecordsArriveAsTheyAre() {
        var key = new Shop("Oslo");
        var value = new Shop("Bergen");

        exchange(key, value);

        assertThat(keys).singleElement().isSameAs(key);
        assertThat(values).singleElement().isSameAs(value);
    }

    @Test
    void aValueThatCanChangeIsCopied() {
        var basket = new Basket(new ArrayList<>(List.of("tea")));

        exchange(new Shop("Oslo"), basket);
        basket.items().clear();

        assertThat(values).containsExactly(new Basket(List.of("tea")));
    }

    @Test
    void whatSerializingChangesIsChanged() {
        exchange(new Price(new BigDecimal("7.50")), new Rounded(250));
        exchange("a\uD800", "b");

        assertThat(keys).containsExactly(new Price(new BigDecimal("7.5")), "a?");
        assertThat(values).containsExactly(new Rounded(200), "b");
    }

    @Test
    void bothValuesOfAChangeArriveAsTheyAre() {
        var old = new Shop("Oslo");
        var next = new Shop("Bergen");

        regroup(old, next);

        assertThat(values)
                .usingElementComparator((one, other) -> one == other ? 0 : 1)
                .containsExactly(old, old, next);
    }

    @Test
    void aChangeIsSerializedIfOneOfItsValuesNeedsThat() {
        regroup(new Shop("Oslo"), new Rounded(250));

        assertThat(values).containsExactly(new Shop("Oslo"), new Shop("Oslo"), new Rounded(200));
    }

    @Test
    void recordsAreCollectedOnlyWhileTheirKeysMissTheCache() {
        var builder = new StreamsBuilder().withTypes(ExchangeCallTest.class);
        var waiting = new AtomicInteger();
        var mostWaiting = new AtomicInteger();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMap((_, prefix) -> IntStream.range(0, 5_000)
                        .mapToObj(i -> KeyValue.pair(prefix.isEmpty() ? "cached" : prefix + i, ""))
                        .toList())
                .peek((_, _) -> mostWaiting.accumulateAndGet(waiting.incrementAndGet(), Math::max))
                .groupByKey()
                .aggregate(() -> 0L, (_, _, count) -> {
                    waiting.decrementAndGet();
                    return count + 1;
                });
        try (var driver = new TopologyTestDriver(builder.build(), null, null, 0, 100_000)) {
            var input = driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
            Stream.of("a", "b", "c", "a", "b").forEach(prefix -> input.pipeInput("k", prefix));
            assertThat(mostWaiting).hasValueGreaterThan(1);

            input.pipeInput("k", "");
            input.pipeInput("k", "");
            mostWaiting.set(0);
            input.pipeInput("k", "");

            assertThat(mostWaiting).hasValue(1);
            assertThat(waiting).hasValue(0);
        }
    }

    /** Gives one row two values in turn, and collects what is added to its group and subtracted from it. */
    private void regroup(Object old, Object next) {
        var builder = new StreamsBuilder().withTypes(ExchangeCallTest.class);
        Aggregator<String, Object, Long> collect = (_, value, sum) -> {
            values.add(value);
            return sum;
        };
        builder.table("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((_, text) -> KeyValue.pair("all", text.equals("old") ? old : next))
                .aggregate(() -> 0L, collect, collect);
        try (var driver = new TopologyTestDriver(builder.build())) {
            var input = driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
            input.pipeInput("k", "old");
            input.pipeInput("k", "next");
        }
    }

    private void exchange(Object key, Object value) {
        var builder = new StreamsBuilder().withTypes(ExchangeCallTest.class);
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .map((_, _) -> KeyValue.pair(key, value))
                .repartition()
                .foreach((receivedKey, receivedValue) -> {
                    keys.add(receivedKey);
                    values.add(receivedValue);
                });
        try (var driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                    .pipeInput("k", "v");
        }
    }
}

package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ImmutableSerdeTest {
    private static final Serde<String> STRING = Serdes.String();

    record Basket(List<String> items) {}

    static Stream<Serde<Basket>> baskets() {
        Serde<Basket> json = JsonSerde.of(Basket.class);
        return Stream.of(
                json,
                Serdes.serdeFrom(
                        (topic, basket) -> json.serializer().serialize(topic, basket),
                        (topic, bytes) -> json.deserializer().deserialize(topic, bytes)));
    }

    private static Basket withItem(String key, String item, Basket basket) {
        return new Basket(
                Stream.concat(basket.items().stream(), Stream.of(item)).toList());
    }

    private static List<String> collect(Serde<Basket> serde, Aggregator<String, String, Basket> add) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .groupByKey()
                .aggregate(() -> new Basket(new ArrayList<>()), add, Materialized.with(STRING, serde))
                .toStream()
                .mapValues(basket -> String.join("+", basket.items()))
                .to("out", Produced.with(STRING, STRING));
        Properties settings = new Properties();
        settings.put("processing.exception.handler", "continue");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            var in = driver.createInputTopic("in", STRING.serializer(), STRING.serializer());
            Stream.of("Tea", "Milk", "Rum").forEach(item -> in.pipeInput("k", item));
            return driver.createOutputTopic("out", STRING.deserializer(), STRING.deserializer())
                    .readValuesToList();
        }
    }

    @ParameterizedTest
    @MethodSource("baskets")
    void theDriverAcceptsATrueDeclaration(Serde<Basket> serde) {
        assertThat(collect(ImmutableSerde.of(serde), ImmutableSerdeTest::withItem))
                .containsExactly("Tea", "Tea+Milk", "Tea+Milk+Rum");
    }

    @ParameterizedTest
    @MethodSource("baskets")
    void theDriverFindsAChangedValue(Serde<Basket> serde) {
        Aggregator<String, String, Basket> inPlace = (key, item, basket) -> {
            basket.items().add(item);
            return basket;
        };

        assertThat(collect(serde, inPlace)).endsWith("Tea+Milk+Rum");
        assertThatThrownBy(() -> collect(ImmutableSerde.of(serde), inPlace))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Basket[items=[Tea]] has been changed to Basket[items=[Tea, Milk]]");
    }

    @Test
    void theDriverFindsALossySerde() {
        Serde<Basket> lossy = SimpleSerde.of(
                basket -> String.join(",", basket.items())
                        .toLowerCase(Locale.ROOT)
                        .getBytes(UTF_8),
                bytes -> new Basket(List.of(new String(bytes, UTF_8).split(","))));

        assertThatThrownBy(() -> collect(ImmutableSerde.of(lossy), ImmutableSerdeTest::withItem))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Basket[items=[Tea]] is read back as Basket[items=[tea]]");
    }

    @Test
    void theDriverFindsEqualValuesWithDifferentBytes() {
        AtomicInteger written = new AtomicInteger();
        Serde<Basket> unstable = SimpleSerde.of(
                basket -> (written.incrementAndGet() + "," + String.join(",", basket.items())).getBytes(UTF_8),
                bytes -> new Basket(
                        Stream.of(new String(bytes, UTF_8).split(",")).skip(1).toList()));

        assertThatThrownBy(() -> collect(ImmutableSerde.of(unstable), ImmutableSerdeTest::withItem))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("have different bytes");
    }

    @ParameterizedTest
    @MethodSource("baskets")
    void aDeclarationIsNoChangeOfTheTopology(Serde<Basket> serde) {
        assertThat(Codecs.identity(ImmutableSerde.of(serde))).isEqualTo(Codecs.identity(serde));
        assertThat(Codecs.isSame(ImmutableSerde.of(serde), serde)).isTrue();
    }
}

package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Checks which serdes and versions the DSL passes on to later operators. The default serdes are those of strings. */
class SerdeChoiceTest {
    private static final Serde<String> STRING = Serdes.String();
    private static final Serde<String> UTF_16 = Serdes.serdeFrom(
            (topic, text) -> text.getBytes(StandardCharsets.UTF_16),
            (topic, bytes) -> new String(bytes, StandardCharsets.UTF_16));

    private final StreamsBuilder builder = new StreamsBuilder();

    @Test
    void tablesOfWindowsAreJoinedWithTheDefaultKeySerde() {
        countWindows("a")
                .join(countWindows("b"), Long::sum)
                .toStream((key, sum) -> key.key())
                .mapValues(String::valueOf)
                .to("out");
        try (TopologyTestDriver driver = driver()) {
            driver.createInputTopic("a", STRING, STRING).pipeInput("k", "x", 1);
            driver.createInputTopic("b", STRING, STRING).pipeInput("k", "y", 2);

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("2");
        }
    }

    @Test
    void anOutputAfterAMergeHasTheDefaultSerdesOrElseThoseOfItsInputs() {
        builder.stream("a", Consumed.with(UTF_16, UTF_16))
                .merge(builder.stream("b", Consumed.with(UTF_16, UTF_16)))
                .to("out");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), STRING, null, 0)) {
            driver.createInputTopic("a", UTF_16, UTF_16).pipeInput("k", "x", 1);

            assertThat(driver.createOutputTopic("out", STRING, UTF_16).readKeyValue())
                    .isEqualTo(KeyValue.pair("k", "x"));
        }
    }

    /** Kafka Streams subtracts the latest value for the late one and again for the next one, and counts -1. */
    @Test
    void aLateVersionIsNotAggregatedBehindAnUnnamedMaterialized() {
        builder.<String, String>table(
                        "a", Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofHours(1))))
                .filter((key, value) -> true, Materialized.with(null, null))
                .groupBy((key, value) -> KeyValue.pair(value, key))
                .count()
                .toStream()
                .mapValues(String::valueOf)
                .to("out");
        try (TopologyTestDriver driver = driver()) {
            TestInputTopic<String, String> input = driver.createInputTopic("a", STRING, STRING);
            input.pipeInput("k", "first", 10);
            input.pipeInput("k", "late", 5);
            input.pipeInput("k", "next", 20);

            assertThat(driver.createOutputTopic("out", STRING, STRING).readKeyValuesToMap())
                    .isEqualTo(Map.of("first", "0", "next", "1"));
        }
    }

    @Test
    void aStoreRefusesASerializerThatReturnsNull() {
        Serde<String> nothing = Serdes.serdeFrom((topic, text) -> null, STRING.deserializer());
        builder.<String, String>stream("a").groupByKey().reduce(String::concat, Materialized.with(STRING, nothing));
        try (TopologyTestDriver driver = driver()) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("a", STRING, STRING).pipeInput("k", "x", 1))
                    .hasMessageContaining("returned null for an object that is not null");
        }
    }

    private KTable<Windowed<String>, Long> countWindows(String topic) {
        return builder.<String, String>stream(topic)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .count();
    }

    private TopologyTestDriver driver() {
        return new TopologyTestDriver(builder.build(), STRING, STRING, 0);
    }

    @Test
    void suppressWrapsTheDefaultSerdeOfWindowedKeys() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count()
                .mapValues(count -> "n=" + count)
                .suppress(Suppressed.untilTimeLimit(Duration.ofMillis(10), Suppressed.BufferConfig.unbounded()))
                .toStream((window, count) -> window.key() + window.window().end())
                .to("out");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), Serdes.String(), Serdes.String(), 0)) {
            var in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
            in.pipeInput("a", "", 1);
            in.pipeInput("a", "", 2);
            in.pipeInput("a", "", 20);
            assertThat(driver.createOutputTopic("out", Serdes.String(), Serdes.String())
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of("a10", "n=2"));
        }
    }
}

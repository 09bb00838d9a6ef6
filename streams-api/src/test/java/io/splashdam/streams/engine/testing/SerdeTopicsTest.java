package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.StreamJoined;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Checks joins with serdes that depend on the topic, like those of a schema registry. */
class SerdeTopicsTest {
    private static final Serde<String> TEXT = Serdes.String();

    private final Map<String, String> typeBySubject = new HashMap<>();

    /** Returns a serde that accepts one type for each subject, and reads only what it wrote for the same topic. */
    private Serde<String> registered(String type, String suffix) {
        return Serdes.serdeFrom(
                (topic, text) -> {
                    String first = typeBySubject.computeIfAbsent(topic + suffix, subject -> type);
                    assertThat(first).as("the type of %s", topic + suffix).isEqualTo(type);
                    return (topic + ":" + text).getBytes(StandardCharsets.UTF_8);
                },
                (topic, bytes) -> {
                    String text = new String(bytes, StandardCharsets.UTF_8);
                    assertThat(text).startsWith(topic + ":");
                    return text.substring(topic.length() + 1);
                });
    }

    private static List<KeyValue<String, String>> results(TopologyTestDriver driver) {
        return driver.createOutputTopic("out", TEXT, TEXT).readKeyValuesToList();
    }

    @Test
    void streamsAreJoinedIfTheBytesOfKeysDependOnTheTopic() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> left = builder.stream("left", Consumed.with(TEXT, TEXT));
        KStream<String, String> right = builder.stream("right", Consumed.with(TEXT, TEXT));
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10));
        StreamJoined<String, String, String> serdes = StreamJoined.with(registered("id", "-key"), TEXT, TEXT);
        KStream<String, String> joined = left.outerJoin(right, (one, other) -> one + "+" + other, windows, serdes);
        joined.to("out", Produced.with(TEXT, TEXT));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("left", TEXT, TEXT).pipeInput("a", "1", 1);
            driver.createInputTopic("right", TEXT, TEXT).pipeInput("a", "2", 2);
            driver.createInputTopic("right", TEXT, TEXT).pipeInput("b", "3", 3);
            driver.createInputTopic("left", TEXT, TEXT).pipeInput("c", "4", 100);
            assertThat(results(driver)).containsExactly(KeyValue.pair("a", "1+2"), KeyValue.pair("b", "null+3"));
        }
    }

    @Test
    void aSerdeCannotLoseAHeaderInAStore() {
        StringSerializer preferringHeaders = new StringSerializer() {
            @Override
            public byte[] serialize(String topic, Headers headers, String text) {
                headers.add("text", serialize(topic, text));
                return new byte[0];
            }
        };
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .reduce(
                        String::concat,
                        Materialized.with(TEXT, Serdes.serdeFrom(preferringHeaders, TEXT.deserializer())))
                .toStream()
                .to("out", Produced.with(TEXT, TEXT));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("in", TEXT, TEXT).pipeInput("k", "a", 1);
            driver.createInputTopic("in", TEXT, TEXT).pipeInput("k", "b", 2);
            assertThat(results(driver)).containsExactly(KeyValue.pair("k", "a"), KeyValue.pair("k", "ab"));
        }
    }

    @Test
    void foreignKeyJoinDoesNotWriteTwoTypesForOneTopic() {
        Serde<String> orderId = registered("order id", "-key");
        Serde<String> order = registered("order", "-value");
        Serde<String> customerId = registered("customer id", "-key");
        Serde<String> customer = registered("customer", "-value");
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> orders = builder.table("orders", Consumed.with(orderId, order));
        KTable<String, String> customers = builder.table("customers", Consumed.with(customerId, customer));
        Function<String, String> foreignKey = value -> value;
        KTable<String, String> joined = orders.join(customers, foreignKey, (one, other) -> one + "+" + other);
        joined.toStream().to("out", Produced.with(TEXT, TEXT));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("customers", customerId, customer).pipeInput("c", "Ann", 1);
            driver.createInputTopic("orders", orderId, order).pipeInput("o", "c", 2);
            driver.createInputTopic("customers", customerId, customer).pipeInput("c", "Bea", 3);
            assertThat(results(driver)).containsExactly(KeyValue.pair("o", "c+Ann"), KeyValue.pair("o", "c+Bea"));
        }
    }
}

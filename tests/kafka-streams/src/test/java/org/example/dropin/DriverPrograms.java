package org.example.dropin;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueStore;

/** Runs topologies in the test driver. Each method returns what it has observed. */
public final class DriverPrograms {
    private DriverPrograms() {}

    static TopologyTestDriver driver(StreamsBuilder builder) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return new TopologyTestDriver(builder.build(), settings, Instant.EPOCH);
    }

    static TestInputTopic<String, String> input(TopologyTestDriver driver, String topic) {
        return driver.createInputTopic(topic, new StringSerializer(), new StringSerializer());
    }

    static List<String> output(TopologyTestDriver driver) {
        return driver
                .createOutputTopic("out", new StringDeserializer(), new StringDeserializer())
                .readRecordsToList()
                .stream()
                .map(record -> record.key() + " " + record.value() + " " + record.timestamp() + " " + record.headers())
                .toList();
    }

    /** Deletes a row of a cached table with a timestamp before stream time. */
    public static List<String> deletionInATableJoin() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>table("left")
                .join(builder.<String, String>table("right"), (one, other) -> one + other)
                .toStream()
                .to("out");
        try (TopologyTestDriver driver = driver(builder)) {
            input(driver, "right").pipeInput("a", "R", 5);
            input(driver, "left").pipeInput("a", "L", 3);
            input(driver, "left").pipeInput("b", "L", 100);
            input(driver, "left").pipeInput("a", null, 7);
            return output(driver);
        }
    }

    /** Uses a serde that reads, removes and adds headers, and that returns null for some bytes. */
    public static List<String> serdeWithTopicsAndHeaders() {
        Serde<String> serde = Serdes.serdeFrom(new TopicSerializer(), new TopicDeserializer());
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(List.of("a", "b"), Consumed.with(Serdes.String(), serde))
                .selectKey((key, value) -> "all")
                .repartition(Repartitioned.as("between"))
                .to("out", Produced.valueSerde(serde));
        try (TopologyTestDriver driver = driver(builder)) {
            driver.createInputTopic("a", new StringSerializer(), serde.serializer())
                    .pipeInput("k", "one", 1);
            driver.createInputTopic("b", new StringSerializer(), serde.serializer())
                    .pipeInput("k", "two", 2);
            driver.createInputTopic("b", new StringSerializer(), serde.serializer())
                    .pipeInput("k", "nothing", 3);
            return output(driver);
        }
    }

    /** Uses a serde that depends on the topic for a store. */
    public static List<String> serdeOfAStore() {
        Serde<String> serde = Serdes.serdeFrom(
                (topic, text) -> text == null ? null : (topic + ":" + text).getBytes(StandardCharsets.UTF_8),
                new StringDeserializer());
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .reduce(
                        (one, other) -> one + other,
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("texts")
                                .withValueSerde(serde));
        try (TopologyTestDriver driver = driver(builder)) {
            input(driver, "in").pipeInput("k", "a", 1);
            return List.of(driver.<String, String>getKeyValueStore("texts").get("k"));
        }
    }

    private static final class TopicSerializer extends StringSerializer {
        @Override
        public byte[] serialize(String topic, Headers headers, String text) {
            if (text != null) {
                headers.add("written for", topic.getBytes(StandardCharsets.UTF_8));
            }
            return serialize(topic, text);
        }
    }

    private static final class TopicDeserializer extends StringDeserializer {
        @Override
        public String deserialize(String topic, Headers headers, byte[] bytes) {
            if (bytes == null) {
                return null;
            }
            String writtenFor = new String(headers.lastHeader("written for").value(), StandardCharsets.UTF_8);
            headers.remove("written for");
            String text = deserialize(topic, bytes);
            return text.equals("nothing") ? null : text + "/" + writtenFor + "=" + topic;
        }
    }
}

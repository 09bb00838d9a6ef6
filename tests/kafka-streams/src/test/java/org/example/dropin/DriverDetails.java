package org.example.dropin;

import static org.example.dropin.DriverPrograms.driver;
import static org.example.dropin.DriverPrograms.input;
import static org.example.dropin.DriverPrograms.output;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;

/** Uses the test driver in ways that random topologies do not. Each method returns what it has observed. */
public final class DriverDetails {
    private DriverDetails() {}

    /** Writes to topics that match a pattern, which the test and the topology create after the first record. */
    public static List<String> topicsOfAPattern() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").to("x-copy");
        builder.<String, String>stream(Pattern.compile("x-.*"))
                .groupByKey()
                .reduce(String::concat)
                .toStream()
                .to("out");
        try (TopologyTestDriver driver = driver(builder)) {
            input(driver, "in").pipeInput("k", "a", 1);
            input(driver, "x-one").pipeInput("k", "b", 2);
            input(driver, "x-two").pipeInput("k", "c", 3);
            return output(driver);
        }
    }

    /** Writes each record back to its own topic until it is short enough. */
    public static List<String> ownInput() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.filter((key, text) -> text.length() > 1)
                .mapValues(text -> text.substring(1))
                .to("in");
        in.to("out");
        try (TopologyTestDriver driver = driver(builder)) {
            input(driver, "in").pipeInput("k", "abc", 1);
            List<String> seen = new ArrayList<>(output(driver));
            seen.addAll(driver.createOutputTopic("in", new StringDeserializer(), new StringDeserializer())
                    .readValuesToList());
            return seen;
        }
    }

    /** Asks for topics and stores that do not exist, and for the texts of topics. */
    public static List<String> whatIsMissing() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as("rows")).toStream().to("out");
        List<String> seen = new ArrayList<>();
        try (TopologyTestDriver driver = driver(builder)) {
            TestInputTopic<String, String> unknown = input(driver, "unknown");
            TestInputTopic<String, String> in = input(driver, "in");
            try {
                unknown.pipeInput("k", "v");
            } catch (IllegalArgumentException e) {
                seen.add(e.getMessage());
            }
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            in.pipeInput("k", "v");
            seen.add(in + " " + driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer()));
            seen.add(driver.getKeyValueStore("none") + " " + driver.getWindowStore("rows") + " "
                    + driver.getTimestampedKeyValueStore("rows").get("k"));
            seen.add(new TreeSet<>(driver.producedTopicNames()).toString());
        }
        return seen;
    }

    /** Runs a topology without nodes, and finds the extractor of a sink in a description. */
    public static List<String> descriptions() {
        driver(new StreamsBuilder()).close();
        StreamsBuilder builder = new StreamsBuilder();
        TopicNameExtractor<Object, Object> extractor = (key, value, context) -> "out";
        builder.stream("in").to(extractor);
        builder.stream("in").to("out");
        List<String> seen =
                new ArrayList<>(List.of(new StreamsBuilder().build().describe().toString()));
        for (TopologyDescription.Subtopology part : builder.build().describe().subtopologies()) {
            for (TopologyDescription.Node node : part.nodes()) {
                if (node instanceof TopologyDescription.Sink sink) {
                    seen.add(sink.topic() + " " + extractor.equals(sink.topicNameExtractor()));
                }
            }
        }
        return seen;
    }

    /** Describes an optimized topology with processors, with and without the setting that keeps their places. */
    public static List<String> optimizedProcessors() {
        List<String> seen = new ArrayList<>();
        for (String isFixed : List.of("false", "true")) {
            Properties settings = new Properties();
            settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
            settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "localhost:9092");
            settings.put(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG, StreamsConfig.OPTIMIZE);
            settings.put(TopologyConfig.InternalConfig.ENABLE_PROCESS_PROCESSVALUE_FIX, isFixed);
            StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
            KStream<Object, Object> keyed = builder.stream("in").selectKey((key, value) -> value);
            keyed.process(() -> new ContextualProcessor<Object, Object, Object, Object>() {
                        @Override
                        public void process(Record<Object, Object> record) {}
                    })
                    .groupByKey()
                    .count();
            keyed.processValues(() -> new ContextualFixedKeyProcessor<Object, Object, Object>() {
                        @Override
                        public void process(FixedKeyRecord<Object, Object> record) {}
                    })
                    .groupByKey()
                    .count();
            seen.addAll(builder.build(settings).describe().toString().lines().toList());
        }
        return seen;
    }

    /** Returns the message about a source without serdes. */
    public static String missingSerde() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        try (TopologyTestDriver unused = new TopologyTestDriver(builder.build())) {
            return "";
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }
}

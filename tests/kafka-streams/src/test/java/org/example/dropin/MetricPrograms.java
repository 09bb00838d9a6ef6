package org.example.dropin;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.Sensor.RecordingLevel;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.StreamsMetrics;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.Stores;

/** Reads metrics from the test driver. */
public final class MetricPrograms {
    private static final Set<String> COMPARED = Set.of(
            "dropped-records-total",
            "records-consumed-total",
            "call-total",
            "call-latency-avg",
            "call-latency-max",
            "seen-total",
            "debugged-total",
            "removed-total");

    private MetricPrograms() {}

    /** Returns the names, tags and values of a processor's own sensors and of those that tests often check. */
    public static List<String> sensors() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.process(Measuring::new);
        in.groupByKey().count();
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put("default.dsl.store", "in_memory");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            TestInputTopic<String, String> input =
                    driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
            input.pipeInput("k", "one");
            input.pipeInput(null, "three");
            return driver.metrics().values().stream()
                    .filter(metric -> COMPARED.contains(metric.metricName().name()))
                    .map(metric -> metric.metricName().group() + " "
                            + metric.metricName().name() + " "
                            + new TreeMap<>(metric.metricName().tags()) + " " + metric.metricValue())
                    .sorted()
                    .toList();
        }
    }

    /** Returns the names and tags of the metrics of stores that dashboards use, and the types of their values. */
    public static List<String> stores() {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> in = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey();
        in.count(Materialized.as("on-disk"));
        in.count(Materialized.as(Stores.inMemoryKeyValueStore("on-heap")));
        in.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1))).count(Materialized.as("windows"));
        in.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(1)))
                .count(Materialized.as("sessions"));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            return driver.metrics().values().stream()
                    .filter(metric ->
                            metric.metricName().name().matches("put-rate|estimate-.*|block-cache-.*usage|.*-size"))
                    .map(metric -> metric.metricName().group() + " "
                            + metric.metricName().name() + " "
                            + new TreeMap<>(metric.metricName().tags()) + " "
                            + metric.metricValue().getClass())
                    .sorted()
                    .toList();
        }
    }

    private static final class Measuring extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            StreamsMetrics metrics = context().metrics();
            metrics.addLatencyRateTotalSensor("shop", "prices", "call", RecordingLevel.INFO, "region", "north")
                    .record(record.value().length());
            metrics.addRateTotalSensor("shop", "prices", "seen", RecordingLevel.INFO)
                    .record(7);
            metrics.addRateTotalSensor("shop", "prices", "debugged", RecordingLevel.DEBUG)
                    .record();
            Sensor removed = metrics.addRateTotalSensor("shop", "prices", "removed", RecordingLevel.INFO);
            metrics.removeSensor(removed);
        }
    }
}

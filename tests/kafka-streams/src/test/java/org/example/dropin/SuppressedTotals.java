package org.example.dropin;

import static java.time.Duration.ofMillis;

import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;

/** Sums up suppressed counts. Kafka Streams subtracts counts that it has never added, and Splashdam does not. */
public final class SuppressedTotals {
    private SuppressedTotals() {}

    /** Returns the total behind each kind of suppression. */
    public static List<String> totals() {
        long limited = total(
                records -> records.count().suppress(Suppressed.untilTimeLimit(ofMillis(5), BufferConfig.unbounded())),
                List.of(0, 1, 5, 10, 11, 12, 15));
        // The last record only closes the second window.
        long windowed = total(
                records -> records.windowedBy(TimeWindows.ofSizeWithNoGrace(ofMillis(10)))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())),
                List.of(0, 1, 10, 11, 20));
        return List.of("time limit: " + limited, "final windows: " + windowed);
    }

    private static long total(Function<KGroupedStream<String, String>, KTable<?, Long>> counts, List<Integer> timesMs) {
        StreamsBuilder builder = new StreamsBuilder();
        counts.apply(builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                        .groupByKey())
                .groupBy((key, count) -> KeyValue.pair("all", count), Grouped.with(Serdes.String(), Serdes.Long()))
                .reduce(Long::sum, (total, count) -> total - count)
                .toStream()
                .to("out");
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "totals");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            var in = driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
            timesMs.forEach(timeMs -> in.pipeInput("k", "v", (long) timeMs));
            return driver.createOutputTopic("out", new StringDeserializer(), new LongDeserializer())
                    .readKeyValuesToMap()
                    .get("all");
        }
    }
}

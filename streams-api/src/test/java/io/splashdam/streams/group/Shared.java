package io.splashdam.streams.group;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/** Defines the application that the instances run, and its expected output. */
final class Shared {
    static final String APPLICATION = "shared";
    static final int PARTITIONS = 4;
    private static final long WINDOW_MS = 500;
    static final List<String> TOPICS = List.of("in", "folded", "windowed", "counted");

    private Shared() {}

    static long fold(long before, long value) {
        return 31 * before + value;
    }

    static String group(long value) {
        return "g" + value % 50;
    }

    static String windowed(String key, long timestampMs) {
        return key + "@" + timestampMs / WINDOW_MS;
    }

    static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, Long> in = builder.stream("in", Consumed.with(Serdes.String(), Serdes.Long()));
        in.groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .aggregate(() -> 0L, (key, value, before) -> fold(before, value), Materialized.as("folds"))
                .toStream()
                .to("folded", Produced.with(Serdes.String(), Serdes.Long()));
        in.groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(WINDOW_MS), Duration.ofDays(1)))
                .count(Materialized.as("windows"))
                .toStream()
                .selectKey((windowed, count) ->
                        windowed(windowed.key(), windowed.window().start()))
                .to("windowed", Produced.with(Serdes.String(), Serdes.Long()));
        in.groupBy((key, value) -> group(value), Grouped.with(Serdes.String(), Serdes.Long()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    static KafkaStreams app(Path stateDir, LogClient logClient, int threads, int standbys) {
        StreamsConfig config = StreamsConfig.of(APPLICATION)
                .with("state.dir", stateDir)
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.Long())
                .with("commit.interval.ms", 50)
                .with("state.flush.interval.ms", 200)
                .with("repartition.purge.interval.ms", 1000)
                .with("num.stream.threads", threads)
                .with("num.standby.replicas", standbys)
                .with("statestore.cache.max.bytes", 0);
        return new KafkaStreams(topology(), config, logClient);
    }

    static void createTopics(LogClient logClient) {
        TOPICS.forEach(topic -> logClient.createTopicIfAbsent(topic, PARTITIONS, Map.of()));
    }
}

package io.splashdam.perf.soak;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.kafka.soak.MixedLoad;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/** Counts the events of the mixed load by key and window, exactly once, in RocksDB and in a process of its own. */
final class SoakApplication {
    static final Duration WINDOW_SIZE = Duration.ofSeconds(10);

    private SoakApplication() {}

    /** Returns the command that runs the application. */
    static ProcessBuilder command(String bootstrap, Path stateDirectory, Path temporary) {
        // The whole heap is resident from the start, so that the resident memory shows native leaks.
        List<String> options = List.of("-Xms128m", "-Xmx128m", "-XX:+AlwaysPreTouch");
        return JavaProgram.command(SoakApplication.class, temporary, options, bootstrap, stateDirectory.toString());
    }

    /** Runs until standard input is closed. The arguments are the broker's address and the state directory. */
    public static void main(String[] args) throws IOException {
        // The limits are small, so that they are reached during the warm-up.
        StreamsConfig config = new StreamsConfig(Map.of(
                "application.id", "soak",
                "processing.guarantee", "exactly_once",
                "state.dir", args[1],
                "state.memory", "8mb",
                "statestore.cache.max.bytes", "1mb",
                "windowstore.changelog.additional.retention.ms", "60000"));
        try (var app = new KafkaStreams(topology(), config, KafkaCluster.at(args[0], Map.of()))) {
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(1);
                }
            });
            app.start();
            System.in.readAllBytes();
        }
    }

    private static Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream(MixedLoad.EVENTS, Consumed.with(Serdes.String(), Serdes.ByteArray()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.ByteArray()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW_SIZE))
                .count()
                .toStream()
                .to(
                        MixedLoad.COUNTS,
                        Produced.with(
                                WindowedSerdes.timeWindowedSerdeFrom(Serdes.String(), WINDOW_SIZE.toMillis()),
                                Serdes.Long()));
        return builder.build();
    }
}

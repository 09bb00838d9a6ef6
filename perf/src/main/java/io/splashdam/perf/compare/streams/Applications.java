package io.splashdam.perf.compare.streams;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.KafkaTopicAccess;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.ApplicationOptions;
import io.splashdam.perf.topology.ProcessHost;
import io.splashdam.perf.topology.StreamsLibrary;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.topology.TopologyDriver;
import io.splashdam.perf.topology.TopologyHost;
import io.splashdam.perf.workload.Variation;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the application process and the input of one workload on each side, from its warm-up to its last turn. */
final class Applications implements AutoCloseable {
    private final Bench bench;
    private final ApplicationOptions options;
    private final @Nullable Variation variation;
    private final int partitions;
    private final Map<Side, Application> bySide = new LinkedHashMap<>();

    Applications(Bench bench, ApplicationOptions options, @Nullable Variation variation) {
        this.variation = variation;
        this.partitions = variation == Variation.PARTITIONS ? 64 : TopicAccess.PARTITIONS;
        this.bench = bench;
        this.options = options;
    }

    /** Holds the resources of one side. */
    record Application(StreamsLibrary library, KafkaTopicAccess topics, TopologyDriver driver, ProcessHost host) {
        private void close() {
            try (topics) {
                driver.close();
            }
        }
    }

    /** Runs a turn. */
    interface Measurement {
        Map<Metric, Double> measure(TopologyDriver driver, TopologyHost host) throws LoadFailure;
    }

    Application on(Side side) throws IOException {
        Application application = bySide.get(side);
        if (application == null) {
            application = create(side);
            bySide.put(side, application);
        }
        return application;
    }

    private Application create(Side side) throws IOException {
        StreamsLibrary library = side.isSplashdam()
                ? StreamsLibrary.splashdam()
                : variation == Variation.FLINK
                        ? StreamsLibrary.flink(bench.jars().apply(Peer.FLINK), bench.workspace())
                        : StreamsLibrary.kafkaStreams(bench.jars().apply(Peer.KAFKA_STREAMS), bench.workspace());
        Map<String, Object> settings = new HashMap<>(options.settings(!side.isSplashdam()));
        settings.putIfAbsent("replication.factor", side.replicas());
        if (variation == Variation.FLINK) {
            settings.putIfAbsent("exchange", "local");
        }
        var host = new ProcessHost(library, side.connect().clientConfig(settings), bench.workspace());
        var topics = new KafkaTopicAccess(side.connect(), side.replicas(), partitions);
        if (variation == Variation.LIBRDKAFKA) {
            topics.partitionByCrc32();
        }
        var driver = new TopologyDriver(
                topics, side.newName("streams") + "-", () -> side.usage().cpuNs());
        return new Application(library, topics, driver, host);
    }

    /** @param input describes the input for people */
    Turn turn(Side side, String input, Measurement measurement) throws IOException {
        Application application = on(side);
        String settings = String.join(
                ", ",
                application.library().name(),
                input,
                partitions + " partitions",
                options.describe(!side.isSplashdam()),
                ProcessHost.HEAP_OPTION);
        return new Turn() {
            @Override
            public String settings() {
                return settings;
            }

            @Override
            public String durability() {
                return application.topics().durability() + (side.cluster() == null ? " (presumed)" : "");
            }

            @Override
            public Map<Metric, Double> measure() throws LoadFailure {
                return measurement.measure(application.driver(), application.host());
            }

            @Override
            public void close() {
                // The driver has deleted the topics of the run, and later turns need the input.
            }
        };
    }

    @Override
    public void close() {
        // The processes end first, because the deletion of topics can fail.
        bySide.values().forEach(application -> application.host().close());
        bySide.values().forEach(Application::close);
        bySide.clear();
    }
}

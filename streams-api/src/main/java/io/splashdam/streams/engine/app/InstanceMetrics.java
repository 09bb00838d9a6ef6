package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsApp;
import io.splashdam.streams.engine.metrics.MetricGroup;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Adds the group {@code stream-metrics}, which describes an instance. */
public final class InstanceMetrics {
    private InstanceMetrics() {}

    /** The suppliers are called by the threads that read the metrics. */
    public static void add(
            InstanceContext context,
            StreamsApp app,
            String topology,
            Supplier<KafkaStreams.State> state,
            IntSupplier aliveThreads,
            IntSupplier failedThreads) {
        MetricGroup group = context.metrics()
                .group("stream-metrics", "client-id", context.ids().instance());
        group.gauge("version", "The version of the API of Kafka Streams", () -> Artifact.API_VERSION);
        group.gauge("application-id", "The application.id", app::applicationId);
        group.gauge("topology-description", "The description of the topology", () -> topology);
        group.gauge("state", "The state of the instance", state);
        group.gauge("client-state", "The state as a number", () -> state.get().ordinal());
        group.gauge("alive-stream-threads", "The number of running stream threads", aliveThreads::getAsInt);
        group.gauge("failed-stream-threads", "The number of failures", () -> (double) failedThreads.getAsInt());
    }
}

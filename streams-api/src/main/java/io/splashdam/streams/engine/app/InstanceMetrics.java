package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.metrics.MetricGroup;

/** Adds the group {@code stream-metrics}, which describes an instance. */
public final class InstanceMetrics {
    private InstanceMetrics() {}

    /** Does nothing if the instance has no built-in metrics. */
    public static void add(Lifecycle app) {
        InstanceContext context = app.context();
        if (!context.metrics().hasBuiltIn()) {
            return;
        }
        String topology = app.topology().describe().toString();
        MetricGroup group = context.metrics()
                .group("stream-metrics", "client-id", context.ids().instance());
        group.gauge("version", "The version of the API of Kafka Streams", () -> Artifact.API_VERSION);
        group.gauge("application-id", "The application.id", context::applicationId);
        group.gauge("topology-description", "The description of the topology", () -> topology);
        group.gauge("state", "The state of the instance", app::state);
        group.gauge("client-state", "The state as a number", () -> app.state().ordinal());
        group.gauge("alive-stream-threads", "The number of running stream threads", app::aliveThreads);
        group.gauge("failed-stream-threads", "The number of failures", () -> (double) app.failedThreads());
    }
}

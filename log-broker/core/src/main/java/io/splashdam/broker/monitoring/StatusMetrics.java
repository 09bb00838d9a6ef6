package io.splashdam.broker.monitoring;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import java.util.List;

/** Metrics about the lifecycle and the problems of the broker. Available before the data directory is opened. */
record StatusMetrics(BrokerStatus status) implements MetricSource {
    /** Returns the numeric value that Kafka's metric BrokerState has for the current phase. */
    private int kafkaState() {
        return switch (status.phase()) {
            case STARTING -> 1;
            case RECOVERING -> 2;
            case RECOVERED, READY -> 3;
            case STOPPING -> 7;
        };
    }

    @Override
    public void writeTo(MetricPage page) {
        page.gauge(
                        "kafka_server_kafkaserver_brokerstate",
                        "1 starting, 2 recovering, 3 running, 7 shutting down (BrokerState).")
                .add(kafkaState());
        page.gauge("splashdam_healthy", "0 if the broker needs a restart; /health has the reason.")
                .add(status.isHealthy() ? 1 : 0);
        page.gauge("splashdam_ready", "0 if the broker cannot serve all requests; /ready has the reason.")
                .add(status.isReady() ? 1 : 0);
        List<Problem.Kind> present =
                status.problems().stream().map(Problem::kind).toList();
        Family problems = page.gauge("splashdam_problem", "1 if the broker has this problem; /ready has the details.");
        for (Problem.Kind kind : Problem.Kind.values()) {
            problems.add(present.contains(kind) ? 1 : 0, "problem", kind.label());
        }
    }
}

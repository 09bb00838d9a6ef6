package io.splashdam.connect.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.ConnectorComponent;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.Health;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.metrics.InputLags.Lag;
import io.splashdam.streams.engine.metrics.ThisProcess;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Presents a connector on an HTTP server. Thread-safe. */
record ShownConnector(String pipeline, ConnectorTask task) implements ConnectorComponent {
    // How long the end offsets are waited for. Kubernetes allows one second for a whole probe.
    private static final long HEALTH_TIMEOUT_MS = 100;
    private static final long METRICS_TIMEOUT_MS = 1_000;

    private static final double MS_PER_SECOND = 1e3;

    @Override
    public String name() {
        return pipeline + "-" + task.name;
    }

    /** A connector that retries is ready, because all instances would fail to reach its system. */
    @Override
    public Health health() {
        ConnectorStatus status = task.status();
        Map<String, Long> numbers = new HashMap<>(Map.of("records", status.records(), "rejected", status.rejected()));
        Collection<Lag> lags = lags(status, HEALTH_TIMEOUT_MS).values();
        if (!lags.isEmpty()) {
            numbers.put("lag", lags.stream().mapToLong(Lag::records).sum());
        }
        boolean isFailed = status.state() == ConnectorState.FAILED;
        String error = status.error();
        return new Health(
                status.state().toString(),
                isFailed,
                task.hasTriedToOpen() && !isFailed && status.state() != ConnectorState.STOPPED,
                error == null ? List.of() : List.of(error),
                numbers);
    }

    @Override
    public ConnectorReport report() {
        ConnectorStatus status = task.status();
        ConnectorTask.Ends ends = task.ends();
        return new ConnectorReport(
                pipeline,
                task.name,
                ThisProcess.NAME,
                status.isSource(),
                ends.system(),
                ends.topics(),
                ends.group(),
                Objects.requireNonNullElse(task.settings.deadLetterTopic(), ""),
                status.state().toString(),
                task.clock.millis(),
                status.records(),
                status.rejected(),
                status.retries(),
                ends.position(),
                InputLags.inputs(lags(status, HEALTH_TIMEOUT_MS)),
                Objects.requireNonNullElse(status.error(), ""));
    }

    @Override
    public void writeTo(MetricPage page) {
        ConnectorStatus status = task.status();
        page.gauge("splashdam_connector_state", "Always 1. The label has the state that /health shows.")
                .add(
                        1,
                        labels(
                                "type",
                                status.isSource() ? "source" : "sink",
                                "state",
                                status.state().toString()));
        page.counter("splashdam_connector_records_total", "Records that have been copied and committed.")
                .add(status.records(), labels());
        page.counter(
                        "splashdam_connector_rejected_records_total",
                        "Bad records that were skipped or became dead letters.")
                .add(status.rejected(), labels());
        page.counter("splashdam_connector_retries_total", "Attempts after temporary failures.")
                .add(status.retries(), labels());
        lags(status, METRICS_TIMEOUT_MS).forEach((input, lag) -> {
            String[] labels = labels("topic", input.topic(), "partition", String.valueOf(input.partition()));
            page.gauge(
                            "splashdam_connector_lag_records",
                            "Offsets between the next record that a sink writes and the high watermark.")
                    .addDetail(lag.records(), labels);
            page.gauge(
                            "splashdam_connector_lag_seconds",
                            "For how long that record has been waiting, or 0 if there is none.")
                    .addDetail(lag.waitingMs() / MS_PER_SECOND, labels);
        });
    }

    private Map<TopicPartition, Lag> lags(ConnectorStatus status, long timeoutMs) {
        return task instanceof SinkTask sink && status.state() != ConnectorState.STANDBY
                ? sink.lags(timeoutMs)
                : Map.of();
    }

    private String[] labels(String... others) {
        return Stream.concat(Stream.of("pipeline", pipeline, "connector", task.name), Stream.of(others))
                .toArray(String[]::new);
    }
}

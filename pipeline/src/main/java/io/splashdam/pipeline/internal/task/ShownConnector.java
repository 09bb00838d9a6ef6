package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.ConnectorComponent;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.Health;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.metrics.InputLags.Lag;
import io.splashdam.streams.engine.metrics.ThisProcess;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Presents a connector on an HTTP server. Thread-safe. */
public record ShownConnector(String pipeline, ConnectorTask task) implements ConnectorComponent {
    // How long the end offsets are waited for. Kubernetes allows one second for a whole probe.
    private static final long HEALTH_TIMEOUT_MS = 100;
    private static final long METRICS_TIMEOUT_MS = 1_000;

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
        return new Health(
                status.state().toString(),
                isFailed,
                task.hasTriedToOpen() && !isFailed && status.state() != ConnectorState.STOPPED,
                Stream.of(status.error(), status.rowConflict())
                        .filter(Objects::nonNull)
                        .toList(),
                numbers);
    }

    @Override
    public ConnectorReport report() {
        return report(HEALTH_TIMEOUT_MS);
    }

    private ConnectorReport report(long timeoutMs) {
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
                status.missed(),
                Objects.requireNonNullElse(status.rowConflict(), ""),
                ends.position(),
                InputLags.inputs(lags(status, timeoutMs)),
                Objects.requireNonNullElse(status.error(), ""));
    }

    @Override
    public void writeTo(MetricPage page) {
        new ConnectorMetrics(report(METRICS_TIMEOUT_MS)).writeTo(page);
    }

    private Map<TopicPartition, Lag> lags(ConnectorStatus status, long timeoutMs) {
        return task instanceof SinkTask sink && status.state() != ConnectorState.STANDBY
                ? sink.lags(timeoutMs)
                : Map.of();
    }
}

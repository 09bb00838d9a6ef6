package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.console.PushedReports;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Registers reports as a metric of one Admin client, and observes when the client pushes them
 * (docs/internals/design/monitoring.md). Owned by the thread of a {@link ReportPusher}, except that the client's thread
 * writes the times of its pushes.
 */
final class ReportMetrics {
    /** Reports are renewed from this time before the next push is expected. */
    private static final long LEAD_NS = 1_500_000_000;

    /** Longer than the longest interval of a broker, with the jitter of a new subscription. */
    private static final long STALLED_AFTER_NS = 20_000_000_000L;

    private final Admin client;
    private volatile long pushedNs = System.nanoTime();
    private volatile long intervalNs;
    private volatile int pushes;
    private @Nullable KafkaMetric current;
    private long sequence;

    /** Registers a constant metric, without which the broker would end the subscription. */
    ReportMetrics(Admin client) {
        this.client = client;
        client.registerMetricForSubscription(metric("reporter", Map.of(), (config, nowMs) -> onPush()));
    }

    private static KafkaMetric metric(String name, Map<String, String> tags, Measurable value) {
        return new KafkaMetric(
                new Object(),
                new MetricName(name, PushedReports.METRIC_GROUP, "", tags),
                value,
                new MetricConfig(),
                Time.SYSTEM);
    }

    private synchronized double onPush() {
        long nowNs = System.nanoTime();
        intervalNs = nowNs - pushedNs;
        pushedNs = nowNs;
        pushes++;
        return 1;
    }

    Admin client() {
        return client;
    }

    /** Returns true if the broker reads reports. The collector of another one would see a new time series in each push. */
    boolean isWanted() {
        Uuid id = client.clientInstanceId(Duration.ZERO);
        return id != null && id.getMostSignificantBits() == PushedReports.INSTANCE_ID_PREFIX;
    }

    boolean isDue(long nowNs) {
        return nowNs - pushedNs >= intervalNs - LEAD_NS && nowNs - pushedNs < STALLED_AFTER_NS;
    }

    /**
     * Returns true if a new client is needed, because this one waits five minutes after a push without a response. If it has stopped
     * at its first reports, the broker has refused them.
     */
    boolean isStalled(long nowNs) {
        return pushes > 2 && nowNs - pushedNs >= STALLED_AFTER_NS;
    }

    void replace(String encodedReports) {
        long number = ++sequence;
        KafkaMetric next = metric("reports", Map.of(PushedReports.TAG, encodedReports), (config, nowMs) -> number);
        client.registerMetricForSubscription(next);
        if (current != null && !current.metricName().equals(next.metricName())) {
            client.unregisterMetricFromSubscription(current);
        }
        current = next;
    }
}

package io.splashdam.streams.engine.kafka;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * Adds the metrics of one client to those of its application while the client is open. The client creates this
 * reporter from its class name. Thread-safe.
 */
public final class ClientMetrics implements MetricsReporter {
    /** The setting whose value is the {@link Target}. */
    static final String TARGET = "splashdam.metrics.target";

    private final Map<MetricName, Metric> own = new ConcurrentHashMap<>();
    private volatile Map<MetricName, Metric> all = new ConcurrentHashMap<>();
    private volatile Runnable onClose = () -> {};

    /** Holds the metrics of all clients of an application, and what is to be done when this client is closed. */
    record Target(Map<MetricName, Metric> metrics, Runnable onClose) {

        @Override
        public String toString() {
            return "the metrics of the application";
        }
    }

    @Override
    public void configure(Map<String, ?> configs) {
        if (configs.get(TARGET) instanceof Target target) {
            all = target.metrics();
            onClose = target.onClose();
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        metrics.forEach(this::metricChange);
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        own.put(metric.metricName(), metric);
        all.put(metric.metricName(), metric);
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        own.remove(metric.metricName());
        all.remove(metric.metricName(), metric);
    }

    @Override
    public void close() {
        own.forEach(all::remove);
        onClose.run();
    }
}

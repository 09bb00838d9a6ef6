package io.splashdam.streams.engine.metrics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.MeasurableStat;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Avg;
import org.apache.kafka.common.metrics.stats.CumulativeCount;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.WindowedCount;

/** Holds metrics that have the same group and tags, and are removed together. Owned by one thread at a time. */
public final class MetricGroup implements AutoCloseable {
    private final Metrics registry;
    private final String name;
    private final Map<String, String> tags;
    private final List<Sensor> sensors = new ArrayList<>();
    private final List<MetricName> gauges = new ArrayList<>();

    MetricGroup(Metrics registry, String name, Map<String, String> tags) {
        this.registry = registry;
        this.name = name;
        this.tags = tags;
    }

    static Map<String, String> tags(String... namesAndValues) {
        Map<String, String> tags = new LinkedHashMap<>();
        if (namesAndValues != null && namesAndValues.length % 2 != 0) {
            throw new IllegalArgumentException(
                    "Expected a value for each tag, but found " + namesAndValues.length + " names and values");
        }
        for (int i = 0; namesAndValues != null && i < namesAndValues.length; i += 2) {
            tags.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return tags;
    }

    /** Adds a metric whose value is computed by the thread that reads it. */
    public void gauge(String metric, String description, Supplier<?> value) {
        MetricName full = new MetricName(metric, name, description, tags);
        Gauge<Object> gauge = (config, nowMs) -> value.get();
        registry.addMetricIfAbsent(full, null, gauge);
        gauges.add(full);
    }

    /** Creates a sensor with the metrics {@code EVENTS-rate} and {@code EVENTS-total} of the recorded amounts. */
    public Sensor counter(String events) {
        Sensor sensor = sensor(events);
        add(sensor, events + "-rate", "The number per second", new Rate());
        add(sensor, events + "-total", "The number since the start", new CumulativeSum());
        return sensor;
    }

    /** Creates a sensor with the metrics {@code QUANTITY-avg} and {@code QUANTITY-max} of the recorded values. */
    Sensor distribution(String quantity) {
        Sensor sensor = sensor(quantity);
        addAverageAndMax(sensor, quantity);
        return sensor;
    }

    /** Creates a sensor that counts an operation, and whose values are its latencies. */
    Sensor operation(String operation) {
        Sensor sensor = distribution(operation + "-latency");
        addInvocations(sensor, operation);
        return sensor;
    }

    Sensor sensor(String purpose) {
        Sensor sensor = registry.sensor("internal." + name + tags + "." + purpose);
        sensors.add(sensor);
        return sensor;
    }

    void addAverageAndMax(Sensor sensor, String quantity) {
        add(sensor, quantity + "-avg", "The average of the recent values", new Avg());
        add(sensor, quantity + "-max", "The maximum of the recent values", new Max());
    }

    void addInvocations(Sensor sensor, String operation) {
        add(sensor, operation + "-rate", "The number of calls per second", new Rate(new WindowedCount()));
        add(sensor, operation + "-total", "The number of calls since the start", new CumulativeCount());
    }

    void add(Sensor sensor, String metric, String description, MeasurableStat statistic) {
        sensor.add(new MetricName(metric, name, description, tags), statistic);
    }

    @Override
    public void close() {
        sensors.forEach(sensor -> registry.removeSensor(sensor.name()));
        gauges.forEach(registry::removeMetric);
    }
}

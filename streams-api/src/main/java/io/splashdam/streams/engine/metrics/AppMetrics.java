package io.splashdam.streams.engine.metrics;

import io.splashdam.streams.StreamsMetrics;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.jspecify.annotations.Nullable;

/**
 * Holds the metrics of an application. The registry is created when it is first needed, because JMX delays the start
 * (AppMetricsBenchmark).
 *
 * <p>Thread-safe.
 */
public final class AppMetrics implements StreamsMetrics, AutoCloseable {
    private final Supplier<Metrics> factory;
    private final boolean hasBuiltIn;
    private final DropCounts drops = new DropCounts();
    private final AppMeter meter = new AppMeter(drops);
    private @Nullable Metrics registry;

    /** @param hasBuiltIn false if only the sensors of the application's own code are recorded */
    public AppMetrics(Supplier<Metrics> factory, boolean hasBuiltIn) {
        this.factory = factory;
        this.hasBuiltIn = hasBuiltIn;
    }

    /** Creates metrics without reporters, which need not be closed. */
    public static AppMetrics unreported(boolean hasBuiltIn) {
        return new AppMetrics(() -> new Metrics(), hasBuiltIn);
    }

    synchronized Metrics registry() {
        if (registry == null) {
            registry = factory.get();
        }
        return registry;
    }

    /** Returns the measurements for {@code /metrics}, which are always taken. */
    public AppMeter meter() {
        return meter;
    }

    /** Returns true if the application, its threads and its tasks record their metrics. */
    public boolean hasBuiltIn() {
        return hasBuiltIn;
    }

    /** Returns the counts of dropped records, which are kept without built-in metrics too. */
    public DropCounts drops() {
        return drops;
    }

    /** Creates an empty group of metrics. The tags are names and values in turns. */
    public MetricGroup group(String name, String... tags) {
        return new MetricGroup(registry(), name, MetricGroup.tags(tags));
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return Collections.unmodifiableMap(registry().metrics());
    }

    @Override
    public Sensor addLatencyRateTotalSensor(
            String scope, String entity, String operation, Sensor.RecordingLevel level, String... tags) {
        MetricGroup group = ownGroup(scope, entity, tags);
        Sensor sensor = ownSensor(entity, operation, level);
        group.addAverageAndMax(sensor, operation + "-latency");
        group.addInvocations(sensor, operation);
        return sensor;
    }

    @Override
    public Sensor addRateTotalSensor(
            String scope, String entity, String operation, Sensor.RecordingLevel level, String... tags) {
        MetricGroup group = ownGroup(scope, entity, tags);
        Sensor sensor = ownSensor(entity, operation, level);
        group.addInvocations(sensor, operation);
        return sensor;
    }

    private MetricGroup ownGroup(String scope, String entity, String... tags) {
        Map<String, String> all =
                MetricGroup.tags("thread-id", Thread.currentThread().getName(), scope + "-id", entity);
        all.putAll(MetricGroup.tags(tags));
        return new MetricGroup(registry(), "stream-" + scope + "-metrics", all);
    }

    private Sensor ownSensor(String entity, String operation, Sensor.RecordingLevel level) {
        return addSensor(
                "external." + Thread.currentThread().getName() + ".entity." + entity + ".s." + operation, level);
    }

    @Override
    public Sensor addSensor(String name, Sensor.RecordingLevel level) {
        return registry().sensor(name, level);
    }

    @Override
    public Sensor addSensor(String name, Sensor.RecordingLevel level, Sensor... parents) {
        return registry().sensor(name, level, parents);
    }

    @Override
    public void removeSensor(Sensor sensor) {
        registry()
                .removeSensor(
                        Objects.requireNonNull(sensor, "sensor cannot be null").name());
    }

    /** Closes the reporters. The metrics can still be read. */
    @Override
    public synchronized void close() {
        if (registry != null) {
            registry.close();
        }
    }
}

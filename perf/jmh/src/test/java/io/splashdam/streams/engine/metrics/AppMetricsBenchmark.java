package io.splashdam.streams.engine.metrics;

import io.splashdam.perf.jmh.FirstCall;
import java.util.function.Supplier;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.Metrics;
import org.openjdk.jmh.annotations.Benchmark;

/** Creates the metrics of the first application after a start. */
public class AppMetricsBenchmark extends FirstCall {
    private final Supplier<Metrics> withJmx = () -> {
        var metrics = new Metrics();
        metrics.addReporter(new JmxReporter());
        return metrics;
    };

    @Benchmark
    public Object registryOnDemand() {
        return new AppMetrics(withJmx, true);
    }

    @Benchmark
    public Object plainRegistryAtOnce() {
        return new AppMetrics(withJmx, true).registry();
    }
}

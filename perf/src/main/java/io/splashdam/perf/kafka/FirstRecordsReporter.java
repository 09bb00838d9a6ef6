package io.splashdam.perf.kafka;

import io.splashdam.perf.topology.TopologyProgram;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * Starts the clock of a measured application when it receives its first records. Some tasks may process records while
 * others are still being restored, and that work would otherwise not be counted. The main consumer of a
 * {@link TopologyProgram} creates this class by its name. An interceptor would change what is measured.
 */
public final class FirstRecordsReporter implements MetricsReporter {
    private boolean hasReported;

    /** The consumer registers this metric in the poll that returns the first fetch of a partition. */
    @Override
    public void metricChange(KafkaMetric metric) {
        if (!hasReported && metric.metricName().name().equals("records-lag")) {
            hasReported = true;
            System.out.println(TopologyProgram.RUNNING);
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {}

    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}

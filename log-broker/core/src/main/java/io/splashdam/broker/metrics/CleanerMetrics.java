package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Provides metrics about the health of the log cleaner. */
public record CleanerMetrics(BooleanSupplier isAlive, IntSupplier uncleanablePartitions) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        page.gauge(
                        "kafka_log_logcleaner_deadthreadcount",
                        "1 if the log cleaner thread has died; restart the broker (DeadThreadCount).")
                .add(isAlive.getAsBoolean() ? 0 : 1);
        page.gauge(
                        "kafka_log_logcleanermanager_uncleanable_partitions_count",
                        "Partitions that are not compacted until the next start; the broker's log has the reason (uncleanable-partitions-count).")
                .add(uncleanablePartitions.getAsInt());
    }
}

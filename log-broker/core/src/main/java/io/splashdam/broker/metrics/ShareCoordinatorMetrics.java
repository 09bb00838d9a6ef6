package io.splashdam.broker.metrics;

import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;

/** Provides the metrics of the share coordinator. */
public record ShareCoordinatorMetrics(ShareCoordinator coordinator) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        page.bound("share coordinator requests", coordinator.pendingBytes(), ShareCoordinator.MAX_PENDING_BYTES);
        page.counter(
                        "splashdam_share_coordinator_writes_total",
                        "Changes of share partitions that were sent to the share coordinator of this node.")
                .add(coordinator.writes());
        page.counter(
                        "splashdam_share_coordinator_broken_rules_total",
                        "Partitions of the share coordinator that were reloaded after an internal error.")
                .add(coordinator.unexpectedErrors());
    }
}

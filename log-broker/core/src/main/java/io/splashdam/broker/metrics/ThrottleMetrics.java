package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.replication.ReplicationThrottle;

/** Provides the metrics of the replication throttles of a broker in a cluster. */
public record ThrottleMetrics(ReplicationThrottle leader, ReplicationThrottle follower) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        Family bytes = page.counter(
                "splashdam_replication_throttled_bytes_total",
                "Bytes transferred for throttled replicas (byte-rate of LeaderReplication and FollowerReplication).");
        bytes.add(leader.totalBytes(), "role", "leader");
        bytes.add(follower.totalBytes(), "role", "follower");
        Family limit = page.gauge(
                "splashdam_replication_throttle_bytes_per_second", "The replication throttle, or -1 if there is none.");
        limit.add(limitOf(leader), "role", "leader");
        limit.add(limitOf(follower), "role", "follower");
    }

    private static long limitOf(ReplicationThrottle throttle) {
        long rate = throttle.bytesPerSecond();
        return rate == ReplicationThrottle.UNLIMITED ? -1 : rate;
    }
}

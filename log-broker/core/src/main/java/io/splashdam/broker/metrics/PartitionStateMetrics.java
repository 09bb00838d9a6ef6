package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;

/** Provides the state of replication for each partition that this broker leads. */
public record PartitionStateMetrics(Partitions partitions) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        Family replicas = page.gauge(
                "kafka_cluster_partition_replicascount",
                "Replicas of a partition that this node leads (ReplicasCount).");
        Family atMinIsr = page.gauge(
                "kafka_cluster_partition_atminisr",
                "1 if a partition that this node leads has exactly the required in-sync replicas (AtMinIsr).");
        Family underMinIsr = page.gauge(
                "kafka_cluster_partition_underminisr",
                "1 if a partition that this node leads has fewer in-sync replicas than required (UnderMinIsr).");
        for (Partition partition : partitions.all()) {
            if (partition.isLeader() && !partition.isClosed()) {
                String[] labels = {"topic", partition.topic(), "partition", String.valueOf(partition.number())};
                // A partition of a single node has no leadership, and its only replica is required.
                Leadership leadership = partition.leadership();
                replicas.addDetail(
                        leadership == null ? 1 : leadership.state().replicas().size(), labels);
                atMinIsr.addDetail(leadership == null || leadership.isAtMinIsr() ? 1 : 0, labels);
                underMinIsr.addDetail(leadership != null && leadership.isUnderMinIsr() ? 1 : 0, labels);
            }
        }
    }
}

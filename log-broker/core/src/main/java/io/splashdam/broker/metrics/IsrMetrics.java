package io.splashdam.broker.metrics;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import java.util.Collection;

/**
 * Counts the changes of in-sync replicas and the unclean elections. Only the leader of a partition counts a change, so the
 * sum over all brokers has each change once. Thread-safe.
 */
public final class IsrMetrics implements MetricSource {
    private final Counter shrinks = new Counter();
    private final Counter expands = new Counter();
    private final Counter uncleanElections = new Counter();

    /** Compares the topics that a new image has changed with their states in the previous image. */
    public void onImage(ClusterImage before, Collection<TopicImage> changed) {
        for (TopicImage topic : changed) {
            TopicImage old = before.topic(topic.id());
            if (old != null) {
                for (int number = 0; number < old.assignment().size(); number++) {
                    onChanged(
                            before.nodeId(),
                            old.assignment().get(number),
                            topic.assignment().get(number));
                }
            }
        }
    }

    void onChanged(int nodeId, PartitionImage before, PartitionImage after) {
        if (after.leader() != nodeId) {
            return;
        }
        if (!after.isr().containsAll(before.isr())) {
            shrinks.increment();
        }
        if (!before.isr().containsAll(after.isr())) {
            expands.increment();
        }
        if (after.isRecovering() && !before.isRecovering()) {
            uncleanElections.increment();
        }
    }

    @Override
    public void writeTo(MetricPage page) {
        page.counter(
                        "kafka_server_replicamanager_isrshrinks_total",
                        "Changes that have removed in-sync replicas of a partition that this node leads (IsrShrinksPerSec).")
                .add(shrinks.value());
        page.counter(
                        "kafka_server_replicamanager_isrexpands_total",
                        "Changes that have added in-sync replicas to a partition that this node leads (IsrExpandsPerSec).")
                .add(expands.value());
        page.counter(
                        "kafka_controller_controllerstats_uncleanleaderelections_total",
                        "Elections of this node as a leader that may lack records (UncleanLeaderElectionsPerSec).")
                .add(uncleanElections.value());
    }
}

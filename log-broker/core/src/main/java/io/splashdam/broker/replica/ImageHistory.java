package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicChanges;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.history.StateChange;
import io.splashdam.broker.history.StateChange.Kind;
import io.splashdam.broker.log.PartitionMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** Describes the difference between two images for the state-change log of one broker. Pure. */
final class ImageHistory {
    private final ClusterImage before;
    private final ClusterImage after;
    private final List<StateChange> changes = new ArrayList<>();

    private ImageHistory(ClusterImage before, ClusterImage after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the changes of all brokers, and of the partitions that have or had a replica here. */
    static List<StateChange> between(ClusterImage before, ClusterImage after) {
        var history = new ImageHistory(before, after);
        history.addBrokers();
        TopicChanges topics = TopicChanges.between(before, after);
        topics.deleted().forEach(history::addDeleted);
        topics.changed().forEach(history::addChanged);
        return history.changes;
    }

    private void addBrokers() {
        for (BrokerImage old :
                Objects.requireNonNull(before.membership()).brokers().values()) {
            if (after.broker(old.id()) == null) {
                addBroker(old, "unregistered");
            }
        }
        for (BrokerImage broker :
                Objects.requireNonNull(after.membership()).brokers().values()) {
            BrokerImage old = before.broker(broker.id());
            if (old == null || old.epoch() != broker.epoch() || !stateOf(old).equals(stateOf(broker))) {
                addBroker(broker, stateOf(broker));
            }
        }
    }

    private static String stateOf(BrokerImage broker) {
        return broker.isFenced() ? "fenced" : broker.isShuttingDown() ? "shutting-down" : "online";
    }

    private void addBroker(BrokerImage broker, String state) {
        changes.add(new StateChange(
                Kind.BROKER_CHANGED,
                String.valueOf(broker.id()),
                String.valueOf(broker.epoch()),
                "state=" + state + " epoch=" + broker.epoch()));
    }

    private void addDeleted(TopicImage topic) {
        String id = PartitionMetadata.encode(topic.id());
        for (int number = 0; number < topic.partitions(); number++) {
            if (isLoggedHere(before.partition(topic, number))) {
                changes.add(new StateChange(Kind.PARTITION_DELETED, topic.name() + "-" + number, id, ""));
            }
        }
    }

    private void addChanged(TopicImage topic) {
        TopicImage old = before.topic(topic.id());
        String id = PartitionMetadata.encode(topic.id());
        for (int number = 0; number < topic.partitions(); number++) {
            PartitionImage from = old == null || number >= old.partitions() ? null : before.partition(old, number);
            PartitionImage to = after.partition(topic, number);
            if (from == null
                    ? isLoggedHere(to)
                    : from.partitionEpoch() != to.partitionEpoch() && (isLoggedHere(from) || isLoggedHere(to))) {
                Kind kind = to.partitionEpoch() == 0 ? Kind.PARTITION_CREATED : Kind.PARTITION_CHANGED;
                changes.add(new StateChange(kind, topic.name() + "-" + number, id, details(to)));
            }
        }
    }

    /** All brokers log a partition without a leader, because none of its replicas may be running. */
    private boolean isLoggedHere(PartitionImage state) {
        return state.leader() == PartitionImage.NO_LEADER || state.replicas().contains(after.nodeId());
    }

    private static String details(PartitionImage state) {
        return "leader=" + state.leader() + " leader.epoch=" + state.leaderEpoch() + " partition.epoch="
                + state.partitionEpoch() + " replicas=" + ids(state.replicas()) + " isr=" + ids(state.isr())
                + (state.eligibleLeaders().isEmpty() ? "" : " elr=" + ids(state.eligibleLeaders()));
    }

    private static String ids(List<Integer> brokers) {
        var text = new StringJoiner(",");
        brokers.forEach(id -> text.add(id.toString()));
        return text.toString();
    }
}

package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.replication.IsrChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Holds the committed metadata and the history of each partition. Checkers compare the brokers with it. */
final class History {
    private final Timeline time;
    private final Map<TopicIdPartition, PartitionHistory> partitions = new LinkedHashMap<>();
    private ClusterImage image = ClusterImage.empty(Controllers.CLUSTER_ID, Controllers.FIRST_HOST);

    private BiConsumer<PartitionHistory, BatchView> batchListener = (partition, batch) -> {};

    History(Timeline time) {
        this.time = time;
    }

    void onCommitted(ClusterImage next) {
        image = next;
        for (TopicImage topic : next.topics()) {
            for (int number = 0; number < topic.partitions(); number++) {
                PartitionImage state = next.partition(topic, number);
                PartitionHistory partition = partitions.computeIfAbsent(
                        new TopicIdPartition(topic.id(), topic.name(), number),
                        id -> new PartitionHistory(id, topic.configs(), state));
                if (state.partitionEpoch() != partition.state().partitionEpoch()) {
                    onChanged(partition, state);
                }
            }
        }
    }

    void onCommitted(PartitionHistory partition, BatchView batch) {
        batchListener.accept(partition, batch);
        partition.committed.add(batch);
    }

    /** Sets the listener that gets each batch before it is added to the committed log. */
    void setBatchListener(BiConsumer<PartitionHistory, BatchView> listener) {
        batchListener = listener;
    }

    private void onChanged(PartitionHistory partition, PartitionImage state) {
        time.trace(() -> "image " + image.membership().metadataOffset() + ": " + partition.id + " " + state);
        if (state.leader() != partition.state().leader() && state.leader() != PartitionImage.NO_LEADER) {
            time.count(
                    partition.state().isr().contains(state.leader()) ? "election" : "election outside the ISR",
                    partition.id);
        }
        if (!state.replicas().containsAll(partition.state().replicas())) {
            time.count("replica moved", partition.id);
        }
        if (partition.state().isRecovering() && !state.isRecovering()) {
            time.count(state.isr().size() > 1 ? "recovered from a longer log" : "recovered", partition.id);
        }
        partition.onCommitted(state);
    }

    /** Returns the partitions that an image does not assign to its node. */
    List<PartitionHistory> notAssignedBy(ClusterImage applied) {
        List<PartitionHistory> others = new ArrayList<>(partitions.values());
        others.removeIf(each -> {
            TopicImage topic = applied.topic(each.id.topicId());
            return topic != null
                    && applied.partition(topic, each.id.partition()).replicas().contains(applied.nodeId());
        });
        return others;
    }

    void onIsrResult(IsrChange change, IsrChange.Result result) {
        TopicImage topic = image.topic(change.topicId());
        if (topic != null && result.error() == ErrorCode.INELIGIBLE_REPLICA) {
            time.count("ineligible replica", topic.name() + " " + change);
        }
    }

    void onFailure(int broker, Machine.Failure failure, List<Partition> replicas) {
        for (Partition each : replicas) {
            // A closed replica may be in the middle of a truncation or deletion.
            if (!each.isClosed()) {
                of(each.log().id()).durableEnds.put(broker, each.flushedEnd());
            }
        }
        partitions.values().forEach(each -> each.onFailure(broker, failure));
    }

    /**
     * Notes that a broker need not recover its flushed records, because of a storage fault. It must still know of the
     * loss.
     */
    void onDamage(int broker) {
        partitions.values().forEach(each -> each.durableEnds.remove(broker));
    }

    /** Returns whether a log in this directory may have {@code durability=os}. */
    boolean mayBeOs(String directory) {
        return partitions.values().stream()
                .anyMatch(each -> each.isOs() && directory.endsWith('/' + each.id.directoryName()));
    }

    ClusterImage image() {
        return image;
    }

    PartitionHistory of(TopicIdPartition id) {
        return partitions.get(id);
    }

    PartitionHistory of(TopicPartition name) {
        return of(new TopicIdPartition(image.topic(name.topic()).id(), name.topic(), name.partition()));
    }

    /** Returns the partitions of the topics that exist now. */
    List<PartitionHistory> existing() {
        return partitions.values().stream()
                .filter(each -> image.topic(each.id.topicId()) != null)
                .toList();
    }
}

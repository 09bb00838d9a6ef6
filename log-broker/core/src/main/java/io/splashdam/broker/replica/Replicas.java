package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicChanges;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.controller.MetadataListener;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.metrics.TopicMetrics;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, reconfigures and deletes the partitions of this broker, by comparing each new image of the metadata with the
 * published one. An image is published when all its partitions are open. Called by one thread at a time.
 */
public final class Replicas implements MetadataListener {
    private static final Logger log = LoggerFactory.getLogger(Replicas.class);

    private final LogDirectory directory;
    private final DynamicBrokerConfig config;
    private final Partitions partitions;
    private final Ring ring;
    private final Consumer<ClusterImage> publisher;
    private final Consumer<String> topicDeleted;
    private final TopicMetrics traffic;
    private final BiFunction<PartitionLog, PartitionImage, Partition> opener;
    private ClusterImage published;

    /** Whether the partitions are known to match the published image, so that only changed topics must be visited. */
    private boolean isUpToDate;

    /** Manages the partitions of a single node, which leads all of them. */
    public static Replicas ofSingleNode(
            LocalStorage storage,
            ClusterImage published,
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted) {
        return new Replicas(storage, published, publisher, topicDeleted, (opened, state) -> {
            Partition partition = new Partition(opened, state.leaderEpoch());
            partition.setTrafficListener(storage.traffic().of(partition.topic()));
            return partition;
        });
    }

    /**
     * Opens the partitions of the logs that the directory has recovered for the {@code published} image.
     *
     * @param opener creates the partition of a recovered or new log
     */
    Replicas(
            LocalStorage storage,
            ClusterImage published,
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted,
            BiFunction<PartitionLog, PartitionImage, Partition> opener) {
        this.directory = storage.directory();
        this.config = storage.config();
        this.partitions = storage.partitions();
        this.ring = storage.ring();
        this.traffic = storage.traffic();
        this.published = published;
        this.publisher = publisher;
        this.topicDeleted = topicDeleted;
        this.opener = opener;
        for (PartitionLog recovered : directory.logs()) {
            partitions.put(opener.apply(recovered, Objects.requireNonNull(assignmentOf(recovered.id(), published))));
        }
    }

    /** Returns the logs that an image assigns to this node, with their settings. */
    public static Map<TopicIdPartition, LogConfig> expectedLogs(ClusterImage image, BrokerConfig config) {
        Map<TopicIdPartition, LogConfig> expected = new HashMap<>();
        for (TopicImage topic : image.topics()) {
            LogConfig logConfig = TopicConfig.ofExisting(config, topic).toLogConfig();
            assigned(topic, image).forEach(id -> expected.put(id, logConfig));
        }
        return expected;
    }

    private static List<TopicIdPartition> assigned(TopicImage topic, ClusterImage image) {
        List<TopicIdPartition> ids = new ArrayList<>();
        for (int number = 0; number < topic.partitions(); number++) {
            if (isHosted(image.partition(topic, number), image.nodeId())) {
                ids.add(new TopicIdPartition(topic.id(), topic.name(), number));
            }
        }
        return ids;
    }

    /** Returns the state of a partition, or null if the image does not assign it to this node. */
    public static @Nullable PartitionImage assignmentOf(TopicIdPartition id, ClusterImage image) {
        TopicImage topic = image.topic(id.topicId());
        PartitionImage state =
                topic == null || id.partition() >= topic.partitions() ? null : image.partition(topic, id.partition());
        return state != null && isHosted(state, image.nodeId()) ? state : null;
    }

    /**
     * If a reassignment completes below {@code min.insync.replicas}, Kafka's controller keeps the removed replicas as
     * eligible leaders, and may elect them once they are assigned again. They must keep their logs for that long.
     */
    private static boolean isHosted(PartitionImage state, int nodeId) {
        return state.replicas().contains(nodeId) || state.eligibleLeaders().contains(nodeId);
    }

    @Override
    public void onImage(ClusterImage image) throws IOException {
        TopicChanges changes = TopicChanges.between(published, image);
        Collection<TopicImage> topics = isUpToDate ? changes.changed() : image.topics();
        List<Partition> affected = isUpToDate ? partitions.of(changes) : partitions.all();
        isUpToDate = false;
        reconfigure(changes.changed(), image);
        try {
            // Deletions come first, because a new topic may need the directory of a deleted one.
            deleteUnassigned(affected, changes.deleted(), image);
            addPartitions(topics, image);
        } catch (IOException | RuntimeException e) {
            if (image.isCluster()) {
                // A cluster does not undo the change, and the other partitions depend on the image.
                publish(image);
            }
            throw e;
        }
        publish(image);
        isUpToDate = true;
    }

    private void publish(ClusterImage image) {
        published = image;
        publisher.accept(image);
    }

    /** Throws the first failure at the end, so that a log that cannot be created does not delay other topics. */
    private void addPartitions(Collection<TopicImage> topics, ClusterImage image) throws IOException {
        IOException first = null;
        for (TopicImage topic : topics) {
            try {
                addPartitions(topic, image);
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Opens the logs of a new topic or of new partitions. If this fails, none of them remains. */
    private void addPartitions(TopicImage topic, ClusterImage image) throws IOException {
        List<TopicIdPartition> missing = assigned(topic, image);
        missing.removeIf(id -> partitions.of(id.topicId(), id.partition()) != null);
        if (missing.isEmpty()) {
            return;
        }
        LogConfig logConfig = TopicConfig.ofExisting(config.current(), topic).toLogConfig();
        for (PartitionLog created : directory.create(missing, logConfig)) {
            partitions.put(
                    opener.apply(created, image.partition(topic, created.id().partition())));
        }
        TopicImage old = published.topic(topic.id());
        if (old != null && old.partitions() == topic.partitions()) {
            // The replicas have moved here from another broker.
            return;
        }
        log.info(EventLine.of(old == null ? "topic.created" : "topic.grown")
                .with("topic", topic.name())
                .with("id", topic.id())
                .with("partitions", topic.partitions())
                .toString());
    }

    private void deleteUnassigned(List<Partition> affected, List<TopicImage> deleted, ClusterImage image)
            throws IOException {
        if (!deleted.isEmpty()) {
            publish(published.withoutTopics(deleted.stream().map(TopicImage::id).toList()));
        }
        List<Partition> unassigned = new ArrayList<>(affected);
        unassigned.removeIf(each ->
                assignmentOf(each.log().id(), image) != null && !each.log().isDeleted());
        try {
            if (!unassigned.isEmpty()) {
                deleteReplicas(unassigned, image);
            }
        } finally {
            deleted.forEach(this::onTopicDeleted);
        }
    }

    private void deleteReplicas(List<Partition> replicas, ClusterImage image) throws IOException {
        replicas.forEach(Partition::close);
        ring.runAndWait(nowMs -> {});
        if (replicas.stream().anyMatch(each -> image.topic(each.topicId()) != null)) {
            directory.forget(replicas.stream().map(Partition::log).toList());
        }
        for (Partition each : replicas) {
            Progress.advance();
            partitions.remove(each);
            directory.delete(
                    each.log(),
                    image.topic(each.topicId()) == null
                            ? LogRemoval.Reason.TOPIC_DELETED
                            : LogRemoval.Reason.REPLICA_MOVED);
        }
    }

    private void onTopicDeleted(TopicImage topic) {
        traffic.removeTopic(topic.name());
        log.info(EventLine.of("topic.deleted")
                .with("topic", topic.name())
                .with("id", topic.id())
                .toString());
        topicDeleted.accept(topic.name());
    }

    private void reconfigure(List<TopicImage> topics, ClusterImage image) {
        String node = String.valueOf(image.nodeId());
        boolean isBrokerChanged = !image.hasSameBrokerConfigs(published);
        if (isBrokerChanged) {
            config.update(image.brokerConfigs(""), image.brokerConfigs(node));
        }
        List<TopicImage> changed = new ArrayList<>();
        for (TopicImage topic : topics) {
            TopicImage old = published.topic(topic.id());
            if (old != null
                    && !partitions.of(topic.id()).isEmpty()
                    && (isBrokerChanged || !old.configs().equals(topic.configs()))) {
                changed.add(topic);
            }
        }
        if (!changed.isEmpty()) {
            ring.runAndWait(nowMs -> changed.forEach(this::configure));
        }
    }

    /** Called on the append thread, which owns the logs. */
    private void configure(TopicImage topic) {
        TopicConfig topicConfig = TopicConfig.ofExisting(config.current(), topic);
        for (Partition partition : partitions.of(topic.id())) {
            partition.log().reconfigure(topicConfig.toLogConfig());
        }
    }
}

package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.kraft.raft.LatestImage;
import io.splashdam.kraft.rpc.ControllerChannel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the replicas of a broker with a new disk to its new directory (KIP-858). The controller never elects a replica
 * that is assigned to a directory which its broker does not have.
 *
 * <p>Unlike in Kafka, this is delayed while a partition is offline and another replica still has its disk. The controller
 * could otherwise elect the empty replica as the last known leader, and all others would truncate their logs to match it.
 *
 * <p>A replica that has stepped aside is assigned to {@code LOST}. The broker decides when it returns
 * (docs/internals/design/damage.md).
 *
 * <p>The steps run one after the other, on the threads of the channel and of the images.
 */
public final class DirectoryAssignment implements AutoCloseable {
    private static final Executor AFTER_BACKOFF =
            CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final BrokerRegistration broker;
    private final LatestImage images;
    private final ControllerChannel channel;
    private final Set<TopicIdPartition> pending = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private volatile boolean isClosed;

    /** Creates the object for the current registration of this broker. */
    public DirectoryAssignment(BrokerRegistration broker, LatestImage images, ControllerChannel channel) {
        this.broker = broker;
        this.images = images;
        this.channel = channel;
    }

    /**
     * Starts the assignments. The result completes when only delayed ones are left.
     *
     * @param image contains the registration, so the controller places all later replicas in the new directory
     */
    public CompletableFuture<Void> start(MetadataImage image) {
        image.topics()
                .topicsById()
                .forEach((id, topic) -> topic.partitions().forEach((number, partition) -> {
                    if (Replicas.contains(partition.replicas, broker.id())
                            && !hasDirectory(image, partition, broker.id())
                            && !partition.directory(broker.id()).equals(DirectoryId.LOST)) {
                        UUID topicId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
                        pending.add(new TopicIdPartition(topicId, topic.name(), number));
                    }
                }));
        assignNext(image);
        return caughtUp;
    }

    private void assignNext(MetadataImage image) {
        List<TopicIdPartition> batch = assignable(image);
        if (!batch.isEmpty() && !isClosed) {
            var request =
                    request(broker.id(), broker.epoch(), broker.directories().get(0), batch);
            var _ = channel.send(new AssignReplicasToDirsRequest.Builder(request))
                    .whenComplete((response, failure) -> onResponse(response, batch, image));
            return;
        }
        caughtUp.complete(null);
        if (!pending.isEmpty() && !isClosed) {
            var _ = images.when(next -> !assignable(next).isEmpty()).thenAccept(this::assignNext);
        }
    }

    /** Ignores errors of single partitions, which mean that the replica no longer exists. */
    private void onResponse(@Nullable ApiMessage response, List<TopicIdPartition> batch, MetadataImage image) {
        if (response instanceof AssignReplicasToDirsResponseData result && result.errorCode() == 0) {
            batch.forEach(pending::remove);
            assignNext(image);
        } else {
            AFTER_BACKOFF.execute(() -> assignNext(image));
        }
    }

    private List<TopicIdPartition> assignable(MetadataImage image) {
        return pending.stream()
                .filter(replica -> !isDelayed(image, replica))
                .limit(AssignReplicasToDirsRequest.MAX_ASSIGNMENTS_PER_REQUEST)
                .toList();
    }

    private static boolean isDelayed(MetadataImage image, TopicIdPartition replica) {
        PartitionRegistration partition = image.topics().getPartition(topicId(replica), replica.partition());
        return partition != null
                && !partition.hasLeader()
                && Arrays.stream(partition.replicas)
                        .anyMatch(id -> hasDirectory(image, partition, id)
                                || partition.directory(id).equals(DirectoryId.LOST));
    }

    private static boolean hasDirectory(MetadataImage image, PartitionRegistration partition, int brokerId) {
        BrokerRegistration registration = image.cluster().broker(brokerId);
        return registration != null && registration.hasOnlineDir(partition.directory(brokerId));
    }

    /** Returns the request that assigns replicas of a broker to a directory. */
    public static AssignReplicasToDirsRequestData request(
            int brokerId, long brokerEpoch, Uuid directoryId, List<TopicIdPartition> replicas) {
        Map<Uuid, TopicData> topics = new HashMap<>();
        for (TopicIdPartition replica : replicas) {
            topics.computeIfAbsent(topicId(replica), id -> new TopicData().setTopicId(id))
                    .partitions()
                    .add(new PartitionData().setPartitionIndex(replica.partition()));
        }
        var directory = new DirectoryData().setId(directoryId).setTopics(List.copyOf(topics.values()));
        return new AssignReplicasToDirsRequestData()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch)
                .setDirectories(List.of(directory));
    }

    private static Uuid topicId(TopicIdPartition replica) {
        return new Uuid(
                replica.topicId().getMostSignificantBits(), replica.topicId().getLeastSignificantBits());
    }

    @Override
    public void close() {
        isClosed = true;
    }
}

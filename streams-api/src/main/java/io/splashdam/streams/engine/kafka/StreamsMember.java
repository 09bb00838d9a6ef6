package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.TaskId;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/**
 * A member of a streams group (KIP-1071), whose coordinator assigns the tasks. Kafka's clients implement the protocol
 * only in internal classes. This class and {@link StreamsGroupData} use them, and are loaded only for
 * {@code group.protocol=streams}.
 *
 * <p>Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
final class StreamsMember extends KafkaMember implements StreamsRebalanceListener {
    private final int number;
    private final StreamsRebalanceData group;
    private Set<TopicPartition> partitions = Set.of();
    private Map<StreamsRebalanceData.HostInfo, StreamsRebalanceData.EndpointPartitions> hosts = Map.of();
    private boolean isRemaining;

    private StreamsMember(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            int number,
            ProcessingGuarantee guarantee,
            GroupMember.Context context) {
        super(cluster, settings, applicationId, number, guarantee, context);
        this.number = number;
        this.group = StreamsGroupData.of(context, settings);
    }

    /** Returns the interface, so that the verification of the caller does not load this class. */
    static GroupMember of(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            int number,
            ProcessingGuarantee guarantee,
            GroupMember.Context context) {
        return new StreamsMember(cluster, settings, applicationId, number, guarantee, context);
    }

    /** As in Kafka Streams, the consumer does not come from the application's supplier, which could not create it. */
    @Override
    Consumer<Object, Object> create() {
        var ofMember = withFetchLimits(settings.streamsMember(isolation, applicationId, number));
        return settings.clients().mainConsumer(ofMember, config -> {
            // Without deserializers as arguments, the consumer creates those of the settings.
            AsyncKafkaConsumer<Object, Object> created =
                    new AsyncKafkaConsumer<>(new ConsumerConfig(config), null, null, Optional.of(group));
            created.subscribe(topics(), this);
            return created;
        });
    }

    @Override
    public void onTasksAssigned(StreamsRebalanceData.Assignment assignment) {
        Set<TopicPartition> added = new HashSet<>(consumer().assignment());
        Set<TopicPartition> before = partitions;
        partitions = Set.copyOf(added);
        added.removeAll(before);
        hold(added);
        Set<TaskId> active = StreamsGroupData.tasks(assignment.activeTasks());
        if (active.retainAll(context.layout().tasks())) {
            // The coordinator has found new partitions first.
            context.checkTopics();
        }
        Set<TaskId> standbys = StreamsGroupData.tasks(assignment.standbyTasks());
        standbys.addAll(StreamsGroupData.tasks(assignment.warmupTasks()));
        standbys.removeAll(active);
        if (assignment.isGroupReady() || !active.isEmpty()) {
            activate(active);
        }
        // In this order, the stores of a standby that becomes active stay open.
        follow(standbys);
        group.setReconciledAssignment(assignment);
    }

    @Override
    public void onTasksRevoked(Set<StreamsRebalanceData.TaskId> tasks) {
        revoke(StreamsGroupData.tasks(tasks));
    }

    @Override
    public void onAllTasksLost() {
        lose();
        partitions = Set.of();
        group.setReconciledAssignment(StreamsRebalanceData.Assignment.EMPTY);
    }

    /** Returns true, because a member keeps the right to commit while others join and leave. */
    @Override
    public boolean canCommit() {
        return true;
    }

    @Override
    void afterPoll() {
        super.afterPoll();
        if (!group.partitionsByHost().equals(hosts)) {
            hosts = group.partitionsByHost();
            context.onRebalanced(StreamsGroupData.hosts(hosts, context.layout()));
        }
        for (StreamsGroupHeartbeatResponseData.Status status : group.statuses()) {
            if (status.statusCode() == Status.SHUTDOWN_APPLICATION.code()) {
                notifyListener(GroupMember.Listener::onShutdownRequested);
            } else if (status.statusCode() == Status.MISSING_SOURCE_TOPICS.code()) {
                context.checkTopics();
            } else if (status.statusCode() == Status.INCORRECTLY_PARTITIONED_TOPICS.code()) {
                throw new TopologyException(status.statusDetail());
            }
        }
    }

    @Override
    boolean announceShutdown() {
        group.requestShutdown();
        return isShuttingDown();
    }

    private boolean isShuttingDown() {
        return group.statuses().stream().anyMatch(status -> status.statusCode() == Status.SHUTDOWN_APPLICATION.code());
    }

    @Override
    public void remain() {
        isRemaining = true;
    }

    /**
     * Leaves the group, because the next member of this thread has another id. A group forgets a request for a shutdown
     * only when all members have left.
     */
    @Override
    void close(Consumer<Object, Object> open) {
        GroupMembershipOperation usual =
                isRemaining ? GroupMembershipOperation.REMAIN_IN_GROUP : GroupMembershipOperation.DEFAULT;
        close(open, isShuttingDown() ? GroupMembershipOperation.LEAVE_GROUP : usual, LEAVE_TIMEOUT);
    }
}

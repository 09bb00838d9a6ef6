package io.splashdam.engine.kafka;

import io.splashdam.engine.runtime.GroupMember;
import io.splashdam.engine.runtime.HostTasks;
import io.splashdam.engine.runtime.TaskAssignment;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of an application to the members of its consumer group. The consumer of the group leader calls it.
 * The rules are in {@link TaskAssignment}.
 *
 * <p>A task moves in two steps, so that all other tasks continue to run (KIP-429). The first rebalance revokes it from
 * its owner. The owner then joins again, and the second rebalance assigns the task to its new owner.
 *
 * <p>The consumer creates the instance by class name, so the class is public, and calls it on its own thread.
 */
public final class TaskAssignor implements ConsumerPartitionAssignor, Configurable {
    static final String MEMBER_CONNECTION = "splashdam.internal.seat";

    private @Nullable MemberConnection member;

    /**
     * Connects an assignor with its member.
     *
     * @param context the state of the member
     * @param onJoining returns the user data with which the member joins the group. Its commits can fail from then on until it has
     *     received its assignment.
     * @param onAssignment called with each assignment
     */
    record MemberConnection(
            GroupMember.Context context,
            Supplier<SubscriptionUserData> onJoining,
            Consumer<AssignmentUserData> onAssignment) {}

    /** Creates an assignor. {@link #configure} must be called before it is used. */
    public TaskAssignor() {}

    @Override
    public void configure(Map<String, ?> configs) {
        if (configs.get(MEMBER_CONNECTION) instanceof MemberConnection given) {
            member = given;
        }
    }

    private MemberConnection member() {
        MemberConnection given = member;
        if (given == null) {
            throw new IllegalStateException("Expected the setting " + MEMBER_CONNECTION + ", but it is missing");
        }
        return given;
    }

    @Override
    public String name() {
        return "splashdam";
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE, RebalanceProtocol.EAGER);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return member().onJoining().get().encode();
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
        GroupMember.Context context = member().context();
        Map<String, Subscription> subscriptions = new TreeMap<>(group.groupSubscription());
        if (subscriptions.values().stream()
                .anyMatch(each -> SubscriptionUserData.decode(each.userData()).requestsShutdown())) {
            return shutdown(subscriptions);
        }
        Map<TaskId, String> owners = owners(subscriptions);
        List<TaskAssignment.Member> members = new ArrayList<>();
        Map<String, String> serversByMember = new HashMap<>();
        subscriptions.forEach((id, subscription) -> {
            SubscriptionUserData userData = SubscriptionUserData.decode(subscription.userData());
            serversByMember.put(id, userData.server());
            Set<TaskId> owned = new HashSet<>();
            owners.forEach((task, owner) -> {
                if (owner.equals(id)) {
                    owned.add(task);
                }
            });
            members.add(new TaskAssignment.Member(id, userData.process(), owned, userData.storedPositions()));
        });
        Map<String, TaskAssignment.Share> shares = TaskAssignment.of(
                context.layout().tasks(), context.layout().stateful(), members, context.standbyReplicas());
        boolean hasMore = shares.entrySet().stream()
                .anyMatch(each -> each.getValue().active().stream()
                        .anyMatch(task -> isOwnedByOther(owners, task, each.getKey())));
        List<HostTasks> hosts = hosts(shares, serversByMember);
        Map<String, Assignment> assignments = new HashMap<>();
        shares.forEach((id, share) -> {
            List<TopicPartition> partitions = new ArrayList<>();
            for (TaskId task : share.active()) {
                // A task that has another owner must be revoked first.
                if (!isOwnedByOther(owners, task, id)) {
                    context.layout().inputs(task).forEach(input -> partitions.add(KafkaOffsets.toKafka(input)));
                }
            }
            assignments.put(
                    id,
                    new Assignment(
                            partitions,
                            new AssignmentUserData(
                                            hasMore,
                                            share.standby(),
                                            hosts,
                                            SubscriptionUserData.decode(Objects.requireNonNull(subscriptions.get(id))
                                                            .userData())
                                                    .joinId(),
                                            false)
                                    .encode()));
        });
        return new GroupAssignment(assignments);
    }

    /** Members keep their partitions, because a revocation would begin another rebalance before all have this result. */
    private GroupAssignment shutdown(Map<String, Subscription> subscriptions) {
        Map<String, Assignment> assignments = new HashMap<>();
        subscriptions.forEach((id, subscription) -> {
            long joinId = SubscriptionUserData.decode(subscription.userData()).joinId();
            AssignmentUserData userData = new AssignmentUserData(false, Set.of(), List.of(), joinId, true);
            assignments.put(id, new Assignment(subscription.ownedPartitions(), userData.encode()));
        });
        return new GroupAssignment(assignments);
    }

    /** Returns the tasks of each instance that accepts queries. An instance can have several members. */
    private static List<HostTasks> hosts(Map<String, TaskAssignment.Share> shares, Map<String, String> servers) {
        Map<String, HostTasks> byServer = new TreeMap<>();
        shares.forEach((member, share) -> {
            String server = servers.getOrDefault(member, "");
            if (!server.isEmpty()) {
                byServer.merge(server, new HostTasks(server, share.active(), share.standby()), HostTasks::merge);
            }
        });
        return List.copyOf(byServer.values());
    }

    private static boolean isOwnedByOther(Map<TaskId, String> owners, TaskId task, String member) {
        return !owners.getOrDefault(task, member).equals(member);
    }

    /**
     * Returns the current owner of each task. If several members claim a task, the one with the latest generation is
     * the owner (KIP-792).
     */
    private Map<TaskId, String> owners(Map<String, Subscription> subscriptions) {
        Map<TaskId, String> owners = new HashMap<>();
        Map<TaskId, Integer> generations = new HashMap<>();
        subscriptions.forEach((id, subscription) -> {
            int generation = subscription.generationId().orElse(-1);
            for (TopicPartition partition : subscription.ownedPartitions()) {
                TaskId task = member().context().layout().reader(KafkaOffsets.fromKafka(partition));
                if (task != null && generation >= generations.getOrDefault(task, Integer.MIN_VALUE)) {
                    generations.put(task, generation);
                    owners.put(task, id);
                }
            }
        });
        return owners;
    }

    @Override
    public void onAssignment(@Nullable Assignment assignment, @Nullable ConsumerGroupMetadata metadata) {
        if (assignment != null) {
            member().onAssignment().accept(AssignmentUserData.decode(assignment.userData()));
        }
    }
}

package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.assignment.Candidate;
import io.splashdam.streams.engine.assignment.GroupPlan;
import io.splashdam.streams.engine.assignment.GroupState;
import io.splashdam.streams.engine.assignment.TaskAssignment;
import io.splashdam.streams.engine.assignment.WarmUps;
import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.errors.TaskAssignmentException;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import io.splashdam.streams.processor.assignment.internals.AssignmentCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of an application to the members of its classic group. Each object is used once, by the leader.
 *
 * <p>A task moves in two steps, so that all other tasks continue to run (KIP-429). The first rebalance revokes it from
 * its owner. The owner then joins again, and the second rebalance assigns the task to its new owner.
 */
final class Rebalance {
    private final GroupLayout layout;
    private final AssignmentConfigs configs;
    private final TaskPartitions partitions;
    private final GroupSubscription group;
    private final Map<String, SubscriptionUserData> userData = new TreeMap<>();
    private final Map<TaskId, String> owners = new HashMap<>();
    private final List<Candidate> members = new ArrayList<>();

    Rebalance(GroupLayout layout, AssignmentConfigs configs, TaskPartitions partitions, GroupSubscription group) {
        this.layout = layout;
        this.configs = configs;
        this.partitions = partitions;
        this.group = group;
        group.groupSubscription().forEach((id, each) -> userData.put(id, SubscriptionUserData.decode(each.userData())));
        findOwners();
        userData.forEach((id, sent) -> members.add(candidate(id, sent)));
    }

    /** If several members claim a task, the one with the latest generation is the owner (KIP-792). */
    private void findOwners() {
        Map<TaskId, Integer> generations = new HashMap<>();
        for (String id : userData.keySet()) {
            int generation = subscription(id).generationId().orElse(-1);
            for (TopicPartition partition : subscription(id).ownedPartitions()) {
                TaskId task = layout.reader(KafkaOffsets.fromKafka(partition));
                if (task != null && generation >= generations.getOrDefault(task, Integer.MIN_VALUE)) {
                    generations.put(task, generation);
                    owners.put(task, id);
                }
            }
        }
    }

    private Candidate candidate(String id, SubscriptionUserData sent) {
        Set<TaskId> owned = owners.keySet().stream()
                .filter(task -> id.equals(owners.get(task)))
                .collect(Collectors.toSet());
        return new Candidate(
                id,
                sent.process(),
                owned,
                sent.standby(),
                sent.storedPositions(),
                sent.server(),
                sent.tags(),
                subscription(id).rackId().orElse(""));
    }

    /**
     * Returns the result.
     *
     * @param assignor that of the application, or null for the default
     * @throws TaskAssignmentException if the assignor returns an invalid assignment
     */
    GroupAssignment assign(@Nullable TaskAssignor assignor, long nowMs) {
        if (userData.values().stream().anyMatch(SubscriptionUserData::requestsShutdown)) {
            return shutdown();
        }
        if (assignor != null) {
            return assignWith(assignor);
        }
        Map<String, TaskAssignment.Share> balanced = TaskAssignment.of(
                layout.tasks(),
                layout.stateful(),
                members,
                configs.numStandbyReplicas(),
                configs.rackAwareAssignmentTags());
        boolean isOneProcess =
                members.stream().map(Candidate::process).distinct().count() == 1;
        return encode(WarmUps.towards(
                balanced, members, isOneProcess ? Map.of() : partitions.changelogEnds(), configs, nowMs));
    }

    /** Members keep their partitions, because a revocation would begin another rebalance before all have this result. */
    private GroupAssignment shutdown() {
        Map<String, Assignment> assignments = new HashMap<>();
        userData.forEach((id, sent) -> assignments.put(
                id,
                new Assignment(
                        subscription(id).ownedPartitions(),
                        AssignmentUserData.shutdown(sent.joinId()).encode())));
        return new GroupAssignment(assignments);
    }

    private GroupAssignment assignWith(TaskAssignor assignor) {
        GroupState state = new GroupState(members, partitions.tasks(), configs, partitions::changelogEnds);
        Collection<KafkaStreamsAssignment> chosen = assignor.assign(state).assignment();
        TaskAssignor.AssignmentError error = AssignmentCheck.of(state, chosen);
        if (error != TaskAssignor.AssignmentError.NONE) {
            assignor.onAssignmentComputed(new GroupAssignment(Map.of()), group, error);
            throw new TaskAssignmentException(
                    "The assignment of " + assignor.getClass().getName() + " is invalid: " + error);
        }
        GroupAssignment result = encode(GroupPlan.of(chosen, members, layout.stateful()));
        assignor.onAssignmentComputed(result, group, error);
        return result;
    }

    private GroupAssignment encode(GroupPlan plan) {
        boolean hasMovingTasks = plan.shares().entrySet().stream()
                .anyMatch(each ->
                        each.getValue().active().stream().anyMatch(task -> isOwnedByOther(task, each.getKey())));
        List<HostTasks> hosts = hosts(plan);
        // Another fingerprint makes the members look for a new layout, and rebalance again when they have it.
        int fingerprint = layout.tasks().stream().allMatch(this::isAgreed) ? layout.fingerprint() : 0;
        Map<String, Assignment> assignments = new HashMap<>();
        plan.shares().forEach((id, share) -> {
            SubscriptionUserData sent = Objects.requireNonNull(userData.get(id));
            // A standby continues until the owner has given up its task.
            Set<TaskId> standby = new TreeSet<>(share.standby());
            sent.standby().stream()
                    .filter(task -> share.active().contains(task) && isOwnedByOther(task, id))
                    .forEach(standby::add);
            AssignmentUserData answer = new AssignmentUserData(
                    hasMovingTasks,
                    standby,
                    hosts,
                    sent.joinId(),
                    false,
                    fingerprint,
                    plan.followUpsMs().getOrDefault(id, AssignmentUserData.NEVER),
                    plan.warmUps().getOrDefault(id, Map.of()));
            assignments.put(id, new Assignment(inputs(id, share.active()), answer.encode()));
        });
        return new GroupAssignment(assignments);
    }

    private List<TopicPartition> inputs(String member, Set<TaskId> tasks) {
        Set<String> subscribed = Set.copyOf(subscription(member).topics());
        return tasks.stream()
                // A task that has another owner must be revoked first.
                .filter(task -> !isOwnedByOther(task, member) && isAgreed(task))
                .flatMap(task -> layout.inputs(task).stream())
                // A consumer rejects a topic that its member has not found yet.
                .filter(input -> subscribed.contains(input.topic()))
                .map(KafkaOffsets::toKafka)
                .toList();
    }

    /** Returns the tasks of each instance that accepts queries. An instance can have several members. */
    private List<HostTasks> hosts(GroupPlan plan) {
        Map<String, HostTasks> byServer = new TreeMap<>();
        for (Candidate member : members) {
            TaskAssignment.Share share = plan.shares().get(member.id());
            if (share != null && !member.server().isEmpty()) {
                byServer.merge(
                        member.server(),
                        new HostTasks(member.server(), share.active(), share.standby()),
                        HostTasks::merge);
            }
        }
        return List.copyOf(byServer.values());
    }

    /** A member that does not know of an inserted exchange still writes the stores behind it when it reads the input. */
    private boolean isAgreed(TaskId task) {
        List<String> exchanges = layout.replacedInputs(task);
        return userData.keySet().stream()
                .allMatch(member -> subscription(member).topics().containsAll(exchanges));
    }

    private boolean isOwnedByOther(TaskId task, String member) {
        return !owners.getOrDefault(task, member).equals(member);
    }

    private Subscription subscription(String member) {
        return Objects.requireNonNull(group.groupSubscription().get(member));
    }
}

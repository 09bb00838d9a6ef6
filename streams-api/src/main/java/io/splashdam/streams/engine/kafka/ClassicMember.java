package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group with Kafka's classic protocol. The leader assigns the tasks in a {@link Rebalance}.
 *
 * <p>The default {@code group.instance.id} does not change when the application restarts with the same state directory.
 * If it returns before the session expires, it gets its tasks back without a rebalance (KIP-345).
 *
 * <p>Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
final class ClassicMember extends KafkaMember implements ConsumerRebalanceListener {
    /** A consumer without a subscription cannot join. */
    private static final Pattern NO_TOPIC = Pattern.compile("(?!)");

    private final String instanceId;
    private final FollowUps followUps = new FollowUps();
    private final Supplier<Map<TaskId, Long>> positions = context::storedPositions;
    private @Nullable TaskAssignor assignor;
    private Set<TaskId> standby = Set.of();
    private long joinId = ThreadLocalRandom.current().nextLong();
    private boolean isJoining = true;
    private boolean isRequestingShutdown;
    private boolean hasGroupShutDown;

    ClassicMember(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            int number,
            ProcessingGuarantee guarantee,
            GroupMember.Context context) {
        super(cluster, settings, applicationId, number, guarantee, context);
        this.instanceId = settings.instanceId(number).orElse(stableId);
    }

    @Override
    Consumer<Object, Object> create() {
        Supplier<TaskAssignor> chosen = context.settings().assignor();
        assignor = chosen == null ? null : chosen.get();
        Map<String, Object> config = withFetchLimits(settings.member(
                isolation, applicationId, instanceId, PartitionAssignor.class, Map.of(PartitionAssignor.MEMBER, this)));
        Consumer<Object, Object> created = settings.clients()
                .consumer(
                        ConsumerRole.MAIN, VersionedAssignor.offer(config, new PartitionAssignor(), context.version()));
        if (topics().isEmpty()) {
            created.subscribe(NO_TOPIC, this);
        } else {
            created.subscribe(topics(), this);
        }
        return created;
    }

    /** The member must not wait for another version, because the checks of its start would be outdated afterwards. */
    @Override
    void onRefused(InconsistentGroupProtocolException refusal) {
        GroupMembers others = cluster.membersOf(applicationId);
        if (others != null && context.version().isExcludedBy(others.protocol())) {
            throw KafkaFailure.otherVersion(applicationId, refusal);
        }
    }

    /** Called before the member joins. Its commits can fail from then on until it has received its assignment. */
    SubscriptionUserData onJoining() {
        settleCommit();
        isJoining = true;
        joinId++;
        return new SubscriptionUserData(
                context.processId(),
                context.storedPositions(),
                context.server(),
                joinId,
                isRequestingShutdown,
                standby,
                context.settings().tags());
    }

    /** Called if this member leads the group. */
    GroupAssignment lead(GroupSubscription group) {
        // A change of the topics may have caused this rebalance.
        context.checkTopics();
        TaskPartitions partitions = new TaskPartitions(cluster, applicationId, context.layout());
        return new Rebalance(context.layout(), context.settings().assignment(), partitions, group)
                .assign(assignor, clock.millis());
    }

    void onAssignment(@Nullable ByteBuffer encoded) {
        AssignmentUserData userData = AssignmentUserData.decode(encoded, joinId);
        followUps.onAssignment(userData, clock.millis());
        boolean isOtherLayout = userData.layout() != context.layout().fingerprint();
        if (isOtherLayout) {
            context.checkTopics();
        }
        if (userData.joinId() != joinId && (isOtherLayout || userData.requestsShutdown())) {
            // The assignment was made for the predecessor of this member, and does not apply any more.
            followUps.request();
        } else if (userData.requestsShutdown()) {
            hasGroupShutDown = true;
            notifyListener(GroupMember.Listener::onShutdownRequested);
        }
        if (!userData.requestsShutdown()) {
            standby = userData.standby();
            context.onRebalanced(userData.hosts());
        }
    }

    @Override
    public boolean canCommit() {
        return !isJoining;
    }

    /** A task waits until it has all its partitions. The leader may not have found a new topic yet. */
    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        isJoining = false;
        hold(partitions);
        Set<TopicPartition> all = consumer().assignment();
        Set<TaskId> complete = tasks(all);
        complete.removeIf(task -> !all.containsAll(inputs(task)));
        activate(complete);
        // In this order, the stores of a standby that becomes active stay open.
        follow(standby);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        Set<TaskId> tasks = tasks(partitions);
        revoke(tasks);
        // The consumer may keep other partitions of these tasks.
        List<TopicPartition> kept = tasks.stream()
                .flatMap(task -> inputs(task).stream())
                .filter(input -> !partitions.contains(input))
                .toList();
        if (!kept.isEmpty()) {
            consumer()
                    .pause(kept.stream()
                            .filter(consumer().assignment()::contains)
                            .toList());
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        lose();
    }

    private Set<TaskId> tasks(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .map(partition -> context.layout().reader(KafkaOffsets.fromKafka(partition)))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    void afterPoll() {
        if (!isJoining && followUps.isDue(clock.millis(), positions)) {
            consumer().enforceRebalance("the last assignment is not final");
        }
        super.afterPoll();
    }

    @Override
    boolean announceShutdown() {
        isRequestingShutdown = true;
        if (!hasGroupShutDown && !isJoining) {
            consumer().enforceRebalance("the application shuts down");
        }
        return hasGroupShutDown;
    }

    @Override
    public void leave() {
        if (ClientVersion.IS_CURRENT) {
            super.leave();
        } else {
            close(consumer());
            cluster.removeMember(applicationId, instanceId, LEAVE_TIMEOUT);
        }
    }

    /** Does not leave the group, so that a restarted application can continue within the session timeout. */
    @Override
    void close(Consumer<Object, Object> open) {
        closeOnce(() -> ClientVersion.close(open, Duration.ZERO));
    }
}

package io.splashdam.engine.kafka;

import io.splashdam.engine.runtime.GroupMember;
import io.splashdam.engine.runtime.OutputTransaction;
import io.splashdam.engine.runtime.ProcessingGuarantee;
import io.splashdam.streams.processor.TaskId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of the application's consumer group. It uses Kafka's classic group protocol, and {@link TaskAssignor}
 * assigns the partitions.
 *
 * <p>The {@code group.instance.id} does not change when the application restarts with the same state directory. If it
 * returns before the session expires, it gets its tasks back without a rebalance (KIP-345). Partitions are paused until
 * the stores of their task have been restored.
 *
 * <p>Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
final class KafkaMember extends KafkaSource implements GroupMember, ConsumerRebalanceListener {
    private static final Logger log = LoggerFactory.getLogger(KafkaMember.class);
    private static final long FOLLOW_UP_MS = 1_000;
    private static final long SHUTDOWN_TIMEOUT_MS = 60_000;
    private static final Duration SHUTDOWN_POLL = Duration.ofMillis(50);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private final KafkaCluster cluster;
    private final String applicationId;
    private final String instanceId;
    private final ProcessingGuarantee guarantee;
    private final GroupMember.Context context;
    private Collection<String> topics = List.of();
    private GroupMember.@Nullable Listener listener;
    private @Nullable RuntimeException failure;
    private boolean isJoining = true;
    private boolean isPaused;
    private long followUpMs = Long.MAX_VALUE;
    private boolean isLeaving;
    private long joinId = ThreadLocalRandom.current().nextLong();
    private boolean isRequestingShutdown;
    private boolean hasGroupShutDown;

    KafkaMember(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            int number,
            ProcessingGuarantee guarantee,
            GroupMember.Context context,
            InstantSource clock) {
        super(settings, settings.isolation(guarantee), clock);
        this.guarantee = guarantee;
        this.cluster = cluster;
        this.applicationId = applicationId;
        this.instanceId = applicationId + "-" + context.processId() + "-" + number;
        this.context = context;
    }

    @Override
    public void join(Collection<String> wanted, GroupMember.Listener target) {
        topics = List.copyOf(wanted);
        listener = target;
        consumer();
    }

    @Override
    Consumer<Object, Object> create() {
        TaskAssignor.MemberConnection memberConnection =
                new TaskAssignor.MemberConnection(context, this::onJoining, this::onAssignment);
        Consumer<Object, Object> created = settings.clients()
                .mainConsumer(settings.member(
                        isolation,
                        applicationId,
                        instanceId,
                        TaskAssignor.class,
                        Map.of(TaskAssignor.MEMBER_CONNECTION, memberConnection)));
        created.subscribe(topics, this);
        return created;
    }

    @Override
    public OutputTransaction transaction() {
        return guarantee == ProcessingGuarantee.EXACTLY_ONCE
                ? new KafkaTransaction(
                        cluster,
                        settings,
                        applicationId,
                        instanceId,
                        KafkaTransaction.Owner.MEMBER,
                        () -> settings.clients().producer(settings.memberProducer(instanceId)),
                        () -> consumer().groupMetadata())
                : new KafkaAtLeastOnce(cluster, settings, applicationId, this::commit);
    }

    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        while (true) {
            try {
                consumer().commitSync(offsets);
                return;
            } catch (WakeupException e) {
                // The commit is repeated. The thread handles the request that woke it up afterwards.
                log.trace("woken up");
            }
        }
    }

    private Set<TaskId> tasks(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .map(partition -> context.layout().reader(KafkaOffsets.fromKafka(partition)))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private SubscriptionUserData onJoining() {
        isJoining = true;
        joinId++;
        return new SubscriptionUserData(
                context.processId(), context.storedPositions(), context.server(), joinId, isRequestingShutdown);
    }

    private void onAssignment(AssignmentUserData userData) {
        if (userData.requestsShutdown()) {
            if (userData.joinId() == joinId) {
                hasGroupShutDown = true;
                notifyListener(GroupMember.Listener::onShutdownRequested);
            } else {
                // The request was meant for the previous run of this instance.
                followUpMs = clock.millis();
            }
            return;
        }
        followUpMs = userData.hasFollowUpRebalance() ? clock.millis() + FOLLOW_UP_MS : Long.MAX_VALUE;
        context.onRebalanced(userData.hosts());
        notifyListener(target -> target.onStandbyTasks(userData.standby()));
    }

    @Override
    public boolean canCommit() {
        return !isJoining;
    }

    @Override
    public void pause(boolean isOn) {
        if (isOn != isPaused) {
            isPaused = isOn;
            applyPaused();
        }
    }

    @Override
    boolean isPaused(TopicPartition partition) {
        return isPaused || super.isPaused(partition);
    }

    private void notifyListener(java.util.function.Consumer<GroupMember.Listener> notification) {
        GroupMember.Listener target = listener;
        if (target == null || isLeaving || isRequestingShutdown || failure != null) {
            return;
        }
        try {
            notification.accept(target);
        } catch (RuntimeException e) {
            // Thrown after the poll, because the consumer would wrap it in another exception.
            failure = e;
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        isJoining = false;
        Consumer<Object, Object> open = consumer();
        // Without a position the consumer would look for a committed offset.
        partitions.forEach(partition -> open.seek(partition, 0));
        open.pause(partitions);
        notifyListener(target -> target.onAssigned(tasks(partitions)));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            notifyListener(target -> target.onRevoked(tasks(partitions)));
        }
        partitions.forEach(this::removePartition);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        notifyListener(GroupMember.Listener::onLost);
        partitions.forEach(this::removePartition);
    }

    @Override
    void startReading(Consumer<Object, Object> open, Map<TopicPartition, Long> positions) {
        positions.forEach(open::seek);
        open.resume(positions.keySet().stream()
                .filter(partition -> !isPaused(partition))
                .toList());
    }

    /**
     * Requests another rebalance if tasks are still moving between members.
     *
     * <p>A member that gives up tasks normally joins again, which assigns these tasks to others. If it restarts in the
     * meantime, it gets its previous assignment without a rebalance, and the tasks stay unassigned. Therefore every
     * member checks this.
     */
    private void followUp() {
        if (clock.millis() >= followUpMs && !isJoining) {
            followUpMs = clock.millis() + FOLLOW_UP_MS;
            consumer().enforceRebalance("tasks are moving between members");
        }
    }

    @Override
    void afterPoll() {
        followUp();
        RuntimeException thrown = failure;
        if (thrown != null) {
            failure = null;
            throw thrown;
        }
    }

    @Override
    public void requestShutdown() {
        isRequestingShutdown = true;
        if (topics.isEmpty()) {
            // The thread has failed before it could join.
            topics = List.copyOf(context.layout().topics());
        }
        Consumer<Object, Object> open = consumer();
        open.pause(open.assignment());
        long deadlineMs = clock.millis() + SHUTDOWN_TIMEOUT_MS;
        while (!hasGroupShutDown && clock.millis() < deadlineMs) {
            try {
                if (!isJoining) {
                    open.enforceRebalance("the application shuts down");
                }
                open.poll(SHUTDOWN_POLL);
            } catch (WakeupException e) {
                log.trace("woken up");
            }
        }
    }

    @Override
    public void leave() {
        isLeaving = true;
        consumer()
                .close(CloseOptions.timeout(LEAVE_TIMEOUT)
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    /**
     * Closes the consumer without leaving the group, so that a restarted application can continue within the session
     * timeout.
     */
    @Override
    void close(Consumer<Object, Object> open) {
        if (isLeaving) {
            // leave() has already closed it.
            return;
        }
        isLeaving = true;
        open.close(CloseOptions.timeout(Duration.ZERO)
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
    }
}

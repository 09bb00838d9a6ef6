package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.processor.TaskId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of the application's group, in either protocol. Partitions are paused until the stores of their task have
 * been restored.
 *
 * <p>Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
abstract class KafkaMember extends KafkaSource implements GroupMember {
    static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(KafkaMember.class);
    private static final long SHUTDOWN_TIMEOUT_MS = 60_000;
    private static final Duration SHUTDOWN_POLL = Duration.ofMillis(50);
    private static final int FETCH_BYTES_OF_WRITERS = 16 << 20;
    private static final int MIN_PARTITION_FETCH_BYTES = 48 << 10;

    /**
     * A paused partition keeps the whole response in memory, with the records of all other partitions
     * (docs/internals/design/exchange.md).
     */
    private static final int MAX_PARTITION_FETCH_BYTES = 256 << 10;

    /**
     * A task that returns to skipped records has to wait for the fetch that the consumer has sent in advance. At the ends of the partitions, that
     * takes the whole {@code fetch.max.wait.ms}. With Kafka's 500 ms, the demo's backlog has stalled at 10,000 rows per second.
     */
    private static final int FETCH_WAIT_OF_MERGES_MS = 50;

    final String applicationId;
    final GroupMember.Context context;
    /** Does not change when the application restarts with the same state directory. */
    final String stableId;

    /** The tasks of which the listener knows. */
    private final Set<TaskId> active = new HashSet<>();

    private Collection<String> topics;
    private GroupMember.@Nullable Listener listener;
    private @Nullable RuntimeException failure;
    private @Nullable KafkaTransaction transaction;
    private boolean isClosed;

    KafkaMember(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            int number,
            ProcessingGuarantee guarantee,
            GroupMember.Context context) {
        super(cluster, settings, ConsumerRole.MAIN, guarantee, InstantSource.system());
        this.applicationId = applicationId;
        this.stableId = stableId(applicationId, context.processId(), number);
        this.context = context;
        this.topics = context.layout().topics();
    }

    static String stableId(String applicationId, String processId, int number) {
        return applicationId + "-" + processId + "-" + number;
    }

    @Override
    public void join(Collection<String> wanted, GroupMember.Listener target) {
        topics = List.copyOf(wanted);
        listener = target;
        consumer();
    }

    /** Lets many writers take short turns, because their readers have to keep the results of one turn of each. */
    Map<String, Object> withFetchLimits(Map<String, Object> config) {
        int bytes = FETCH_BYTES_OF_WRITERS / Math.max(1, context.layout().orderedWriters());
        config.putIfAbsent(
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
                Math.max(MIN_PARTITION_FETCH_BYTES, Math.min(MAX_PARTITION_FETCH_BYTES, bytes)));
        if (context.layout().mergesWriters()) {
            config.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_OF_MERGES_MS);
        }
        return config;
    }

    Collection<String> topics() {
        return topics;
    }

    @Override
    public OutputTransaction transaction() {
        if (guarantee != ProcessingGuarantee.EXACTLY_ONCE) {
            return new KafkaAtLeastOnce(cluster, settings, applicationId, this::commit);
        }
        transaction = new KafkaTransaction(
                cluster,
                settings,
                applicationId,
                stableId,
                KafkaTransaction.Owner.MEMBER,
                () -> settings.clients().producer(settings.memberProducer(stableId)),
                () -> consumer().groupMetadata());
        return transaction;
    }

    /** Waits for a pending commit, which the coordinator would refuse in the next generation of the group. */
    void settleCommit() {
        if (transaction != null) {
            transaction.settle();
        }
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

    /** Keeps the consumer from reading new partitions before their tasks run. */
    void hold(Collection<TopicPartition> partitions) {
        Consumer<Object, Object> open = consumer();
        // Without a position the consumer would look for a committed offset.
        partitions.forEach(partition -> open.seek(partition, 0));
        open.pause(partitions);
    }

    @Override
    public void suspend(Set<TaskId> tasks) {
        List<TopicPartition> partitions =
                tasks.stream().flatMap(task -> inputs(task).stream()).toList();
        partitions.forEach(this::removePartition);
        Set<TopicPartition> owned = consumer().assignment();
        consumer().pause(partitions.stream().filter(owned::contains).toList());
    }

    /** Reports those of the tasks as assigned that are new. */
    void activate(Set<TaskId> tasks) {
        Set<TaskId> added = new TreeSet<>(tasks);
        added.removeAll(active);
        active.addAll(added);
        notifyListener(target -> target.onAssigned(added));
    }

    /** Commits and closes tasks, and stops reading all their partitions. */
    void revoke(Set<TaskId> tasks) {
        Set<TaskId> removed = new TreeSet<>(tasks);
        removed.retainAll(active);
        if (!removed.isEmpty()) {
            notifyListener(target -> target.onRevoked(removed));
            forget(removed);
        }
    }

    /** Reports that the group has removed this member. */
    void lose() {
        notifyListener(GroupMember.Listener::onLost);
        forget(Set.copyOf(active));
    }

    private void forget(Set<TaskId> tasks) {
        active.removeAll(tasks);
        tasks.forEach(task -> inputs(task).forEach(this::removePartition));
    }

    List<TopicPartition> inputs(TaskId task) {
        return context.layout().inputs(task).stream().map(KafkaOffsets::toKafka).toList();
    }

    /** Reports the standby tasks. Those that this instance does not know yet are left out. */
    void follow(Set<TaskId> standbys) {
        Set<TaskId> known = new TreeSet<>(standbys);
        known.retainAll(context.layout().stateful());
        notifyListener(target -> target.onStandbyTasks(known));
    }

    void notifyListener(java.util.function.Consumer<GroupMember.Listener> notification) {
        GroupMember.Listener target = listener;
        if (target == null || failure != null) {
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
    void startReading(Consumer<Object, Object> open, Map<TopicPartition, Long> positions) {
        positions.forEach(open::seek);
        open.resume(positions.keySet().stream()
                .filter(partition -> !isPaused(partition))
                .toList());
    }

    @Override
    void afterPoll() {
        RuntimeException thrown = failure;
        if (thrown != null) {
            failure = null;
            throw thrown;
        }
    }

    @Override
    public void requestShutdown() {
        listener = null;
        Consumer<Object, Object> open = consumer();
        open.pause(open.assignment());
        long deadlineMs = clock.millis() + SHUTDOWN_TIMEOUT_MS;
        while (!announceShutdown() && clock.millis() < deadlineMs) {
            try {
                open.poll(SHUTDOWN_POLL);
            } catch (WakeupException e) {
                log.trace("woken up");
            }
        }
    }

    /** Makes the next polls send the request for a shutdown. Returns true if the group knows of it already. */
    abstract boolean announceShutdown();

    @Override
    public void leave() {
        close(consumer(), GroupMembershipOperation.LEAVE_GROUP, LEAVE_TIMEOUT);
    }

    /** Closes the consumer unless it is closed. */
    void close(Consumer<Object, Object> open, GroupMembershipOperation operation, Duration timeout) {
        closeOnce(() -> open.close(CloseOptions.timeout(timeout).withGroupMembershipOperation(operation)));
    }

    void closeOnce(Runnable closing) {
        listener = null;
        if (!isClosed) {
            isClosed = true;
            closing.run();
        }
    }
}

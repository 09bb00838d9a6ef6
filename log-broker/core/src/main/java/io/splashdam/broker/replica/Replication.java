package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicChanges;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.ReplicaSettings;
import io.splashdam.broker.config.ReplicationConfig;
import io.splashdam.broker.controller.MetadataListener;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.follower.LogAdjustment;
import io.splashdam.broker.follower.ReplicaFetcher;
import io.splashdam.broker.follower.Scheduler;
import io.splashdam.broker.log.LogCheckpoint;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.metrics.IsrMetrics;
import io.splashdam.broker.metrics.ThrottleMetrics;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.partition.LeaderServices;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.LeadershipListener;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.IsrChannel;
import io.splashdam.broker.replication.ReplicationWindow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the replicas of a broker in a cluster leaders or followers, as the metadata says. Each change has the same steps:
 * close the partition, wait until the ring has flushed its appends, change the log if necessary, and open a new partition.
 *
 * <p>Methods are synchronized, because images arrive on the control plane's thread and truncations on the scheduler's.
 * Neither the ring nor a network thread takes this lock.
 */
public final class Replication implements MetadataListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Replication.class);
    private static final long TICK_MS = 250;

    /** A tick visits all replicas. With thousands of them it runs less often, so that an idle broker uses little CPU. */
    private static final int REPLICAS_PER_TICK_MS = 4;

    private static final long MAX_TICK_MS = 1_000;

    /** The leader epoch of a replica that has no role yet. */
    private static final int NO_EPOCH = -1;

    /** A log that is only kept must not fetch: it could join the ISR, and then be deleted because of a late image. */
    private static final PartitionImage MOVED_AWAY =
            new PartitionImage(List.of(), List.of(), PartitionImage.NO_LEADER, NO_EPOCH, NO_EPOCH);

    private final LocalStorage storage;
    private final Partitions partitions;
    private final Scheduler scheduler;
    private final Listeners listeners;
    private final ReplicationConfig config;
    private final long brokerEpoch;
    private final HighWatermarkCheckpoint checkpoint;
    private final Replicas replicas;
    private final StepAside stepAside;
    private final Repairs repairs;
    private final UncleanRecovery uncleanRecovery;
    private final Throttles throttles;
    private final LeaderServices leaderServices;
    private final ReplicaFetcher.Services fetcherServices;
    private final Map<FetcherId, ReplicaFetcher> fetchers = new LinkedHashMap<>();
    private final IsrMetrics isrMetrics = new IsrMetrics();
    private final CompletableFuture<Void> mayUnfence = new CompletableFuture<>();
    private volatile ClusterImage image;
    private volatile boolean mayRemoveFollowers = true;
    private long checkpointedMs;
    private boolean isClosed;
    private boolean hasFailed;

    /** Whether all roles are known to match the image, so that only changed topics must be visited. */
    private boolean isUpToDate;

    /** Internal topics have fetchers of their own, so that commits do not wait for large responses. */
    private record FetcherId(int leader, boolean isInternal) {}

    /**
     * The components that are notified.
     *
     * @param publisher receives each image when its logs exist, and before its leaders are announced
     * @param storageFailed is run once if a log or the journal has failed, so that other brokers can take over
     */
    public record Listeners(
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted,
            LeadershipListener leadership,
            Runnable storageFailed,
            StateChangeLog stateChanges) {}

    /** @param registered contains the registration of this process; the directory has been recovered for it */
    public Replication(
            LocalStorage storage,
            ClusterImage registered,
            IsrChannel controller,
            StepAside stepAside,
            Peers peers,
            Scheduler scheduler,
            Listeners listeners)
            throws IOException {
        this.storage = storage;
        this.partitions = storage.partitions();
        this.scheduler = scheduler;
        this.listeners = listeners;
        this.stepAside = stepAside;
        repairs = new Repairs(storage.directory(), stepAside);
        image = registered;
        config = storage.config().current().replication();
        brokerEpoch =
                Objects.requireNonNull(registered.broker(registered.nodeId())).epoch();
        checkpoint = new HighWatermarkCheckpoint(storage.directory().disk());
        checkpointedMs = scheduler.nowMs();
        replicas = new Replicas(
                storage,
                registered,
                listeners.publisher(),
                listeners.topicDeleted(),
                (opened, state) -> Partition.follower(opened, NO_EPOCH, checkpoint.restore(opened)));
        uncleanRecovery = new UncleanRecovery(storage, registered, peers, controller, stepAside);
        throttles = Throttles.of(storage.config(), scheduler::nowMs);
        leaderServices = new LeaderServices(
                controller,
                id -> image.broker(id),
                scheduler::nowMs,
                config.maxLagMs(),
                new Backpressure(
                        ReplicationWindow.Limits.of(
                                config.maxLagMs(), config.partitionMaxBytes(), config.responseMaxBytes()),
                        scheduler::nowMs));
        fetcherServices = new ReplicaFetcher.Services(
                leader -> peers.connectToLeader(leader, brokerEpoch),
                storage.ring(),
                scheduler,
                requested -> adjustLogs(
                        requested.stream().map(LogAdjustment::resolve).toList()),
                throttles.follower(),
                stepAside::isPaused,
                repairs.space()::tryTake,
                config.fetchWaitMs());
        scheduler.schedule(TICK_MS, this::tick);
        stepAside.wakeUp();
    }

    @Override
    public void onImage(ClusterImage next) throws IOException {
        stepAside.onImage(next);
        apply(next);
    }

    private synchronized void apply(ClusterImage next) throws IOException {
        if (isClosed) {
            return;
        }
        ClusterImage before = image;
        image = next;
        TopicChanges changes = TopicChanges.between(before, next);
        boolean isIncremental = isUpToDate && !hasFailed && isRegistered();
        isUpToDate = false;
        closeOutdated(isIncremental ? partitions.of(changes) : partitions.all());
        try {
            replicas.onImage(next);
        } finally {
            closeOutdated(isIncremental ? partitions.of(changes) : partitions.all());
            assignRoles(isIncremental ? changes.changed() : next.topics());
            listeners.stateChanges().write(before, next);
            isrMetrics.onImage(before, changes.changed());
        }
        isUpToDate = true;
        if (!mayUnfence.isDone() && stepAside.isSafeToUnfence()) {
            mayUnfence.complete(null);
        }
    }

    /** Returns a future that completes when the controller would elect no replica that lacks records. */
    public CompletableFuture<Void> mayUnfence() {
        return mayUnfence;
    }

    /** Sets whether leaders remove lagging followers from the ISR. Takes no lock. */
    void setMayRemoveFollowers(boolean mayRemove) {
        mayRemoveFollowers = mayRemove;
    }

    /** Adds the metrics of replication. */
    public void addMetrics(Metrics metrics) {
        metrics.add(new ThrottleMetrics(throttles.leader(), throttles.follower()));
        metrics.add(isrMetrics);
    }

    private boolean isRegistered() {
        BrokerImage self = image.broker(image.nodeId());
        return self != null && self.epoch() == brokerEpoch;
    }

    /** Returns the state of a replica, or null if this process must neither lead nor follow it. */
    private @Nullable PartitionImage stateOf(Partition partition) {
        if (isClosed
                || !isRegistered()
                || partition.log().isDeleted()
                || partition.log().isFailed()) {
            return null;
        }
        PartitionImage state = Replicas.assignmentOf(partition.log().id(), image);
        return state == null || state.replicas().contains(image.nodeId()) ? state : MOVED_AWAY;
    }

    private void closeOutdated(List<Partition> candidates) {
        List<Partition> outdated = new ArrayList<>(candidates);
        outdated.removeIf(each -> {
            PartitionImage state = stateOf(each);
            return each.isClosed()
                    || (state != null
                            && state.leaderEpoch() == each.leaderEpoch()
                            && (each.isLeader() || !mayLead(each, state)));
        });
        closeAndFlush(outdated);
        outdated.stream().filter(Partition::isLeader).forEach(listeners.leadership()::onResigned);
    }

    /** Returns whether a replica is elected, and need not compare its log with others first. */
    private boolean mayLead(Partition replica, PartitionImage state) {
        return state.leader() == image.nodeId()
                && !replica.log().damage().isIncomplete()
                && (!state.isRecovering() || state.replicas().size() == 1);
    }

    /** Afterwards the ring does not use the logs, so they belong to this thread. */
    private void closeAndFlush(List<Partition> ending) {
        if (!ending.isEmpty()) {
            ending.forEach(Partition::close);
            fetchers.values().forEach(ReplicaFetcher::visitAll);
            storage.ring().runAndWait(nowMs -> {});
        }
    }

    private void assignRoles(Collection<TopicImage> topics) {
        for (TopicImage topic : topics) {
            ReplicaSettings settings = ReplicaSettings.of(storage.config().current(), topic.configs());
            for (Partition each : partitions.of(topic.id())) {
                assignRole(each, settings);
            }
        }
        fetchers.values().forEach(ReplicaFetcher::wakeUp);
    }

    private void assignRole(Partition current, ReplicaSettings settings) {
        int minIsr = settings.minInSyncReplicas();
        PartitionImage state = stateOf(current);
        Leadership leadership = current.leadership();
        // After a failed force a log may end with records that are not durable.
        if (state == null || storage.directory().isFailed()) {
            return;
        }
        if (!current.isClosed()) {
            update(current, state, settings);
            if (leadership != null) {
                leadership.update(state, minIsr);
            }
        } else if (mayLead(current, state)) {
            Partition leader = Partition.leader(current.log(), state, minIsr, current.committed(), leaderServices);
            update(leader, state, settings);
            partitions.put(leader);
            listeners.leadership().onElected(leader);
        } else {
            follow(current, state, settings, 0);
        }
    }

    private void update(Partition replica, PartitionImage state, ReplicaSettings settings) {
        replica.setTrafficListener(storage.traffic().of(replica.topic()));

        replica.update(
                state.isr().contains(image.nodeId()),
                state.isr().containsAll(state.replicas()),
                throttles.select(replica, settings));
        if (replica.isInSync() && !state.isRecovering()) {
            replica.log().damage().markInSync();
        }
        uncleanRecovery.consider(replica, state);
    }

    private void follow(Partition closed, PartitionImage state, ReplicaSettings settings, long minFetchOffset) {
        Partition follower = Partition.follower(closed.log(), state.leaderEpoch(), closed.committed());
        update(follower, state, settings);
        partitions.put(follower);
        if (state.leader() != PartitionImage.NO_LEADER && state.leader() != image.nodeId()) {
            boolean isInternal =
                    Objects.requireNonNull(image.topic(follower.topicId())).isInternal();
            fetchers.computeIfAbsent(
                            new FetcherId(state.leader(), isInternal),
                            id -> new ReplicaFetcher(id.leader(), fetcherServices))
                    .add(follower, minFetchOffset);
        }
    }

    /** Truncates the logs of followers with a single checkpoint. Other partitions accept appends meanwhile. */
    private synchronized void adjustLogs(List<LogAdjustment> requested) {
        // The response of a former leader must not truncate the log of a later epoch.
        List<LogAdjustment> due =
                requested.stream().filter(each -> !each.partition().isClosed()).toList();
        closeAndFlush(due.stream().map(LogAdjustment::partition).toList());
        if (due.isEmpty() || storage.directory().isFailed()) {
            return;
        }
        Map<PartitionLog, LogCheckpoint.TruncationFinder> finders = new LinkedHashMap<>();
        due.forEach(each -> finders.put(each.partition().log(), each::plan));
        try {
            storage.directory().checkpointer().truncate(finders);
        } catch (IOException | RuntimeException e) {
            // A log may be cut halfway, so it must not get a role again.
            log.error(
                    "Could not truncate {}: {}. Check the disk and its free space, then restart.",
                    finders.keySet(),
                    FailureText.of(e));
            finders.keySet().forEach(each -> each.fail(new IOException(FailureText.of(e), e)));
        }
        for (LogAdjustment each : due) {
            PartitionImage state = stateOf(each.partition());
            if (state != null) {
                listeners.stateChanges().write(each, image);
                TopicImage topic =
                        Objects.requireNonNull(image.topic(each.partition().topicId()));
                follow(
                        each.partition(),
                        state,
                        ReplicaSettings.of(storage.config().current(), topic.configs()),
                        each.minFetchOffset());
            }
        }
        if (due.stream()
                .anyMatch(
                        each -> each.partition().endOffset() < each.partition().highWatermark())) {
            // After a restart, the stored offsets would otherwise apply to other records.
            checkpoint.write(partitions.all());
        }
        fetchers.values().forEach(ReplicaFetcher::wakeUp);
    }

    private synchronized void tick() {
        if (isClosed) {
            return;
        }
        List<Partition> all = partitions.all();
        scheduler.schedule(Math.max(TICK_MS, Math.min(MAX_TICK_MS, all.size() / REPLICAS_PER_TICK_MS)), this::tick);
        boolean isFailed = storage.directory().isFailed();
        for (Partition each : all) {
            Leadership leadership = each.leadership();
            if (leadership != null) {
                leadership.tick(mayRemoveFollowers);
            }
            isFailed |= each.log().isFailed();
        }
        leaderServices.backpressure().admitWaiting();
        fetchers.values().forEach(ReplicaFetcher::tick);
        if (isFailed && !hasFailed) {
            hasFailed = true;
            listeners.storageFailed().run();
        }
        if (scheduler.nowMs() - checkpointedMs >= config.checkpointIntervalMs()) {
            checkpointedMs = scheduler.nowMs();
            checkpoint.write(all);
        }
        adjustLogs(repairs.advance(all, scheduler.nowMs()));
        uncleanRecovery.tick(image, scheduler.nowMs());
    }

    /** Ends all roles, which completes the requests that wait for followers. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            closeOutdated(partitions.all());
            checkpoint.write(partitions.all());
        }
    }
}

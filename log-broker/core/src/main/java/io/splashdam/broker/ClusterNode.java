package io.splashdam.broker;

import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.history.HistoryFiles;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.partition.LeadershipListener;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.replica.Handover;
import io.splashdam.broker.replica.LocalStorage;
import io.splashdam.broker.replica.Replication;
import io.splashdam.broker.replica.ReplicationThread;
import io.splashdam.broker.replica.StateChangeLog;
import io.splashdam.broker.replica.StepAside;
import io.splashdam.broker.replication.Reachability;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a broker that gets its metadata from the controllers of a cluster and replicates its partitions. */
final class ClusterNode implements NodeMode {
    private static final Logger log = LoggerFactory.getLogger(ClusterNode.class);

    private final BrokerConfig config;
    private final ControlPlane controlPlane;
    private final InstantSource clock;
    private final Supervisor supervisor;
    private final Deque<AutoCloseable> toClose;
    private final Reachability reachability;
    private @Nullable Supplier<ClusterImage> publishedImage;
    private @Nullable LogDirectory directory;
    private @Nullable Peers peers;
    private @Nullable Replication replication;

    /** Takes ownership of the control plane, which is closed after all other components. */
    ClusterNode(BrokerConfig config, ControlPlane controlPlane, InstantSource clock, Deque<AutoCloseable> toClose) {
        this.config = config;
        this.controlPlane = controlPlane;
        this.clock = clock;
        supervisor = controlPlane.supervisor();
        this.toClose = toClose;
        reachability = new Reachability(
                config.stallTimeoutMs(),
                Objects.requireNonNull(config.cluster()).sessionTimeoutMs());
        toClose.push(controlPlane);
        toClose.push(this::markIfClean);
    }

    @Override
    public LogDirectoryConfig directoryConfig(LogDirectoryConfig given) {
        return given.inCluster(controlPlane.clusterId());
    }

    @Override
    public Loaded load(LogDirectory opened, Supplier<ClusterImage> published, Authentication authentication)
            throws IOException {
        directory = opened;
        publishedImage = published;
        LocalQuorum.delete(opened.disk());
        peers = BrokerStartup.loadService(Peers.Factory.class, "connect to other brokers")
                .open(config, controlPlane.interBrokerListener(), published, authentication);
        toClose.push(peers);
        if (peers instanceof Supervised threads) {
            supervisor.add(threads);
        }
        // The image is newer than every log here, so a log that it does not assign is no longer used.
        ClusterImage registered = controlPlane.register(opened.lastRun().doubt() != null);
        if (controlPlane.claimsAllRecords()) {
            opened.lastRun().expectUnforcedBatches();
        }
        return new Loaded(
                registered,
                controlPlane.controller(published),
                topicId -> true,
                controlPlane.recordedRemovals(),
                peers);
    }

    @Override
    public void start(
            LocalStorage storage,
            ClusterImage image,
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted,
            LeadershipListener leadership)
            throws IOException {
        ReplicationThread thread = supervisor.add(new ReplicationThread("splashdam-replication"));
        toClose.push(thread::stop);
        ReplicationThread asideThread = supervisor.add(new ReplicationThread("splashdam-step-aside"));
        toClose.push(asideThread::stop);
        StepAside stepAside = new StepAside(storage.partitions(), image, controlPlane, asideThread);
        var history = new HistoryFiles(
                storage.directory().disk(),
                clock,
                config.nodeId(),
                Objects.requireNonNull(config.cluster()).stateChangeLogBytes());
        var listeners = new Replication.Listeners(
                publisher, topicDeleted, leadership, this::leave, new StateChangeLog(history::append));
        replication = new Replication(
                storage, image, controlPlane, stepAside, Objects.requireNonNull(peers), thread, listeners);
        toClose.push(replication);
        toClose.push(controlPlane::unsubscribe);
        controlPlane.subscribe(replication);
        var parts = new Handover.Parts(
                storage.partitions(),
                Objects.requireNonNull(publishedImage),
                controlPlane,
                Objects.requireNonNull(peers),
                stepAside,
                replication);
        supervisor.addListener(new Handover(config, reachability, parts));
    }

    @Override
    public void addMetrics(Metrics metrics) {
        Objects.requireNonNull(replication).addMetrics(metrics);
    }

    @Override
    public void awaitReady() {
        controlPlane.unfence(Objects.requireNonNull(replication).mayUnfence()).join();
    }

    @Override
    public void onFollowerFetch() {
        reachability.onFetch();
    }

    @Override
    public boolean isUnreachable() {
        return reachability.isUnreachable();
    }

    private void leave() {
        log.error("A log has failed, so other brokers take over the partitions. Check the disk, then restart.");
        var _ = controlPlane.controlledShutdown();
    }

    @Override
    public void beginShutdown() {
        controlPlane.controlledShutdown().join();
        Objects.requireNonNull(replication).close();
    }

    private void markIfClean() throws IOException {
        if (directory != null && directory.isClosedCleanly()) {
            controlPlane.markCleanShutdown();
        }
    }

    @Override
    public ControlPlane controlPlane() {
        return controlPlane;
    }
}

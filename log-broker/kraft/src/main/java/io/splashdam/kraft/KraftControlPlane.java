package io.splashdam.kraft;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.MetadataListener;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.supervision.Supervisor;
import io.splashdam.kraft.concurrent.Components;
import io.splashdam.kraft.formation.PreviousEpoch;
import io.splashdam.kraft.lifecycle.BrokerLifecycle;
import io.splashdam.kraft.lifecycle.DirectoryAssignment;
import io.splashdam.kraft.lifecycle.Heartbeats;
import io.splashdam.kraft.lifecycle.ImageFeed;
import io.splashdam.kraft.lifecycle.IsrBatcher;
import io.splashdam.kraft.lifecycle.ProducerIds;
import io.splashdam.kraft.lifecycle.Registration;
import io.splashdam.kraft.metadata.ReplicaDurability;
import io.splashdam.kraft.raft.QuorumMetrics;
import io.splashdam.kraft.raft.RaftNode;
import io.splashdam.kraft.rpc.ControllerChannel;
import io.splashdam.kraft.rpc.Forwarding;
import io.splashdam.kraft.storage.RecordedRemovals;
import io.splashdam.server.forward.ForwardingController;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a broker to the controllers. Heartbeats, changes of the in-sync replicas and forwarded requests have a connection
 * each, so that they do not wait for each other.
 */
final class KraftControlPlane implements ControlPlane {
    private static final Logger log = LoggerFactory.getLogger(KraftControlPlane.class);
    private static final int ISR_TIMEOUT_MS = 10_000;

    private final Components components = new Components();
    private final BrokerConfig config;
    private final ClusterConfig cluster;
    private final QuorumNode node;
    private final PreviousEpoch previousEpoch;
    private long cleanEpoch = PreviousEpoch.NONE;
    private final ReplicaDurability durability;
    private final ProducerIds producerIds = new ProducerIds(this::allocateProducerIds);
    private volatile @Nullable Session session;
    private volatile boolean isAwaitingUnfence;
    private volatile Runnable onImageApplied = () -> {};

    /** Guarded by this object, because any thread may stop the broker. */
    private @Nullable CompletableFuture<Void> shutdown;

    /** The parts that exist once the broker has registered. */
    private record Session(
            long epoch, ImageFeed images, Heartbeats heartbeats, IsrBatcher isr, ControllerChannel isrChannel) {}

    KraftControlPlane(BrokerConfig config, QuorumNode node, PreviousEpoch previousEpoch) {
        this.config = config;
        this.node = components.add(node);
        node.supervisor().add(components);
        this.previousEpoch = previousEpoch;
        durability = new ReplicaDurability(config);
        cluster = Objects.requireNonNull(config.cluster());
    }

    @Override
    public String clusterId() {
        return node.raft().identity().requiredClusterId();
    }

    @Override
    public Supervisor supervisor() {
        return node.supervisor();
    }

    @Override
    public void closeConsole() {
        node.console().close();
    }

    @Override
    public @Nullable String waitingFor() {
        return isAwaitingUnfence
                ? "the controller has not unfenced this broker yet"
                : node.waiting().reason();
    }

    @Override
    public String interBrokerListener() {
        return cluster.interBrokerListener();
    }

    @Override
    public ClusterImage register(boolean mayHaveLostRecords) throws IOException {
        RaftNode raft = node.raft();
        var channel = components.add(new ControllerChannel(
                "splashdam-heartbeat", raft::leader, cluster.sessionTimeoutMs() / 2, node.toControllers()));
        cleanEpoch = mayHaveLostRecords ? PreviousEpoch.NONE : previousEpoch.read();
        var request = Registration.request(config, raft.identity(), Uuid.randomUuid(), cleanEpoch);
        long epoch = Registration.send(request, channel, node.waiting(), cluster.sessionTimeoutMs());
        if (claimsAllRecords()) {
            previousEpoch.markRegistered(epoch);
        } else {
            previousEpoch.markRegisteredUnclean(epoch);
        }
        session = startSession(epoch, channel);
        MetadataImage image = node.waiting()
                .until(
                        raft.image().when(next -> next.cluster().brokerEpoch(config.nodeId()) == epoch),
                        "the metadata does not contain this broker yet");
        var directories = components.add(
                new DirectoryAssignment(image.cluster().broker(config.nodeId()), raft.image(), node.requests()));
        node.waiting().until(directories.start(image), "the replicas are not assigned to the new data directory yet");
        ClusterImage first = session().images().convert(image);
        if (claimsAllRecords() && !durability.isAllForced(first)) {
            previousEpoch.markDurability(false);
        }
        return first;
    }

    private Session startSession(long epoch, ControllerChannel channel) {
        var images = components.add(new ImageFeed(config, node.raft(), epoch));
        var lifecycle = new BrokerLifecycle(config.nodeId(), epoch, cluster.heartbeatIntervalMs());
        var heartbeats = components.add(new Heartbeats(lifecycle, channel, images::appliedOffset, this::onReplaced));
        heartbeats.sendNow();
        var _ = node.failure().thenRun(heartbeats::stop);
        var isrChannel = components.add(new ControllerChannel(
                "splashdam-alter-partition", node.raft()::leader, ISR_TIMEOUT_MS, node.toControllers()));
        return new Session(
                epoch,
                images,
                heartbeats,
                components.add(new IsrBatcher(config.nodeId(), epoch, isrChannel::sendOnce)),
                isrChannel);
    }

    private void onReplaced() {
        node.fail(
                "node.id=" + config.nodeId()
                        + " was unregistered, or another process has registered with it: make sure that only one node has this id, and start it again");
    }

    private Session session() {
        return Objects.requireNonNull(session, "Expected a registered broker, but register() has not returned");
    }

    @Override
    public boolean claimsAllRecords() {
        return cleanEpoch != PreviousEpoch.NONE;
    }

    @Override
    public LogRemoval.Reasons recordedRemovals() {
        return new RecordedRemovals(
                node.directory().metadata().path(), node.raft().image().get().offset());
    }

    @Override
    public Controller controller(Supplier<ClusterImage> published) {
        var controller = new ForwardingController(
                this::forward,
                published,
                producerIds::next,
                () -> node.raft().image().get().producerIds().nextProducerId());
        onImageApplied = controller::onImageApplied;
        return controller;
    }

    private CompletableFuture<ApiMessage> allocateProducerIds() {
        var request = new AllocateProducerIdsRequestData()
                .setBrokerId(config.nodeId())
                .setBrokerEpoch(session().epoch());
        return node.requests().send(new AllocateProducerIdsRequest.Builder(request));
    }

    @Override
    public void subscribe(MetadataListener listener) {
        MetadataListener recording = image -> {
            node.directory().markRecovered();
            previousEpoch.markDurability(durability.isAllForced(image));
            try {
                listener.onImage(image);
            } finally {
                onImageApplied.run();
            }
        };
        session().images().subscribe(recording, session().heartbeats()::sendNow);
    }

    @Override
    public CompletableFuture<Void> unfence(CompletableFuture<Void> precondition) {
        isAwaitingUnfence = true;
        CompletableFuture<Void> unfenced = CompletableFuture.allOf(
                precondition.thenCompose(ready -> session().heartbeats().unfence()),
                session().images().unfenced());
        var _ = node.aborted().thenAccept(reason -> unfenced.completeExceptionally(new IOException(reason)));

        return unfenced;
    }

    @Override
    public void alterPartition(IsrChange change, Consumer<IsrChange.Result> callback) {
        session().isr().alterPartition(change, callback);
    }

    @Override
    public void setAside(List<TopicIdPartition> replicas, boolean isAside, Runnable whenDone) {
        Uuid directory = isAside ? DirectoryId.LOST : node.raft().identity().requiredDirectoryId();
        var request = DirectoryAssignment.request(config.nodeId(), session().epoch(), directory, replicas);
        var _ = session()
                .isrChannel()
                .sendOnce(new AssignReplicasToDirsRequest.Builder(request))
                .whenCompleteAsync((response, failure) -> whenDone.run(), Thread::startVirtualThread);
    }

    @Override
    public CompletableFuture<ByteBuffer> forward(ByteBuffer request, @Nullable Caller caller) {
        return caller == null
                ? Forwarding.sendOwn(node.requests(), request)
                : Forwarding.sendFor(caller, node.requests(), request);
    }

    @Override
    public synchronized CompletableFuture<Void> controlledShutdown() {
        if (shutdown == null) {
            forgetEpoch();
            shutdown = session != null && cluster.isControlledShutdownEnabled()
                    ? session().heartbeats().shutDown(node.raft()::isMajorityStopped)
                    : CompletableFuture.completedFuture(null);
        }
        return shutdown;
    }

    /** A broker also shuts down when its disk has failed. From here on, only a clean shutdown keeps it eligible. */
    private void forgetEpoch() {
        try {
            previousEpoch.forget();
        } catch (IOException e) {
            log.warn("The epoch of this broker cannot be removed from the disk: {}", FailureText.of(e));
        }
    }

    @Override
    public void unsubscribe() {
        if (session != null) {
            session().images().close();
        }
    }

    @Override
    public void markCleanShutdown() throws IOException {
        if (session != null) {
            previousEpoch.markCleanShutdown();
        }
    }

    @Override
    public void setFenced(boolean isFenced) {
        session().heartbeats().setFenced(isFenced);
    }

    @Override
    public boolean hasSession() {
        return session != null && session().heartbeats().hasSession(cluster.sessionTimeoutMs());
    }

    @Override
    public MetricSource quorumMetrics() {
        return new QuorumMetrics(node.raft());
    }

    @Override
    public boolean isActiveController() {
        return node.raft().client().leaderAndEpoch().isLeader(config.nodeId());
    }

    @Override
    public CompletableFuture<String> failure() {
        return node.failure();
    }

    @Override
    public void close() {
        components.close();
    }
}

package io.splashdam.kraft.raft;

import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.kraft.concurrent.Components;
import io.splashdam.kraft.concurrent.KafkaThread;
import io.splashdam.kraft.formation.FirstVoters;
import io.splashdam.kraft.formation.NodeIdentity;
import io.splashdam.kraft.formation.QuorumDirectory;
import io.splashdam.kraft.rpc.NetworkClients;
import io.splashdam.kraft.rpc.Ports;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.server.login.ClientSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.loader.MetadataLoader;
import org.apache.kafka.image.publisher.SnapshotEmitter;
import org.apache.kafka.image.publisher.SnapshotGenerator;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaNetworkChannel;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.TimingWheelExpirationService;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.fault.LoggingFaultHandler;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.jspecify.annotations.Nullable;

/**
 * Runs Kafka's Raft client as a voter or an observer, replays its log, and writes snapshots. Thread-safe once started.
 */
public final class RaftNode {
    private static final String THREADS = "splashdam-raft-";

    /** The maximum time that a leader that shuts down waits for its successor. */
    private static final int RESIGN_TIMEOUT_MS = 1_000;

    private static final int POLLS_PER_ROUND = 50;
    private static final long MIN_ROUND_NS = 5_000_000;

    private final NodeIdentity identity;
    private final Uuid voterId;
    private final ListenerName listener;
    private final FaultHandler faults;
    private final Components components;
    private final LatestImage image = new LatestImage();
    private final AtomicReference<String> snapshotsDisabled = new AtomicReference<>();
    private final KafkaRaftClient<ApiMessageAndVersion> client;
    private final KnownVoters knownVoters;
    private final UnknownLeaderGuard unknownLeaders;
    private volatile boolean isAutoJoinEnabled;

    /**
     * Recovers the metadata log.
     *
     * @param faults is called if the node cannot continue
     * @param stop is called instead if the reason and the remedy are known
     * @param components receives all parts that must be closed
     */
    public RaftNode(
            ClusterConfig config,
            QuorumDirectory directory,
            ClientSecurity security,
            FaultHandler faults,
            Consumer<String> stop,
            Components components)
            throws IOException {
        this.faults = faults;
        this.components = components;
        identity = directory.identity();
        voterId = Objects.requireNonNull(directory.voterId());
        listener = new ListenerName(
                identity.controllers().values().iterator().next().name());
        knownVoters = new KnownVoters(directory, listener.value());
        var logSettings = new AbstractConfig(MetadataLogConfig.CONFIG_DEF, config.raftSettings(), false);
        MetadataFiles files = directory.metadata();
        RaftLog log = openLog(files.path(), new MetadataLogConfig(logSettings));
        client = createClient(config, security, files.checked(log, stop));
        components.add(client);
        // The log of a static quorum (kraft.version=0) does not contain the voters. Only Apache Kafka has such quorums.
        Map<Integer, InetSocketAddress> staticVoters = config.controllerListener() == null ? addresses() : Map.of();
        unknownLeaders = new UnknownLeaderGuard(client, listener, identity.nodeId());
        client.initialize(
                staticVoters, unknownLeaders.guard(files.votes(stop)), components.add(new Metrics()), ignored -> {});
        image.addListener(() -> knownVoters.update(voters()));
        registerLoader(logSettings);
    }

    private RaftLog openLog(Path directory, MetadataLogConfig config) throws IOException {
        var scheduler = new KafkaScheduler(1, true, THREADS + "scheduler-");
        scheduler.startup();
        components.onClose(scheduler::shutdown);
        return components.add(KafkaRaftLog.createLog(
                Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                Uuid.METADATA_TOPIC_ID,
                directory.toFile(),
                Time.SYSTEM,
                scheduler,
                config,
                identity.nodeId()));
    }

    private KafkaRaftClient<ApiMessageAndVersion> createClient(
            ClusterConfig config, ClientSecurity security, RaftLog log) {
        var quorum = new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, config.raftSettings(), false)) {
            @Override
            public boolean autoJoin() {
                return isAutoJoinEnabled;
            }
        };
        var expiration = new TimingWheelExpirationService(components.add(new SystemTimer(THREADS + "expiration")));
        components.onClose(expiration::shutdown);
        var connections = NetworkClients.create(THREADS + identity.nodeId(), quorum.requestTimeoutMs(), security);
        var network = new KafkaNetworkChannel(
                new KafkaThread(THREADS + "outbound", new Progress(connections::wakeup), components),
                listener,
                connections,
                quorum.requestTimeoutMs(),
                "splashdam-raft");
        network.start();
        var channel = components.add(
                new LeaderWatch(new LeaderSearch(network, knownVoters), knownVoters.ids(), quorum, Time.SYSTEM));
        ListenerConfig own = config.controllerListener();
        var created = new KafkaRaftClient<>(
                OptionalInt.of(identity.nodeId()),
                voterId,
                MetadataRecordSerde.INSTANCE,
                channel,
                log,
                Time.SYSTEM,
                expiration,
                new NodeLogContext(identity.nodeId()),
                own != null,
                identity.requiredClusterId(),
                addresses().values(),
                own == null ? Endpoints.empty() : FirstVoters.endpoints(own.advertised()),
                Feature.KRAFT_VERSION.supportedVersionRange(),
                quorum);
        if (own != null) {
            channel.watch(created);
        }
        return created;
    }

    private Map<Integer, InetSocketAddress> addresses() {
        Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
        identity.controllers()
                .forEach((id, address) ->
                        addresses.put(id, InetSocketAddress.createUnresolved(address.host(), address.port())));
        return addresses;
    }

    private void registerLoader(AbstractConfig settings) {
        int nodeId = identity.nodeId();
        var snapshots = new SnapshotGenerator.Builder(new SnapshotEmitter.Builder()
                        .setNodeId(nodeId)
                        .setRaftClient(client)
                        .build())
                .setNodeId(nodeId)
                .setThreadNamePrefix(THREADS)
                .setFaultHandler(new LoggingFaultHandler("metadata snapshot", () -> {}))
                .setDisabledReason(snapshotsDisabled)
                .setMaxBytesSinceLastSnapshot(
                        settings.getLong(MetadataLogConfig.METADATA_SNAPSHOT_MAX_NEW_RECORD_BYTES_CONFIG))
                .setMaxTimeSinceLastSnapshotNs(TimeUnit.MILLISECONDS.toNanos(
                        settings.getLong(MetadataLogConfig.METADATA_SNAPSHOT_MAX_INTERVAL_MS_CONFIG)))
                .build();
        var loader = components.add(new MetadataLoader.Builder()
                .setNodeId(nodeId)
                .setThreadNamePrefix(THREADS)
                .setTime(new KafkaThread(
                        THREADS + "metadata-loader",
                        new Progress(Trait.IDLE_WHEN_PARKED, Trait.LONG_STEPS),
                        components))
                .setFaultHandler(this::onLoadFault)
                .setHighWaterMarkAccessor(client::highWatermark)
                .build());
        // The loader closes its publishers.
        loader.installPublishers(List.of(image, snapshots)).join();
        client.register(loader);
    }

    /**
     * The loader skips a record that it cannot replay. Its later images are wrong, and must be neither used nor stored.
     */
    private RuntimeException onLoadFault(String message, @Nullable Throwable cause) {
        snapshotsDisabled.set(message);
        image.freeze();
        return faults.handleFault(message, cause);
    }

    /** Starts the thread of the Raft client. A leader resigns when the components are closed. */
    public void start() {
        var progress = new Progress(Trait.IDLE_WHEN_PARKED);
        components.supervise(progress);
        Thread thread = progress.newThread(THREADS + "io", true, this::poll);
        thread.start();
        components.onClose(() -> {
            var _ = client.shutdown(isMajorityStopped(true) ? 0 : RESIGN_TIMEOUT_MS);
            thread.join();
        });
    }

    private void poll() {
        try {
            while (client.isRunning()) {
                pollRound();
            }
        } catch (RuntimeException | Error e) {
            var _ = faults.handleFault("the metadata log cannot be replicated", e);
        }
    }

    /**
     * Limits the rate of polls. An observer whose leader is gone never blocks in them, and would occupy a whole core.
     */
    private void pollRound() {
        long startNs = System.nanoTime();
        for (int i = 0; i < POLLS_PER_ROUND && client.isRunning(); i++) {
            Progress.advance();
            client.poll();
        }
        LockSupport.parkNanos(MIN_ROUND_NS - (System.nanoTime() - startNs));
    }

    /** Sets whether this controller asks the leader to become a voter whenever it is none. Initially it does not. */
    public void setAutoJoin(boolean isEnabled) {
        isAutoJoinEnabled = isEnabled;
    }

    /** Returns the ids of this node and its cluster. */
    public NodeIdentity identity() {
        return identity;
    }

    /** Returns the directory id with which this node votes. After damage, it differs from that of the broker's logs. */
    public Uuid voterId() {
        return voterId;
    }

    /** Returns Kafka's Raft client. */
    public KafkaRaftClient<ApiMessageAndVersion> client() {
        return client;
    }

    /** Returns the committed metadata. */
    public LatestImage image() {
        return image;
    }

    /** Passes a request of the Raft protocol to the client. */
    public CompletableFuture<ApiMessage> handle(RequestHeader header, ApiMessage request) {
        var inbound = new RaftRequest.Inbound(
                listener, header.correlationId(), header.apiVersion(), request, Time.SYSTEM.milliseconds());
        return unknownLeaders.handle(inbound).toCompletableFuture();
    }

    /** Returns the active controller, or nothing during an election. */
    public Optional<Node> leader() {
        OptionalInt id = client.leaderAndEpoch().leaderId();
        return id.isPresent() ? client.voterNode(id.getAsInt(), listener) : Optional.empty();
    }

    /** Returns the current voters. The client does not list them, so all known controllers are looked up. */
    public List<Node> voters() {
        Set<Integer> ids = new TreeSet<>(identity.controllers().keySet());
        ids.addAll(image.get().cluster().controllers().keySet());
        return ids.stream()
                .flatMap(id -> client.voterNode(id, listener).stream())
                .toList();
    }

    /** Returns whether so many voters refuse connections that nothing can be committed. Blocks while it connects. */
    public boolean isMajorityStopped() {
        return isMajorityStopped(false);
    }

    private boolean isMajorityStopped(boolean isStopping) {
        List<Node> voters = voters();
        long stopped = voters.stream()
                .filter(voter ->
                        voter.id() == identity.nodeId() ? isStopping : Ports.probe(voter) == Ports.State.REFUSED)
                .count();
        return 2 * stopped >= voters.size();
    }
}

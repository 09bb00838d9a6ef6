package io.splashdam.kraft.simulation;

import static io.splashdam.broker.simulation.cluster.Controllers.CLUSTER_ID;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import io.splashdam.kraft.controller.Controllers;
import io.splashdam.kraft.formation.FirstVoters;
import io.splashdam.kraft.raft.LeaderWatch;
import io.splashdam.kraft.raft.UnknownLeaderGuard;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.jspecify.annotations.Nullable;

/** Runs one process with Kafka's Raft client and controller, with the settings and the {@link LeaderWatch} of a real node. */
final class SimulatedController {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final int FETCH_WAIT_MS = 250;

    final SimulatedProcess process;
    final MemoryRaftStorage storage;
    final KafkaRaftClient<ApiMessageAndVersion> raft;
    final QuorumController controller;

    private final SimulatedQuorum quorum;
    private final SimulatedTime clock;
    private final UnknownLeaderGuard unknownLeaders;

    /** The requests of the current poll, sorted by receiver, because Kafka's order differs between JVMs. */
    private final Map<Integer, List<Runnable>> outbox = new TreeMap<>();

    SimulatedController(SimulatedQuorum quorum, BrokerConfig config, MemoryRaftStorage storage) {
        this.quorum = quorum;
        this.storage = storage;
        process = quorum.network.startProcess(config.nodeId());
        clock = new SimulatedTime(process);
        raft = createRaft(config.cluster());
        unknownLeaders = new UnknownLeaderGuard(raft, LISTENER, process.host());
        raft.initialize(Map.of(), unknownLeaders.guard(storage), new Metrics(clock), ignored -> {});
        try {
            controller = Controllers.builder(config, CLUSTER_ID, raft, clock, this::onFault)
                    .setNonFatalFaultHandler(this::onFault)
                    .build();
        } catch (Exception e) {
            throw new AssertionError("Expected the controller to start", e);
        }
    }

    private KafkaRaftClient<ApiMessageAndVersion> createRaft(ClusterConfig cluster) {
        var settings = new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, cluster.raftSettings(), false));
        var channel = new LeaderWatch(new Channel(), SimulatedQuorum.HOSTS, settings, clock);
        var client = newClient(
                OptionalInt.of(process.host()),
                storage.directoryId,
                MetadataRecordSerde.INSTANCE,
                channel,
                new RaftPolling(process, this::poll),
                storage,
                new SmallBuffers(),
                clock,
                clock,
                FETCH_WAIT_MS,
                true,
                CLUSTER_ID,
                cluster.voters().values().stream()
                        .map(each -> InetSocketAddress.createUnresolved(each.host(), each.port()))
                        .toList(),
                FirstVoters.endpoints(cluster.controllerListener().advertised()),
                Feature.KRAFT_VERSION.supportedVersionRange(),
                new LogContext("[controller " + process.host() + "] "),
                quorum.time.random(),
                settings);
        channel.watch(client);

        return client;
    }

    private void poll() {
        raft.poll();
        outbox.values().forEach(requests -> requests.forEach(Runnable::run));
        outbox.clear();
    }

    /** The constructor that takes a message queue and random numbers is not public. */
    @SuppressWarnings("unchecked")
    private static KafkaRaftClient<ApiMessageAndVersion> newClient(Object... arguments) {
        var constructor = Stream.of(KafkaRaftClient.class.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        constructor.setAccessible(true);
        try {
            return (KafkaRaftClient<ApiMessageAndVersion>) constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Expected to create a Raft client", e);
        }
    }

    /** Fails in a step of its own, because the controller catches all exceptions. */
    private RuntimeException onFault(String message, @Nullable Throwable cause) {
        var fault = new IllegalStateException(
                "Expected no fault of controller " + process.host() + ", but: " + message, cause);
        quorum.time.after(0, () -> {
            throw fault;
        });
        return fault;
    }

    private CompletionStage<ApiMessage> handle(RaftRequest.Outbound request) {
        if (request.data() instanceof ApiVersionsRequestData) {
            var versions = new ApiVersionsResponseData();
            versions.supportedFeatures()
                    .add(new ApiVersionsResponseData.SupportedFeatureKey()
                            .setName(KRaftVersion.FEATURE_NAME)
                            .setMaxVersion(KRaftVersion.KRAFT_VERSION_1.featureLevel()));
            return CompletableFuture.completedStage(versions);
        }
        short version = ApiKeys.forId(request.data().apiKey()).latestVersion();
        return unknownLeaders.handle(new RaftRequest.Inbound(
                LISTENER, request.correlationId(), version, request.data(), clock.milliseconds()));
    }

    /** The port of a controller is its host number. */
    private final class Channel implements NetworkChannel {
        private int nextCorrelationId;

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            CompletableFuture<ApiMessage> response = new CompletableFuture<>();
            int host = request.destination().port();
            Runnable call = () -> quorum.network.<ApiMessage>call(
                    process,
                    host,
                    reply -> quorum.node(host).handle(request).thenAccept(reply),
                    response::complete,
                    () -> response.complete(RaftUtil.errorResponse(
                            ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE)));
            outbox.computeIfAbsent(host, each -> new ArrayList<>()).add(call);
            return response.thenApply(
                    data -> new RaftResponse.Inbound(request.correlationId(), data, request.destination()));
        }

        @Override
        public int newCorrelationId() {
            return nextCorrelationId++;
        }

        @Override
        public ListenerName listenerName() {
            return LISTENER;
        }

        @Override
        public void close() {}
    }

    /** The Raft client requests 8 MiB for each batch, but enlarges a buffer that is too small. */
    private static final class SmallBuffers implements MemoryPool {
        @Override
        public ByteBuffer tryAllocate(int bytes) {
            return ByteBuffer.allocate(1_024);
        }

        @Override
        public void release(ByteBuffer buffer) {}

        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public long availableMemory() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isOutOfMemory() {
            return false;
        }
    }
}

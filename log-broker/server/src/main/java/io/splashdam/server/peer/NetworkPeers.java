package io.splashdam.server.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ReplicationConfig;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.follower.LeaderConnection;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.ReplicaLog;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.login.NodeAuthentication;
import io.splashdam.server.net.Buffers;
import io.splashdam.server.net.EventLoops;
import io.splashdam.server.wire.TaggedFields;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Connects to other brokers at the addresses that the metadata has for them. Thread-safe. */
public final class NetworkPeers implements Peers, Supervised {
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final short DESCRIBE_LOG_DIRS_VERSION = 3;
    private static final short LIST_GROUPS_VERSION = 4;

    private final int nodeId;
    private final ReplicationConfig replication;
    private final String listener;
    private final ClientSecurity security;
    private final Map<String, String> clientSettings;
    private final Supplier<ClusterImage> image;
    private final EventLoops loops;
    private final Bootstrap bootstrap;
    private final Map<Destination, PeerConnection> shared = new ConcurrentHashMap<>();

    /** Looking up a host name may block, which must not delay the other connections. Idle threads end by themselves. */
    private final Executor resolver =
            Executors.newCachedThreadPool(new DefaultThreadFactory("splashdam-resolver", true));

    /** Each API has its own connection, because a response that waits for replication delays all later ones. */
    private record Destination(int brokerId, short apiKey) {}

    /** Provides the implementation to the broker. */
    public static final class Provider implements Peers.Factory {
        @Override
        public Peers open(
                BrokerConfig config, String listener, Supplier<ClusterImage> image, Authentication authentication)
                throws IOException {
            return new NetworkPeers(
                    config,
                    listener,
                    image,
                    config.authentication().isEnabled()
                            ? ((NodeAuthentication) authentication).client(listener)
                            : ClientSecurity.PLAINTEXT);
        }
    }

    private NetworkPeers(BrokerConfig config, String listener, Supplier<ClusterImage> image, ClientSecurity security) {
        this.security = security;
        this.clientSettings = config.authentication().clientSettings(listener);
        this.nodeId = config.nodeId();
        this.replication = config.replication();
        this.listener = listener;
        this.image = image;
        boolean hasEpoll = Epoll.isAvailable();
        loops = new EventLoops("splashdam-peer", config.network().limits().threads(), hasEpoll);
        bootstrap = new Bootstrap()
                .channel(hasEpoll ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, Buffers.pool())
                .option(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(4 << 10, 16 << 10, 2 << 20))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
    }

    @Override
    public LeaderConnection connectToLeader(int leaderId, long brokerEpoch) {
        return new FetchConnection(connect(leaderId), nodeId, brokerEpoch, replication);
    }

    @Override
    public void ping(int brokerId) {
        var request = new FetchRequestData().setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(nodeId));
        var _ = send(brokerId, request, FetchConnection.FETCH_VERSION);
    }

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> writeTxnMarkers(
            int brokerId, List<Markers> markers) {
        return send(brokerId, TransactionMessages.writeMarkers(markers), TransactionMessages.WRITE_MARKERS_VERSION)
                .thenApply(response -> TransactionMessages.results(markers, (WriteTxnMarkersResponseData) response));
    }

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> addPartitionsToTxn(
            int brokerId, List<AddPartitionsRequest> transactions) {
        return send(
                        brokerId,
                        TransactionMessages.addPartitions(transactions),
                        TransactionMessages.ADD_PARTITIONS_VERSION)
                .thenApply(response ->
                        TransactionMessages.results(transactions, (AddPartitionsToTxnResponseData) response));
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, SharePersister.Result>> sendShareState(
            int brokerId, List<StateRequest> requests) {
        StateRequest first = requests.get(0);
        return send(brokerId, ShareStateRequests.encode(requests), ShareStateRequests.version(first))
                .thenApply(response -> ShareStateResponses.decode(first.key().groupId(), response));
    }

    @Override
    public CompletableFuture<OptionalLong> wallClockOf(int brokerId) {
        var request = new DescribeClusterRequestData();
        TaggedFields.add(request, WALL_CLOCK_TAG, new byte[0]);
        return send(brokerId, request, (short) 0)
                .thenApply(response -> TaggedFields.find(response, WALL_CLOCK_TAG).stream()
                        .mapToLong(field -> ByteBuffer.wrap(field).getLong())
                        .findAny());
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ReplicaLog>> logsOf(
            int brokerId, Map<TopicIdPartition, Integer> leaderEpochs) {
        return send(brokerId, ReplicaLogMessages.request(nodeId, leaderEpochs), ReplicaLogMessages.VERSION)
                .thenApply(response ->
                        ReplicaLogMessages.logs(leaderEpochs.keySet(), (OffsetForLeaderEpochResponseData) response));
    }

    @Override
    public CompletableFuture<Optional<byte[]>> callConsole(int brokerId, byte[] call) {
        var request = new DescribeLogDirsRequestData();
        TaggedFields.add(request, CONSOLE_TAG, call);
        return send(brokerId, request, DESCRIBE_LOG_DIRS_VERSION)
                .thenApply(response -> TaggedFields.find(response, CONSOLE_TAG));
    }

    @Override
    public CompletableFuture<Long> lowestPermanentOffset(
            int brokerId, List<Integer> shards, String topic, int partition) {
        // A broker that ignores the tag finds no group in this state.
        var request = new ListGroupsRequestData().setStatesFilter(List.of("Dead"));
        var field = ByteBuffer.allocate(Integer.BYTES * (2 + shards.size()) + topic.length())
                .putInt(shards.size());
        shards.forEach(field::putInt);
        TaggedFields.add(
                request,
                READERS_TAG,
                field.putInt(partition)
                        .put(topic.getBytes(StandardCharsets.US_ASCII))
                        .array());
        return send(brokerId, request, LIST_GROUPS_VERSION)
                .thenApply(response -> TaggedFields.find(response, READERS_TAG)
                        .map(offset -> ByteBuffer.wrap(offset).getLong())
                        .orElse(Long.MAX_VALUE));
    }

    @Override
    public BrokerRequests clientRequests() {
        return new ClientRequests(this, clientSettings);
    }

    /** Returns the addresses of all registered brokers. */
    List<Node> addresses() {
        return Objects.requireNonNull(image.get().membership()).brokers().values().stream()
                .map(broker -> broker.listeners().get(listener))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Sends a request whose response has no records. Fails with an {@link IOException} if the broker is offline or does not
     * respond in time. The request is not repeated.
     */
    CompletableFuture<ApiMessage> send(int brokerId, ApiMessage request, short maxVersion) {
        return send(brokerId, request, maxVersion, response -> response);
    }

    /** Sends a request, and converts its response while the records in it are still valid. */
    <T> CompletableFuture<T> send(int brokerId, ApiMessage request, short maxVersion, Function<ApiMessage, T> convert) {
        CompletableFuture<ApiMessage> future = new CompletableFuture<>();
        CompletableFuture<T> converted = future.thenApply(convert);
        shared.compute(
                        new Destination(brokerId, request.apiKey()),
                        (to, known) -> known == null || known.isClosed() ? connect(brokerId) : known)
                .send(new PeerConnection.Request(
                        request,
                        maxVersion,
                        (response, frame) -> future.complete(response),
                        reason -> future.completeExceptionally(new IOException("broker " + brokerId + ": " + reason))));
        return converted;
    }

    private PeerConnection connect(int brokerId) {
        BrokerImage broker = image.get().broker(brokerId);
        Node address = broker == null ? null : broker.listeners().get(listener);
        PeerConnection connection =
                new PeerConnection(loops.next(), "broker-" + nodeId, security, () -> isOnline(broker));
        if (address == null) {
            connection.close("the broker has no listener " + listener + "; check inter.broker.listener.name");
        } else {
            resolver.execute(
                    () -> connection.connect(bootstrap, new InetSocketAddress(address.host(), address.port())));
        }
        return connection;
    }

    private boolean isOnline(@Nullable BrokerImage connected) {
        if (connected == null) {
            return false;
        }
        BrokerImage current = image.get().broker(connected.id());
        return current != null && current.epoch() == connected.epoch() && !current.isFenced();
    }

    @Override
    public List<Progress> threads() {
        return loops.threads();
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}

package io.splashdam.broker.coordinator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.GroupCoordinatorFixture;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.routing.SharePeers;
import io.splashdam.broker.coordinator.routing.TransactionPeers;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.partition.LeaderServices;
import io.splashdam.broker.partition.NewProducers;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.replication.FollowerFetch;
import io.splashdam.broker.replication.ReplicationWindow;
import io.splashdam.broker.replication.Watermarks;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.RingLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Broker 1 of a cluster, with real logs and coordinators on the test's thread. The test plays the controller and the
 * other brokers. Each topic has one partition with the replicas 1, 2 and 3, of which 1 and 2 are in sync.
 */
final class CoordinatorNode implements TransactionPeers, SharePeers, AutoCloseable {
    static final TopicPartition OFFSETS = new TopicPartition(ClusterImage.OFFSETS_TOPIC, 0);
    static final TopicPartition STATES = new TopicPartition(ClusterImage.TRANSACTIONS_TOPIC, 0);
    static final TopicPartition A = new TopicPartition("a", 0);
    static final TopicPartition B = new TopicPartition("b", 0);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);
    private static final int MIN_ISR = 2;

    final Queue<Sent<Markers>> sentMarkers = new ArrayDeque<>();
    final Queue<Sent<AddPartitionsRequest>> sentVerifications = new ArrayDeque<>();
    final BlockingQueue<SentShareState> sentShareState = new LinkedBlockingQueue<>();
    final Coordinators coordinators;
    final InlineRing ring;
    final InstantSource clock = InstantSource.fixed(Instant.EPOCH);
    boolean isFollowerFetching = true;

    private final LogDirectory directory;
    final Budget producers = new Budget("max.producer.states", 64, refusal -> {});
    private final Partitions partitions = new Partitions(new NewProducers(producers, () -> 1_000));
    private ClusterImage image = ClusterImage.ofCluster(
            "c",
            1,
            new Membership(0, Map.of(), 3),
            List.of(),
            Map.of(),
            Map.of(),
            ClusterImage.empty("c", 1).features());
    private long nowMs;
    private long nextProducerId;
    private int epoch;

    /** A request to another broker. */
    record Sent<Q>(int brokerId, List<Q> batch, CompletableFuture<List<Map<TopicPartition, ErrorCode>>> response) {}

    /** A request to the share coordinator of another broker. */
    record SentShareState(
            int brokerId,
            List<StateRequest> requests,
            CompletableFuture<Map<SharePartitionKey, SharePersister.Result>> response) {}

    CoordinatorNode() {
        try {
            directory = LogDirectory.open(new MemoryDisk(), new LogDirectoryConfig(1, 4 << 20), clock, new Random(1));
            directory.recover(Map.of(), id -> true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ring = InlineRing.immediate(directory, RingLimits.of(64, 16 << 20), clock);
        coordinators = Coordinators.ofCluster(
                new Coordinators.Components(
                        BrokerConfig.defaults(),
                        () -> image,
                        partitions,
                        ring,
                        clock,
                        new Random(1),
                        () -> CompletableFuture.completedFuture(nextProducerId++),
                        GroupListener.NONE,
                        Budgets.unlimited(),
                        GroupCoordinatorFixture.swapFile()),
                this,
                CompletableFuture::new);
    }

    // ---- the controller

    /** Starts a new leader epoch and returns it. Creates the topic if it does not exist. */
    int elect(TopicPartition name, int leader) {
        epoch++;
        PartitionImage state = new PartitionImage(REPLICAS, List.of(1, 2), leader, epoch, epoch);
        Partition former = image.topic(name.topic()) == null ? create(name) : partition(name);
        former.close();
        if (former.isLeader()) {
            coordinators.onResigned(former);
        }
        publish(image.withTopic(new TopicImage(former.topicId(), name.topic(), Map.of(), List.of(state))));
        if (leader == 1) {
            LeaderServices services = new LeaderServices(
                    (change, reply) -> {},
                    id -> new BrokerImage(id, 1, Map.of(), null, false, false),
                    () -> nowMs,
                    30_000,
                    new Backpressure(ReplicationWindow.Limits.of(30_000, 1 << 20, 10 << 20), () -> nowMs));
            partitions.put(Partition.leader(former.log(), state, MIN_ISR, former.committed(), services));
            coordinators.onElected(partition(name));
        } else {
            partitions.put(Partition.follower(former.log(), epoch, former.committed()));
        }
        run();
        return epoch;
    }

    private Partition create(TopicPartition name) {
        try {
            PartitionLog log = directory.create(
                    new TopicIdPartition(new UUID(1, epoch), name.topic(), 0),
                    TopicConfig.defaults().toLogConfig());
            return Partition.follower(log, -1, new Watermarks.Committed(0, 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void setIsr(TopicPartition name, Integer... isr) {
        Partition leader = partition(name);
        leader.leadership()
                .update(new PartitionImage(REPLICAS, List.of(isr), 1, leader.leaderEpoch(), ++epoch), MIN_ISR);
    }

    void delete(TopicPartition name) {
        publish(image.withoutTopic(partition(name).topicId()));
    }

    private void publish(ClusterImage next) {
        image = next;
        coordinators.onMetadataChanged();
    }

    Partition partition(TopicPartition name) {
        return partitions.of(image.topic(name.topic()).id(), 0);
    }

    // ---- the other brokers

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> writeTxnMarkers(
            int brokerId, List<Markers> markers) {
        return record(sentMarkers, brokerId, markers);
    }

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> addPartitionsToTxn(
            int brokerId, List<AddPartitionsRequest> transactions) {
        return record(sentVerifications, brokerId, transactions);
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, SharePersister.Result>> sendShareState(
            int brokerId, List<StateRequest> requests) {
        SentShareState sent = new SentShareState(brokerId, requests, new CompletableFuture<>());
        sentShareState.add(sent);
        return sent.response();
    }

    private static <Q> CompletableFuture<List<Map<TopicPartition, ErrorCode>>> record(
            Queue<Sent<Q>> queue, int brokerId, List<Q> batch) {
        Sent<Q> sent = new Sent<>(brokerId, batch, new CompletableFuture<>());
        queue.add(sent);
        return sent.response();
    }

    /** Answers all elements of a request in the same way. */
    void respond(Sent<?> request, Map<TopicPartition, ErrorCode> errors) {
        request.response().complete(Collections.nCopies(request.batch().size(), errors));
        run();
    }

    private void fetchAsFollower() {
        for (Partition each : partitions.all()) {
            if (isFollowerFetching && each.isLeader()) {
                each.leadership().onFetch(new FollowerFetch(2, 1, each.flushedEnd(), 0));
            }
        }
    }

    // ---- time and requests

    void run() {
        do {
            fetchAsFollower();
        } while (coordinators.doWork(new ClockReading(nowMs, nowMs)) > 0);
    }

    void advance(long ms) {
        nowMs += ms;
        run();
    }

    <R> CompletableFuture<R> send(CompletionStage<R> request) {
        run();
        return request.toCompletableFuture();
    }

    <R> R answer(CompletionStage<R> request) {
        assertThat(send(request)).isCompleted();
        return request.toCompletableFuture().join();
    }

    /** Returns a request of the group {@code g} that commits an offset of {@link #A}. */
    CommitRequest commitRequest(long offset) {
        return new CommitRequest(
                "g",
                -1,
                "",
                null,
                -1,
                List.of(new PartitionCommit(A.topic(), partition(A).topicId(), 0, offset, -1, "")));
    }

    FetchOffsetsResponse fetchOffsets() {
        return answer(coordinators.groups().fetchOffsets(FetchOffsetsRequest.of("g", null)));
    }

    List<Long> committedOffsets() {
        FetchOffsetsResponse response = fetchOffsets();
        assertThat(response.error()).isEqualTo(ErrorCode.NONE);
        return response.offsets().stream().map(each -> each.offset()).toList();
    }

    @Override
    public void close() throws IOException {
        assertThat(coordinators.groups().unexpectedErrors()).isZero();
        assertThat(coordinators.transactions().unexpectedErrors()).isZero();
        assertThat(coordinators.shares().unexpectedErrors()).isZero();
        coordinators.close();
        ring.close();
        directory.close();
    }
}

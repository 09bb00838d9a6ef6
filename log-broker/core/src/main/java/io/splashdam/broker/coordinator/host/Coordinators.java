package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Coordinator;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.routing.Leaders;
import io.splashdam.broker.coordinator.routing.MarkerRouter;
import io.splashdam.broker.coordinator.routing.SharePeers;
import io.splashdam.broker.coordinator.routing.ShareStateRouter;
import io.splashdam.broker.coordinator.routing.TransactionMarkers;
import io.splashdam.broker.coordinator.routing.TransactionPeers;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.routing.VerificationGuards;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.partition.LeadershipListener;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.Supervised;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Connects the group, transaction and share coordinators to the partitions of a broker, and to other brokers.
 * The leader of a partition of an internal topic is the coordinator for the keys in it.
 *
 * <p>Thread-safe. The coordinators run on their own threads after {@link #start}. A simulation calls {@link #doWork}
 * instead.
 */
public final class Coordinators implements LeadershipListener, AutoCloseable {
    private final Components broker;
    private final Leaders leaders;
    private final GroupCoordinator groups;
    private final TransactionCoordinator transactions;
    private final TransactionMarkers markers;
    private final MarkerRouter router;
    private final TransactionVerifier verifier;
    private final ShareCoordinator shares;
    private final ShareStateRouter shareRouter;

    /** Whether a single node has elected its share coordinator, which it does when the state topic exists. */
    private final AtomicBoolean hasShareShards = new AtomicBoolean();

    /**
     * Holds the parts of a broker that coordinators use.
     *
     * @param image returns the published metadata
     * @param random generates member ids
     * @param producerIds returns a new producer id with each call
     */
    public record Components(
            BrokerConfig config,
            Supplier<ClusterImage> image,
            Partitions partitions,
            Ring ring,
            InstantSource clock,
            RandomGenerator random,
            Supplier<? extends CompletionStage<Long>> producerIds,
            GroupListener groupListener,
            Budgets budgets,
            SwapFile swapFile) {}

    private Coordinators(
            Components broker,
            ShardPartitioner ofGroups,
            ShardPartitioner ofTransactions,
            @Nullable TransactionPeers peers,
            @Nullable SharePeers sharePeers,
            Supplier<? extends CompletionStage<?>> createShareTopic) {
        this.broker = broker;
        int maxBatchBytes = TopicConfig.defaults().maxMessageBytes();
        VerificationGuards guards = new VerificationGuards();
        leaders = new Leaders(broker.image(), broker.partitions());
        shares = new ShareCoordinator(
                broker.config().shareCoordinator(),
                maxBatchBytes,
                broker.image(),
                broker.budgets().shareState());
        shareRouter = new ShareStateRouter(
                leaders,
                shares,
                sharePeers,
                createShareTopic,
                delayMs -> CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run));
        groups = new GroupCoordinator(
                broker.config().group(),
                ofGroups,
                maxBatchBytes,
                broker.random(),
                broker.groupListener(),
                broker.image(),
                broker.budgets(),
                broker.swapFile(),
                shareRouter);
        markers = new TransactionMarkers(leaders, guards, broker.ring(), groups, broker.clock());
        router = new MarkerRouter(leaders, markers, peers);
        transactions = new TransactionCoordinator(
                broker.config().transaction(),
                ofTransactions,
                maxBatchBytes,
                router,
                broker.producerIds(),
                () -> broker.image().get().features().transactionVersion() >= TransactionVersion.VERSION_2,
                new TransactionEvents(),
                broker.budgets().transactions());
        verifier = new TransactionVerifier(leaders, guards, broker.ring(), groups, transactions, peers);
    }

    /**
     * Creates the coordinators of a cluster node. They have no shards until {@link #onElected} is called.
     *
     * @param createShareTopic creates {@code __share_group_state} unless it exists
     */
    public static <P extends TransactionPeers & SharePeers> Coordinators ofCluster(
            Components broker, P peers, Supplier<? extends CompletionStage<?>> createShareTopic) {
        return new Coordinators(
                broker,
                ShardPartitioner.ofCluster(broker.image(), ClusterImage.OFFSETS_TOPIC),
                ShardPartitioner.ofCluster(broker.image(), ClusterImage.TRANSACTIONS_TOPIC),
                peers,
                peers,
                createShareTopic);
    }

    /** Creates the coordinators of a single node. They have all shards, and create their topics at the first write. */
    public static Coordinators ofSingleNode(Components broker, Topics topics) {
        ClusterImage image = broker.image().get();
        TopicImage offsets = image.topic(ClusterImage.OFFSETS_TOPIC);
        TopicImage states = image.topic(ClusterImage.TRANSACTIONS_TOPIC);
        int groupShards = offsets == null ? broker.config().group().offsetsTopicPartitions() : offsets.partitions();
        int transactionShards = states == null ? broker.config().transaction().topicPartitions() : states.partitions();
        Coordinators all = new Coordinators(
                broker,
                ShardPartitioner.of(groupShards),
                ShardPartitioner.of(transactionShards),
                null,
                null,
                topics::findOrCreateShareState);
        ShardLog offsetsLog = all.singleNodeLog(ClusterImage.OFFSETS_TOPIC, topics::findOrCreateOffsets);
        for (int number = 0; number < groupShards; number++) {
            all.groups.elect(number, offsets == null ? 0 : image.leaderEpoch(offsets), offsetsLog);
        }
        ShardLog statesLog = all.singleNodeLog(ClusterImage.TRANSACTIONS_TOPIC, topics::findOrCreateTransactions);
        for (int number = 0; number < transactionShards; number++) {
            all.transactions.elect(number, states == null ? 0 : image.leaderEpoch(states), statesLog);
        }
        all.electShareShardsOfSingleNode();
        return all;
    }

    private void electShareShardsOfSingleNode() {
        ClusterImage image = broker.image().get();
        TopicImage topic = image.topic(ClusterImage.SHARE_STATE_TOPIC);
        if (image.isCluster() || topic == null || hasShareShards.getAndSet(true)) {
            return;
        }
        ShardLog log = new InternalTopicLog(
                number -> leaders.local(new TopicPartition(topic.name(), number)),
                broker.ring(),
                broker.clock(),
                () -> CompletableFuture.completedFuture(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        for (int number = 0; number < topic.partitions(); number++) {
            shares.elect(number, image.leaderEpoch(topic), log);
        }
    }

    private ShardLog singleNodeLog(String topic, Supplier<CompletionStage<Controller.Outcome>> create) {
        return new InternalTopicLog(
                number -> leaders.local(new TopicPartition(topic, number)),
                broker.ring(),
                broker.clock(),
                () -> create.get().thenApply(Controller.Outcome::error));
    }

    /** Starts one thread for each coordinator, and returns them. That of the share coordinator waits for its topic. */
    public List<Supervised> start(Supplier<ClockReading> clock) {
        return List.of(groups.start(clock), transactions.start(clock), shares.startWhenElected(clock));
    }

    /** Runs one step of all coordinators on the caller's thread. Returns the number of things done. */
    public int doWork(ClockReading now) {
        return groups.doWork(now) + transactions.doWork(now) + shares.doWork(now);
    }

    /** Must be called after the image with the election has been published: shards take missing topics as deleted. */
    @Override
    public void onElected(Partition partition) {
        Coordinator coordinator = coordinatorOf(partition);
        if (coordinator != null) {
            ShardLog log = new ReplicatedShardLog(partition, broker.ring(), broker.clock());
            coordinator.elect(partition.number(), partition.leaderEpoch(), log);
        }
    }

    @Override
    public void onResigned(Partition partition) {
        Coordinator coordinator = coordinatorOf(partition);
        if (coordinator != null) {
            coordinator.resign(partition.number());
        }
    }

    private @Nullable Coordinator coordinatorOf(Partition partition) {
        return switch (partition.topic()) {
            case ClusterImage.OFFSETS_TOPIC -> groups;
            case ClusterImage.TRANSACTIONS_TOPIC -> transactions;
            case ClusterImage.SHARE_STATE_TOPIC -> shares;
            default -> null;
        };
    }

    /** Deletes the offsets and the share state of a topic. Must be called after an image without it has been published. */
    public void onTopicDeleted(String topic) {
        groups.admin().onTopicDeleted(topic);
        shares.onTopicDeleted();
    }

    /** Stops waiting for brokers that are no longer leaders. Must be called after each image has been published. */
    public void onMetadataChanged() {
        router.onMetadataChanged();
        verifier.onMetadataChanged();
        shareRouter.onMetadataChanged();
        electShareShardsOfSingleNode();
    }

    /** Returns the group coordinator. */
    public GroupCoordinator groups() {
        return groups;
    }

    /** Returns the transaction coordinator. */
    public TransactionCoordinator transactions() {
        return transactions;
    }

    /** Returns the share coordinator of this broker. */
    public ShareCoordinator shares() {
        return shares;
    }

    /** Returns the access to the share coordinators of all brokers. */
    public SharePersister sharePersister() {
        return shareRouter;
    }

    /** Returns the writer of markers for the partitions that this broker leads. */
    public MarkerWriter markers() {
        return markers;
    }

    /** Returns the verifier for transactional writes to the partitions that this broker leads. */
    public TransactionVerifier verifier() {
        return verifier;
    }

    /** Stops all coordinators. Waiting requests fail. */
    @Override
    public void close() {
        shareRouter.close();
        shares.close();
        transactions.close();
        groups.close();
    }
}

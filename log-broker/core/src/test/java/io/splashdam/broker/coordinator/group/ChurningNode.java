package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.LogReplay;
import io.splashdam.broker.coordinator.MemoryShardLog;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionListener;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The coordinators and the producers of four partitions, with a log in memory and a simulated clock. */
final class ChurningNode {
    private static final int SHARDS = 4;
    private static final Set<TopicPartition> PARTITIONS = Set.of(new TopicPartition("topic", 0));

    final BrokerConfig config;
    final ProducerStates[] partitions = new ProducerStates[4];
    Budgets budgets;
    long nowMs;
    ClusterImage image = ClusterImage.empty("c", 1);
    SwapFile swapFile = GroupCoordinatorFixture.swapFile();

    /** Runs whenever a shard reads the metadata, which it does at the end of its load. */
    Runnable onImageRead = () -> {};

    GroupCoordinator groups;

    private final MemoryShardLog groupLog = new MemoryShardLog(SHARDS);
    private final MemoryShardLog transactionLog = new MemoryShardLog(SHARDS);
    private final SplittableRandom random = new SplittableRandom(1);
    private TransactionCoordinator transactions;
    private long nextProducerId;
    private long nextOffset;

    ChurningNode(BrokerConfig config) throws Exception {
        this.config = config;
        Arrays.setAll(partitions, i -> new ProducerStates());
        restart();
    }

    /** Keeps only the compacted logs and the snapshots, like a restart or a failover. */
    void restart() throws Exception {
        compact();
        restartWithWholeLogs();
    }

    void restartWithWholeLogs() throws Exception {
        if (groups != null) {
            groups.close();
        }
        budgets = config.newBudgets(shortage -> {});
        ShardPartitioner partitioner = ShardPartitioner.of(SHARDS);
        groups = new GroupCoordinator(
                config.group(),
                partitioner,
                1_000_000,
                random,
                GroupListener.NONE,
                () -> {
                    onImageRead.run();
                    return image;
                },
                budgets,
                swapFile,
                new ManualPersister());
        transactions = new TransactionCoordinator(
                config.transaction(),
                partitioner,
                1_000_000,
                (markers, term) -> CompletableFuture.completedFuture(Set.of()),
                () -> CompletableFuture.completedFuture(nextProducerId++),
                () -> true,
                TransactionListener.NONE,
                budgets.transactions());
        for (int shard = 0; shard < SHARDS; shard++) {
            groups.elect(shard, 0, groupLog);
            transactions.elect(shard, 0, transactionLog);
        }
        for (int i = 0; i < partitions.length; i++) {
            partitions[i] = ProducerStates.fromSnapshot(partitions[i].snapshot());
            partitions[i].countIn(budgets.producers().newLedger());
        }
        run();
    }

    /** Unloads the groups and loads them again, as the coordinator does after a failed write. */
    void reloadGroups() {
        for (int shard = 0; shard < SHARDS; shard++) {
            groups.resign(shard);
        }
        run();
        for (int shard = 0; shard < SHARDS; shard++) {
            groups.elect(shard, 1, groupLog);
        }
        run();
    }

    void compact() {
        groupLog.compact();
        transactionLog.compact();
    }

    /** Advances the clock, and then does the maintenance of the partitions. */
    void pass(long ms) {
        nowMs += ms;
        for (ProducerStates each : partitions) {
            each.expire(wallMs(), config.storage().producerIdExpirationMs());
            each.expireEarly(nowMs);
        }
        run();
        assertThat(groups.unexpectedErrors() + transactions.unexpectedErrors()).isZero();
    }

    long wallMs() {
        return 1_800_000_000_000L + nowMs;
    }

    private void run() {
        ClockReading now = new ClockReading(nowMs, wallMs());
        while (groups.doWork(now) + transactions.doWork(now) > 0
                || groupLog.commitAll()
                || transactionLog.commitAll()) {
            // Repeats until there is nothing to do.
        }
    }

    <R> R answer(CompletionStage<R> request) {
        run();
        return request.toCompletableFuture().getNow(null);
    }

    // ---- transactions

    ProducerIdResponse init(Owner owner, String id) {
        return answer(transactions.initProducer(new InitProducerRequest(id, 900_000, -1, (short) -1, owner)));
    }

    ProducerIdResponse begin(Owner owner, String id) {
        ProducerIdResponse producer = init(owner, id);
        assertThat(producer.error()).isEqualTo(NONE);
        assertThat(add(id, producer)).isEqualTo(NONE);
        return producer;
    }

    ErrorCode add(String id, ProducerIdResponse producer) {
        return answer(transactions.add(
                        new AddPartitionsRequest(id, producer.producerId(), producer.epoch(), PARTITIONS, true)))
                .error();
    }

    ErrorCode commit(String id, ProducerIdResponse producer) {
        return answer(transactions.endTransaction(
                        new EndTransactionRequest(id, producer.producerId(), producer.epoch(), true, true)))
                .error();
    }

    ProducerIdResponse transact(Owner owner, String id) {
        ProducerIdResponse producer = begin(owner, id);
        assertThat(commit(id, producer)).isEqualTo(NONE);
        return producer;
    }

    // ---- groups

    ErrorCode commitOffset(Owner owner, String groupId) {
        return answer(groups.onBehalfOf(owner).commitOffsets(GroupCoordinatorFixture.commitRequest(groupId, -1, "", 7)))
                .errors()
                .get(0);
    }

    boolean hasOffset(String groupId) {
        return !answer(groups.fetchOffsets(FetchOffsetsRequest.of(groupId, null)))
                .offsets()
                .isEmpty();
    }

    List<ListedGroup> list() {
        List<ListedGroup> listed = new ArrayList<>();
        assertThat(answer(groups.admin().listGroups(Set.of(), Set.of(), page -> {
                    listed.addAll(page);
                    return NONE;
                })))
                .isEqualTo(NONE);
        return listed;
    }

    /** Returns what the log says about the groups, without using the coordinator. */
    GroupStore stored() throws IOException {
        GroupStore store = new GroupStore();
        ClockReading now = new ClockReading(nowMs, wallMs());
        for (int shard = 0; shard < SHARDS; shard++) {
            groupLog.load(shard, new LogReplay() {
                @Override
                public void onRecord(CoordinatorRecord record) {
                    store.replay(record, now);
                }

                @Override
                public void onPendingRecord(CoordinatorRecord record, long producerId, short epoch) {
                    store.replayPending(record, producerId, epoch, now);
                }

                @Override
                public void onEndMarker(long producerId, short epoch, boolean isCommit) {
                    store.replayEnd(producerId, isCommit);
                }
            });
        }
        return store;
    }

    void joinAndLeaveClassic(Owner owner, String groupId) {
        GroupCoordinator own = groups.onBehalfOf(owner);
        String memberId = answer(own.joinGroup(GroupCoordinatorFixture.joinRequest(groupId, "", null)))
                .memberId();
        assertThat(answer(own.joinGroup(GroupCoordinatorFixture.joinRequest(groupId, memberId, null)))
                        .error())
                .isEqualTo(NONE);
        answer(own.leaveGroup(new LeaveRequest(groupId, List.of(new LeaveRequest.LeavingMember(memberId, null, "")))));
    }

    /** Joins with epoch 0, and leaves with -1. */
    void heartbeat(Owner owner, String groupId, int epoch) {
        var request = new ConsumerHeartbeatRequest(
                groupId,
                "m",
                epoch,
                null,
                null,
                10_000,
                List.of("topic"),
                null,
                null,
                Assignment.EMPTY,
                "c",
                "h",
                topic -> true);
        assertThat(answer(groups.onBehalfOf(owner).consumerHeartbeat(request, true))
                        .error())
                .isEqualTo(NONE);
    }

    // ---- producers

    long newProducerId() {
        return nextProducerId++;
    }

    /** Appends the first batch of a producer, if there is room for it. */
    boolean produce(Owner owner, int partition, BatchView batch) {
        boolean isAdmitted = budgets.producers().admit(owner, 1, "");
        if (isAdmitted) {
            append(partition, batch);
            partitions[partition].setOwner(batch.producerId(), owner);
        }
        return isAdmitted;
    }

    void appendMarker(int partition, long producerId) {
        append(
                partition,
                new BatchView().wrap(new EndTransactionMarker(true, 0).toBatch(producerId, (short) 1, wallMs()), 0));
    }

    private void append(int partition, BatchView batch) {
        batch.assignOffset(nextOffset++, 0);
        partitions[partition].append(batch);
    }

    static BatchView batch(long producerId, boolean isTransactional, long timestampMs) {
        BatchBuilder builder =
                new BatchBuilder().producer(producerId, (short) 0, 0).transactional(isTransactional);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(timestampMs, null, new byte[1]);
        return new BatchView().wrap(builder.build(), 0);
    }
}

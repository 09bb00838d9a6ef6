package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsResponse;
import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.simulation.cluster.TransactionsAreAtomic.Transaction;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs transactions like a stream processor. Each writes to random partitions and commits its number as an offset. Some
 * are aborted, time out, or are taken over by a new instance while a request of the old one is on its way.
 *
 * <p>With transaction version 1, each transaction gets a new instance. Otherwise the protocol cannot tell a delayed
 * request from one of the next transaction (KIP-890).
 */
final class TransactionalProducer implements Client {
    private static final int TIMEOUT_MS = 3_000;

    private final Cluster cluster;
    private final RetryingCalls calls;
    private final String id;
    private final List<TopicPartition> partitions;
    private final TransactionsAreAtomic checker;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private final boolean isVersion2;
    private boolean isStopped;
    private boolean isDone;

    /** @param id is the transactional id and the group id */
    TransactionalProducer(Cluster cluster, String id, List<TopicPartition> partitions, TransactionsAreAtomic checker) {
        this.cluster = cluster;
        this.calls = new RetryingCalls(cluster, this::initialize);
        this.id = id;
        this.partitions = partitions;
        this.checker = checker;
        this.isVersion2 = !cluster.time.oneIn(3);
        initialize();
    }

    /** Starts again like a new instance, which aborts the open transaction. */
    private void initialize() {
        calls.send(
                transactionShard(),
                broker -> broker.coordinators
                        .transactions()
                        .initProducer(new InitProducerRequest(id, TIMEOUT_MS, -1, (short) -1)),
                ProducerIdResponse::error,
                this::fetchOffset);
    }

    private void fetchOffset(ProducerIdResponse producer) {
        calls.send(
                offsetsShard(),
                this::fetchStableOffset,
                response -> response.offsets().isEmpty()
                        ? response.error()
                        : response.offsets().get(0).error(),
                response -> {
                    checker.onStableOffset(id, OffsetCommitter.offsetOf(response));
                    begin(producer);
                });
    }

    /** A former coordinator is not asked. It returns old offsets, as in Kafka, but a consumer could not join its group. */
    private CompletionStage<FetchOffsetsResponse> fetchStableOffset(SimulatedBroker broker) {
        Partition shard = broker.leader(offsetsShard());
        if (shard == null
                || shard.leaderEpoch()
                        != cluster.history.of(offsetsShard()).state().leaderEpoch()) {
            return CompletableFuture.completedFuture(FetchOffsetsResponse.failed(ErrorCode.NOT_COORDINATOR));
        }
        var input = new FetchOffsetsRequest.OffsetKey(
                Workload.EVENTS, broker.image().topic(Workload.EVENTS).id(), 0);
        return broker.coordinators.groups().fetchOffsets(new FetchOffsetsRequest(id, null, -1, List.of(input), true));
    }

    private void begin(ProducerIdResponse producer) {
        isDone = isStopped;
        if (!isDone && checker.isReissued(producer)) {
            initialize();
        } else if (!isDone) {
            sequences.clear();
            Transaction transaction =
                    checker.begin(new TransactionalWriter(id, producer.producerId(), producer.epoch(), isVersion2));
            cluster.clients.after(cluster.time.between(0, 200), () -> addPartitions(transaction));
        }
    }

    private void addPartitions(Transaction transaction) {
        if (isVersion2) {
            write(transaction);
            return;
        }
        Set<TopicPartition> all = new TreeSet<>(partitions);
        all.add(offsetsShard());
        var request =
                new AddPartitionsRequest(id, transaction.writer.producerId(), transaction.writer.epoch(), all, false);
        // A copy that arrives after the first write is dropped, because it could begin a second transaction in this
        // epoch.
        calls.send(
                transactionShard(),
                broker -> transaction.writes.isEmpty()
                        ? broker.coordinators.transactions().add(request)
                        : new CompletableFuture<>(),
                AddPartitionsResponse::error,
                done -> write(transaction));
    }

    /** Sends a request. Sometimes a new instance starts meanwhile, and the old one only retries this request. */
    private <R> void send(
            TopicPartition to,
            Function<SimulatedBroker, CompletionStage<R>> request,
            Function<R, ErrorCode> errorOf,
            Consumer<R> then) {
        if (cluster.time.oneIn(15)) {
            cluster.time.count("producer replaced", id);
            cluster.clients.after(
                    cluster.time.between(0, 60),
                    () -> new RetryingCalls(cluster, () -> {}).send(to, request, errorOf, response -> {}));
            cluster.clients.after(cluster.time.between(0, 60), this::initialize);
        } else {
            calls.send(to, request, errorOf, then);
        }
    }

    private void write(Transaction transaction) {
        TransactionalWriter writer = transaction.writer;
        TopicPartition to = cluster.time.anyOf(partitions);
        ByteBuffer batch = Batches.random(
                cluster,
                new BatchBuilder()
                        .producer(writer.producerId(), writer.epoch(), sequences.getOrDefault(to, 0))
                        .transactional(true));
        sequences.merge(to, Batches.header(batch).count(), Integer::sum);
        var request = new ServedProduce.Request(to, batch, AppendRule.ACKS_ALL, writer);
        transaction.writes.add(request);
        send(to, broker -> ServedProduce.serve(broker, cluster.history, request), error -> error, done -> {
            if (cluster.time.oneIn(2)) {
                write(transaction);
            } else {
                commitOffset(transaction);
            }
        });
    }

    private void commitOffset(Transaction transaction) {
        CommitRequest request = OffsetCommitter.request(cluster, id, transaction.number);
        send(
                offsetsShard(),
                broker -> broker.coordinators.verifier().commitOffsets(transaction.writer, request, Owner.NONE),
                response -> response.errors().get(0),
                done -> end(transaction));
    }

    private void end(Transaction transaction) {
        transaction.isCommitRequested = !cluster.time.oneIn(3);
        TransactionalWriter writer = transaction.writer;
        var request = new EndTransactionRequest(
                id, writer.producerId(), writer.epoch(), transaction.isCommitRequested, isVersion2);
        send(
                transactionShard(),
                broker -> broker.coordinators.transactions().endTransaction(request),
                ProducerIdResponse::error,
                next -> {
                    checker.onOutcome(transaction, request.isCommit(), "the response to EndTxn");
                    cluster.time.count("transaction ended", request);
                    if (!isVersion2) {
                        initialize();
                    } else if (cluster.time.oneIn(2)) {
                        fetchOffset(next);
                    } else {
                        begin(next);
                    }
                });
    }

    private TopicPartition transactionShard() {
        return Workload.shardOf(ClusterImage.TRANSACTIONS_TOPIC, id);
    }

    private TopicPartition offsetsShard() {
        return Workload.shardOf(ClusterImage.OFFSETS_TOPIC, id);
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}

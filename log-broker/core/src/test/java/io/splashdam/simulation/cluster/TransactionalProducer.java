package io.splashdam.simulation.cluster;

import io.splashdam.cluster.ClusterImage;
import io.splashdam.cluster.TopicPartition;
import io.splashdam.coordinator.group.offset.CommitRequest;
import io.splashdam.coordinator.routing.TransactionalWriter;
import io.splashdam.coordinator.transaction.EndTransactionRequest;
import io.splashdam.coordinator.transaction.InitProducerRequest;
import io.splashdam.coordinator.transaction.ProducerIdResponse;
import io.splashdam.partition.AppendRule;
import io.splashdam.record.BatchBuilder;
import io.splashdam.simulation.cluster.TransactionsAreAtomic.Transaction;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs transactions of version 2 (KIP-890). Each writes to random partitions and commits its number as an offset. */
final class TransactionalProducer implements Client {
    private static final int TIMEOUT_MS = 3_000;

    private final Cluster cluster;
    private final RetryingCalls calls;
    private final String id;
    private final List<TopicPartition> partitions;
    private final TransactionsAreAtomic checker;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private boolean isStopped;
    private boolean isDone;

    /** @param id is the transactional id and the group id */
    TransactionalProducer(Cluster cluster, String id, List<TopicPartition> partitions, TransactionsAreAtomic checker) {
        this.cluster = cluster;
        this.calls = new RetryingCalls(cluster, this::initialize);
        this.id = id;
        this.partitions = partitions;
        this.checker = checker;
        initialize();
    }

    /** Starts again like a new instance, which aborts the open transaction. */
    private void initialize() {
        calls.send(
                Workload.shardOf(ClusterImage.TRANSACTIONS_TOPIC, id),
                broker -> broker.coordinators
                        .transactions()
                        .initProducer(new InitProducerRequest(id, TIMEOUT_MS, -1, (short) -1)),
                ProducerIdResponse::error,
                this::begin);
    }

    private void begin(ProducerIdResponse producer) {
        isDone = isStopped;
if (!isDone && checker.isReissued(producer)) { initialize(); } else if (!isDone) {
            sequences.clear();
            Transaction transaction =
                    checker.begin(new TransactionalWriter(id, producer.producerId(), producer.epoch(), true));
            cluster.clients.after(cluster.time.between(0, 200), () -> write(transaction));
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
        calls.send(to, broker -> ServedProduce.serve(broker, cluster.history, request), error -> error, done -> {
            if (cluster.time.oneIn(2)) {
                write(transaction);
            } else {
                commitOffset(transaction);
            }
        });
    }

    private void commitOffset(Transaction transaction) {
        CommitRequest request = OffsetCommitter.request(cluster, id, transaction.number);
        calls.send(
                Workload.shardOf(ClusterImage.OFFSETS_TOPIC, id),
                broker -> broker.coordinators.verifier().commitOffsets(transaction.writer, request),
                response -> response.errors().get(0),
                done -> end(transaction));
    }

    private void end(Transaction transaction) {
        transaction.isCommitRequested = !cluster.time.oneIn(3);
        TransactionalWriter writer = transaction.writer;
        var request =
                new EndTransactionRequest(id, writer.producerId(), writer.epoch(), transaction.isCommitRequested, true);
        calls.send(
                Workload.shardOf(ClusterImage.TRANSACTIONS_TOPIC, id),
                broker -> broker.coordinators.transactions().endTransaction(request),
                ProducerIdResponse::error,
                next -> {
                    transaction.isCommitAcknowledged = request.isCommit();
                    cluster.time.count("transaction ended", request);
                    begin(next);
                });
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

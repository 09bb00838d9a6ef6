package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that each transaction has one outcome. Its markers, the response to EndTxn and the offsets of its group must
 * agree, in the step in which each of them becomes visible. At the end, no transaction may be open or partly visible.
 */
final class TransactionsAreAtomic {
    private final Cluster cluster;
    private final List<Transaction> transactions = new ArrayList<>();

    private enum Outcome {
        UNKNOWN,
        COMMITTED,
        ABORTED
    }

    /** Holds what is known of a transaction. */
    static final class Transaction {
        final long number;
        final TransactionalWriter writer;
        final List<ServedProduce.Request> writes = new ArrayList<>();
        boolean isCommitRequested;
        private Outcome outcome = Outcome.UNKNOWN;
        private String evidence = "";
        private final Set<TopicIdPartition> marked = new HashSet<>();

        private Transaction(long number, TransactionalWriter writer) {
            this.number = number;
            this.writer = writer;
        }
    }

    TransactionsAreAtomic(Cluster cluster) {
        this.cluster = cluster;
        cluster.history.setBatchListener(this::onCommitted);
    }

    /**
     * Returns whether an epoch has been used before. Only a coordinator that has lost committed records may issue one
     * again. No partition can tell the batches of such a producer from retries, so it is not used.
     */
    boolean isReissued(ProducerIdResponse producer) {
        for (Transaction each : transactions) {
            if (each.writer.producerId() == producer.producerId() && each.writer.epoch() >= producer.epoch()) {
                TopicPartition shard = Workload.shardOf(ClusterImage.TRANSACTIONS_TOPIC, each.writer.transactionalId());
                if (cluster.history.of(shard).isProtected()) {
                    throw new AssertionError("TransactionsAreAtomic: " + producer + " was issued after " + each.writer);
                }
                cluster.time.count("epoch reissued", producer);
                return true;
            }
        }
        return false;
    }

    Transaction begin(TransactionalWriter writer) {
        Transaction transaction = new Transaction(transactions.size(), writer);
        transactions.add(transaction);
        return transaction;
    }

    private void onCommitted(PartitionHistory partition, BatchView batch) {
        if (!batch.isTransactional() || !isPromised()) {
            return;
        }
        if (batch.isControl()) {
            for (BatchView ended : partition.committed.openBatchesOf(batch.producerId())) {
                Transaction transaction = transactionOf(ended);
                transaction.marked.add(partition.id);
                onOutcome(transaction, EndTransactionMarker.of(batch).isCommit(), "a marker in " + partition.id);
            }
        } else if (transactionOf(batch).marked.contains(partition.id)) {
            throw new AssertionError("TransactionsAreAtomic: " + partition.id + " has " + batch + " after its marker");
        }
    }

    private Transaction transactionOf(BatchView batch) {
        return transactions.stream()
                .filter(each ->
                        each.writer.producerId() == batch.producerId() && each.writer.epoch() == batch.producerEpoch())
                .findFirst()
                .orElseThrow();
    }

    /** Reports the stable offset of a group: that transaction is committed, and all later ones of its producer are aborted. */
    void onStableOffset(String group, long offset) {
        cluster.time.count("stable offset checked", offset);
        for (Transaction each : transactions) {
            if (each.writer.transactionalId().equals(group) && each.number >= offset) {
                onOutcome(each, each.number == offset, "the offset " + offset + " of its group");
            }
        }
    }

    void onOutcome(Transaction transaction, boolean isCommit, String evidence) {
        Outcome outcome = isCommit ? Outcome.COMMITTED : Outcome.ABORTED;
        String claim = "TransactionsAreAtomic: " + transaction.writer + " is " + outcome + " according to " + evidence;
        if (isCommit && !transaction.isCommitRequested && isPromised()) {
            throw new AssertionError(claim + ", but its producer has not requested that");
        }
        if (transaction.outcome != Outcome.UNKNOWN && transaction.outcome != outcome && isPromised()) {
            throw new AssertionError(claim + ", but " + transaction.outcome + " according to " + transaction.evidence);
        }
        transaction.outcome = outcome;
        transaction.evidence = evidence;
    }

    void check() {
        if (!isPromised()) {
            return;
        }
        for (PartitionHistory partition : cluster.history.existing()) {
            CommittedLog log = partition.committed;
            cluster.await(
                    "no transaction is open in " + partition.id,
                    () -> log.firstUnstableOffset(0, log.end()) == log.end());
        }
        Map<String, Long> offsets = new TreeMap<>();
        for (Transaction each : transactions) {
            offsets.merge(each.writer.transactionalId(), checkRecords(each) ? each.number : -1, Math::max);
        }
        offsets.forEach(this::checkOffset);
    }

    /** Returns false if a partition that transactions depend on may have lost records. */
    boolean isPromised() {
        return cluster.history.existing().stream()
                .allMatch(each -> each.isProtected() || each.id.topic().equals(Workload.TEMPORARY));
    }

    /** Returns whether the transaction is committed. */
    private boolean checkRecords(Transaction transaction) {
        cluster.time.count("transaction checked", transaction.writer);
        long visible = transaction.writes.stream().filter(this::isVisible).count();
        boolean isValid = visible == 0
                ? transaction.outcome != Outcome.COMMITTED
                : transaction.isCommitRequested && visible == transaction.writes.size();
        if (!isValid) {
            throw new AssertionError("TransactionsAreAtomic: " + visible + " of " + transaction.writes.size()
                    + " batches of " + transaction.writer + " are visible; commit requested: "
                    + transaction.isCommitRequested + ", outcome: " + transaction.outcome);
        }
        return visible > 0;
    }

    private boolean isVisible(ServedProduce.Request write) {
        CommittedLog log = cluster.history.of(write.to()).committed;
        int crc = Batches.header(write.batch()).crc();
        return log.batches().values().stream().anyMatch(each -> each.crc() == crc && log.isVisible(each));
    }

    private void checkOffset(String group, long expected) {
        CompletableFuture<Long> offset = new CompletableFuture<>();
        new RetryingCalls(cluster, () -> {})
                .send(
                        Workload.shardOf(ClusterImage.OFFSETS_TOPIC, group),
                        broker -> broker.coordinators.groups().fetchOffsets(FetchOffsetsRequest.of(group, null)),
                        FetchOffsetsResponse::error,
                        response -> offset.complete(OffsetCommitter.offsetOf(response)));
        cluster.await("the offset of " + group + " can be fetched", offset::isDone);
        if (offset.join() != expected) {
            throw new AssertionError(
                    "TransactionsAreAtomic: " + group + " has the offset " + offset.join() + " instead of " + expected);
        }
    }
}

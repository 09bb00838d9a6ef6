package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.transaction.EmbeddedProducer;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Implements a transactional producer in the process of the broker, with the guarantees of KIP-98. The records of a
 * transaction stay in memory until it is committed. The commit then writes the records, the offsets and the transaction
 * markers as one journal entry. After a crash, the log contains the whole transaction or nothing of it. Aborted
 * transactions are never written.
 *
 * <pre>{@code
 * LocalTransactionalProducer transactions = client.transactional("my-id");
 * transactions.begin();
 * transactions.append("output", 0, batches);
 * transactions.offsets("my-group", Map.of(new TopicPartition("input", 0), 42L));
 * transactions.commit().join();
 * }</pre>
 *
 * <p>Kafka clients can use the same transactional id: the producer that is initialized last fences the others. All
 * methods belong to one thread.
 */
public final class LocalTransactionalProducer implements AutoCloseable {
    private final TransactionalProducers broker;
    private final EmbeddedProducer producer;
    private final BatchView view = new BatchView();
    private final AppendCheck check = new AppendCheck();

    /** The next sequence number of each partition, for the current producer epoch. */
    private final Map<Partition, Integer> sequences = new LinkedHashMap<>();

    private State state = State.IDLE;
    private @Nullable LocalTransaction open;
    private @Nullable CompletableFuture<long[]> committing;

    private enum State {
        IDLE,
        OPEN,
        /** The producer was fenced, or the outcome of its last commit is unknown. It cannot be used any more. */
        FAILED,
        CLOSED
    }

    LocalTransactionalProducer(TransactionalProducers broker, EmbeddedProducer producer) {
        this.broker = broker;
        this.producer = producer;
    }

    /** Returns the transactional id. */
    public String transactionalId() {
        return producer.transactionalId();
    }

    /** Returns the producer id that the transaction coordinator assigned. */
    public long producerId() {
        return producer.producerId();
    }

    /**
     * Begins a transaction.
     *
     * @throws IllegalStateException if a transaction is open, or the last commit has not completed
     * @throws LocalException if this producer was fenced, or the outcome of its last commit is unknown
     */
    public void begin() {
        requireUsable();
        if (state == State.OPEN) {
            throw new IllegalStateException("Expected no open transaction of " + producer
                    + ", but there is one: commit or abort it before the next begins");
        }
        open = new LocalTransaction(broker, producer, broker.nowMs());
        state = State.OPEN;
    }

    private void requireUsable() {
        updateStateAfterCommit();
        if (committing != null) {
            throw new IllegalStateException(
                    "Expected no commit in progress of " + producer + ": wait for its completion first");
        }
        if (state == State.CLOSED) {
            throw new IllegalStateException("Expected an open producer, but " + producer + " has been closed");
        }
        if (state == State.FAILED) {
            throw new LocalException(
                    ErrorCode.PRODUCER_FENCED,
                    "The producer with " + producer
                            + " was fenced, or its last commit failed with an unknown outcome. Close it, create a new"
                            + " one with transactional(), and continue from the committed offsets.");
        }
    }

    /**
     * Adds batches to the transaction. They must be built without a producer id.
     *
     * @param batches complete batches of message format v2, from position to limit. The buffer belongs to the broker
     *     until the commit completes.
     * @throws LocalException if the partition does not exist, the transaction would exceed {@code
     *     uncommitted.max.bytes}, or the batches are invalid, as in {@link LocalClient#append(String, int,
     *     ByteBuffer)}. The transaction stays open and unchanged.
     */
    public void append(String topic, int partition, ByteBuffer batches) {
        requireOpen();
        check.require(broker.partition(topic, partition), batches);
        appendBuilt(topic, partition, batches);
    }

    /**
     * Adds batches like {@link #append}, but does not read their records, which would decompress them. The caller must have
     * built them with a {@link BatchBuilder} since its last commit, with a key for each record of a compacted topic.
     */
    public void appendBuilt(String topic, int partition, ByteBuffer batches) {
        LocalTransaction to = requireOpen();
        Partition found = broker.partition(topic, partition);
        requireSizeWithinLimit(to, batches.remaining());
        requireNoProducer(batches);
        to.add(found, batches);
    }

    private LocalTransaction requireOpen() {
        requireUsable();
        LocalTransaction current = open;
        if (current == null) {
            throw new IllegalStateException("Expected an open transaction of " + producer + ": call begin() first");
        }
        return current;
    }

    private void requireSizeWithinLimit(LocalTransaction to, int bytes) {
        long sum = to.bytes() + bytes;
        if (sum > broker.maxBytes()) {
            throw new LocalException(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "The transaction of '" + transactionalId() + "' would have " + sum
                            + " bytes, which exceeds uncommitted.max.bytes=" + broker.maxBytes()
                            + ". Commit more often, or raise the limit.");
        }
    }

    /** Rejects batches that have a producer id. The commit writes the id of this producer into the batches. */
    private void requireNoProducer(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            if (view.wrap(batches, at).hasProducerId()) {
                throw new LocalException(
                        ErrorCode.INVALID_RECORD,
                        "Expected batches without a producer id, but found producer id " + view.producerId()
                                + ". Build them with a BatchBuilder whose producer is not set.");
            }
        }
    }

    /**
     * Commits offsets with the transaction for a group whose members are not checked. The transactional id alone
     * prevents outdated commits.
     */
    public void sendOffsets(String group, Map<TopicPartition, Long> nextOffsets) {
        sendOffsets(LocalGroupMember.of(group), nextOffsets);
    }

    /**
     * Commits offsets with the transaction, if {@code member} still belongs to its group. All offsets of a transaction
     * must be of the same group.
     *
     * @param nextOffsets the offset of the next record to read, by partition
     */
    public void sendOffsets(LocalGroupMember member, Map<TopicPartition, Long> nextOffsets) {
        sendOffsets(member, nextOffsets, Map.of());
    }

    /** Commits offsets like {@link #sendOffsets(LocalGroupMember, Map)}, with metadata for some or all of them. */
    public void sendOffsets(
            LocalGroupMember member, Map<TopicPartition, Long> nextOffsets, Map<TopicPartition, String> metadata) {
        requireOpen().offsets(member, GroupOffsets.Committed.of(nextOffsets, metadata));
    }

    /**
     * Commits the transaction. The future completes when all records are as durable as their topics require.
     *
     * @return completes with the offset of the first record of each {@link #append}, in the order of the calls. It
     *     fails with a {@link LocalException} if nothing was written: the producer was fenced, the group has a newer
     *     generation, or a topic was deleted. After KAFKA_STORAGE_ERROR the outcome is unknown until the broker is
     *     restarted.
     */
    public CompletableFuture<long[]> commit() {
        LocalTransaction current = requireOpen();
        open = null;
        state = State.IDLE;
        CompletableFuture<long[]> future = current.commit(sequences);
        committing = future;
        return future;
    }

    /** Updates the state after the last commit has completed. */
    private void updateStateAfterCommit() {
        CompletableFuture<long[]> completed = committing;
        if (completed != null && completed.isDone()) {
            committing = null;
            if (completed.isCompletedExceptionally() && LocalTransaction.isFatal(completed)) {
                state = State.FAILED;
            }
        }
    }

    /** Discards the open transaction. Does nothing if there is none. */
    public void abort() {
        open = null;
        updateStateAfterCommit();
        if (state == State.OPEN) {
            state = State.IDLE;
        }
    }

    /**
     * Discards the open transaction and closes the producer. The transactional id remains registered until it expires
     * or another producer takes it.
     */
    @Override
    public void close() {
        open = null;
        if (state != State.CLOSED) {
            state = State.CLOSED;
            broker.forget(producer);
        }
    }
}

package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.AtomicWrite;
import io.splashdam.broker.coordinator.CoordinatorBatches;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.transaction.EmbeddedProducer;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.record.Sequences;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroup.Rejection;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.PartitionBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of a producer in this process, from its first batch until its commit completes. It is written
 * atomically:
 *
 * <pre>
 *  per partition: its batches, COMMIT │ __consumer_offsets: the offsets, COMMIT │ __transaction_state: CompleteCommit
 *  └─────────────────────────────── one atomic append in the ring, one journal entry ────────────────────────────────┘
 * </pre>
 *
 * <p>A transaction without offsets is appended directly. With offsets, the group coordinator checks the member first
 * and appends the transaction in the order of its other records.
 *
 * <p>The producer's thread adds the batches. After {@link #commit}, the coordinator's thread or a callback of the ring
 * publishes them.
 */
final class LocalTransaction implements AtomicWrite, AtomicGroupCallback {
    private final TransactionalProducers broker;
    private final EmbeddedProducer producer;
    private final long startMs;
    private final Map<Partition, List<Appended>> appends = new LinkedHashMap<>();
    private final Map<TopicPartition, GroupOffsets.Committed> offsets = new LinkedHashMap<>();
    private final CompletableFuture<long[]> future = new CompletableFuture<>();
    private @Nullable LocalGroupMember member;
    private int appendCount;
    private long bytes;

    /** The producer's sequence numbers. Set by {@link #commit}, before other threads access this object. */
    private Map<Partition, Integer> sequences = Map.of();

    private final Map<Partition, Integer> nextSequences = new HashMap<>();
    private final List<PartitionBatches> parts = new ArrayList<>();

    /** The index in {@link #parts} of the first batch of each append. */
    private int[] firstPart = {};

    private @Nullable CoordinatorRecord committedState;
    private volatile boolean isDecided;

    private record Appended(int index, ByteBuffer batches) {}

    LocalTransaction(TransactionalProducers broker, EmbeddedProducer producer, long startMs) {
        this.broker = broker;
        this.producer = producer;
        this.startMs = startMs;
    }

    long bytes() {
        return bytes;
    }

    void add(Partition to, ByteBuffer batches) {
        bytes += batches.remaining();
        appends.computeIfAbsent(to, partition -> new ArrayList<>(1)).add(new Appended(appendCount++, batches));
    }

    void offsets(LocalGroupMember of, Map<TopicPartition, GroupOffsets.Committed> nextOffsets) {
        LocalGroupMember before = member;
        if (before != null && !before.group().equals(of.group())) {
            throw new IllegalArgumentException(
                    "Expected the offsets of a single consumer group in a transaction, but got " + "offsets of '"
                            + before.group() + "' and of '" + of.group() + "'");
        }
        member = of;
        offsets.putAll(nextOffsets);
    }

    /**
     * Writes the transaction.
     *
     * @param known the next sequence number per partition, which is updated when the commit succeeds
     */
    CompletableFuture<long[]> commit(Map<Partition, Integer> known) {
        if (bytes == 0 && offsets.isEmpty()) {
            return CompletableFuture.completedFuture(new long[appendCount]);
        }
        sequences = known;
        firstPart = new int[appendCount];
        long nowMs = broker.nowMs();
        try {
            appends.forEach((partition, all) -> stamp(partition, all, nowMs));
            addState(nowMs);
            LocalGroupMember of = member;
            if (of == null || offsets.isEmpty()) {
                broker.publish(group(parts), this);
            } else {
                commitWithOffsets(of);
            }
        } catch (LocalException e) {
            future.completeExceptionally(e);
        }
        return future;
    }

    /**
     * Writes the producer id, epoch and sequence numbers into the batches of a partition, and adds the commit marker.
     */
    private void stamp(Partition partition, List<Appended> all, long nowMs) {
        int sequence = sequences.getOrDefault(partition, 0);
        BatchView view = new BatchView();
        for (Appended append : all) {
            ByteBuffer batches = append.batches();
            firstPart[append.index()] = parts.size();
            for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                view.wrap(batches, at).stampTransaction(producer.producerId(), producer.epoch(), sequence);
                sequence = Sequences.plus(sequence, view.lastOffsetDelta() + 1);
                ByteBuffer batch =
                        batches.duplicate().limit(at + view.sizeBytes()).position(at);
                parts.add(new PartitionBatches(partition, batch, AppendRule.VERIFIED));
            }
        }
        nextSequences.put(partition, sequence);
        parts.add(marker(partition, nowMs));
    }

    private PartitionBatches marker(Partition partition, long nowMs) {
        ByteBuffer marker = new EndTransactionMarker(true, broker.coordinatorEpoch())
                .toBatch(producer.producerId(), producer.epoch(), nowMs);
        return new PartitionBatches(partition, marker, AppendRule.MARKER);
    }

    private void addState(long nowMs) {
        CoordinatorRecord state = producer.committedRecord(startMs, nowMs);
        committedState = state;
        parts.add(new PartitionBatches(
                broker.statePartition(producer), new CoordinatorBatches().encode(List.of(state), nowMs)));
    }

    private AtomicGroup group(List<PartitionBatches> all) {
        return new AtomicGroup(all, this::rejection, true);
    }

    /**
     * Checks whether the producer has been fenced. Called on the append thread immediately before the transaction is
     * written, so that no newer producer can be initialized in between.
     */
    private @Nullable Rejection rejection() {
        ErrorCode error = producer.error();
        if (error.isNone()) {
            return null;
        }
        String reason = error == ErrorCode.PRODUCER_FENCED
                ? " was fenced by a newer producer with the same id."
                : " is no longer registered: it has expired, or now belongs to another producer.";
        return new Rejection(
                error, "The " + producer + reason + " Nothing of the transaction was written. Close this producer.");
    }

    private void commitWithOffsets(LocalGroupMember of) {
        List<PartitionCommit> commits = new ArrayList<>(offsets.size());
        offsets.forEach((partition, next) -> commits.add(new PartitionCommit(
                partition.topic(),
                topicId(partition.topic()),
                partition.partition(),
                next.offset(),
                -1,
                next.metadata())));
        CommitRequest request = new CommitRequest(
                of.group(), of.generation(), of.memberId(), null, CommitRequest.BROKER_RETENTION, commits);
        broker.commitOffsets(request, new TransactionWrite.Atomic(producer.producerId(), producer.epoch(), this))
                .whenComplete((response, failure) -> onShardResponse(of, response, failure));
    }

    private UUID topicId(String name) {
        TopicImage topic = broker.topic(name);
        if (topic == null) {
            throw new LocalException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "Cannot commit an offset of topic '" + name
                            + "', because the topic does not exist. Nothing of the transaction was written.");
        }
        return topic.id();
    }

    /**
     * Handles a rejection by the group coordinator. If the coordinator accepted the offsets, the ring reports the
     * result instead.
     */
    private void onShardResponse(LocalGroupMember of, @Nullable CommitResponse response, @Nullable Throwable failure) {
        if (isDecided) {
            return;
        }
        ErrorCode error = ErrorCode.UNKNOWN_SERVER_ERROR;
        if (response != null) {
            error = response.errors().stream()
                    .filter(each -> !each.isNone())
                    .findFirst()
                    .orElse(error);
        }
        String reason = failure == null ? "" : " (" + failure.getMessage() + ")";
        onRejected(
                error,
                "The group '" + of.group() + "' rejected the offsets of member '" + of.memberId() + "' with generation "
                        + of.generation() + reason + ". Nothing of the transaction was written.");
    }

    @Override
    public void onAccepted() {
        isDecided = true;
    }

    @Override
    public boolean tryPublish(Partition to, ByteBuffer batch, AtomicGroupCallback reply) {
        List<PartitionBatches> all = new ArrayList<>(parts);
        all.add(new PartitionBatches(to, batch, AppendRule.VERIFIED));
        all.add(marker(to, broker.nowMs()));
        return broker.tryPublish(group(all), new AtomicGroupCallback() {
            @Override
            public void onAppended(long[] baseOffsets) {
                reply.onAppended(baseOffsets);
                LocalTransaction.this.onAppended(baseOffsets);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                reply.onRejected(error, message);
                LocalTransaction.this.onRejected(error, message);
            }
        });
    }

    @Override
    public void onAppended(long[] baseOffsets) {
        CoordinatorRecord state = committedState;
        if (state != null) {
            broker.committed(producer, state);
        }
        sequences.putAll(nextSequences);
        long[] first = new long[firstPart.length];
        for (int i = 0; i < first.length; i++) {
            first[i] = baseOffsets[firstPart[i]];
        }
        future.complete(first);
    }

    @Override
    public void onRejected(ErrorCode error, String message) {
        future.completeExceptionally(new LocalException(error, message));
    }

    /**
     * Returns whether the producer cannot be used after this failure, because it was fenced or the outcome of the
     * commit is unknown.
     */
    static boolean isFatal(CompletableFuture<long[]> failed) {
        try {
            failed.join();
            return false;
        } catch (CompletionException e) {
            return !(e.getCause() instanceof LocalException refused) || isFatal(refused.error());
        }
    }

    private static boolean isFatal(ErrorCode error) {
        return switch (error) {
            case PRODUCER_FENCED,
                    INVALID_PRODUCER_EPOCH,
                    INVALID_PRODUCER_ID_MAPPING,
                    TRANSACTION_COORDINATOR_FENCED,
                    KAFKA_STORAGE_ERROR -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return "a transaction of " + producer + " with " + bytes + " bytes to " + appends.keySet()
                + (member == null ? "" : " and offsets of group " + member.group());
    }
}

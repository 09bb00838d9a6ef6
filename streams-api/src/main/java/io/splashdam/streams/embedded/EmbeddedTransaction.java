package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalGroupMember;
import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.broker.local.TopicBatches;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Commits the outputs, changelogs and offsets of a stream thread. Nothing is written before the commit.
 *
 * <p>With the exactly-once guarantee, a commit is one entry in the broker's journal, so after a crash either all or
 * nothing of it exists. The transactional id fences an earlier run of the same tasks.
 *
 * <p>With the at-least-once guarantee, the offsets are committed once the outputs and changelogs are durable. After a
 * failure between both steps, the same records are processed again.
 *
 * <p>Owned by a stream thread.
 */
final class EmbeddedTransaction implements OutputTransaction {
    /**
     * The member id of this instance. No member has this id, so the broker rejects the commit if the group has members.
     * In that case other instances process the same records.
     */
    private static final String UNKNOWN_MEMBER_ID = "the-only-instance";

    private final LocalClient client;
    private final String group;
    private final BufferedOutputs buffered;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final Map<TopicPartition, String> metadata = new HashMap<>();
    private final @Nullable LocalTransactionalProducer producer;

    /** @param transactionalId null for the at-least-once guarantee */
    EmbeddedTransaction(LocalClient client, BufferedOutputs buffered, String group, @Nullable String transactionalId) {
        this.client = client;
        this.group = group;
        this.buffered = buffered;
        this.producer = transactionalId == null ? null : client.transactional(transactionalId);
    }

    @Override
    public TopicOutput topic(String topic) {
        return buffered.topic(topic);
    }

    @Override
    public void offsets(Map<TopicPartition, Long> nextOffsets) {
        offsets.putAll(nextOffsets);
    }

    @Override
    public void offsetMetadata(Map<TopicPartition, String> ofOffsets) {
        metadata.putAll(ofOffsets);
    }

    @Override
    public long bufferedBytes() {
        return buffered.bytes();
    }

    @Override
    public Map<TopicPartition, Long> commit() {
        return beginCommit(() -> {}).await();
    }

    @Override
    public PendingCommit beginCommit(Runnable onCompletion) {
        BufferedOutputs.Finished finished = buffered.finish();
        EmbeddedLog.removeDeleted(client, offsets);
        CompletableFuture<long[]> result = producer == null
                ? appendThenCommit(finished.batches())
                : commitAtomically(producer, finished.batches());
        buffered.switchBuffers();
        offsets.clear();
        metadata.clear();
        result.whenComplete((baseOffsets, failure) -> onCompletion.run());
        return new PendingCommit() {
            @Override
            public boolean isComplete() {
                return result.isDone();
            }

            @Override
            public Map<TopicPartition, Long> await() {
                return finished.ends(CommitResult.await(group, result));
            }
        };
    }

    private CompletableFuture<long[]> commitAtomically(
            LocalTransactionalProducer transaction, List<TopicBatches> batches) {
        transaction.begin();
        for (TopicBatches ofPartition : batches) {
            transaction.appendBuilt(ofPartition.topic(), ofPartition.partition(), ofPartition.batches());
        }
        if (!offsets.isEmpty()) {
            transaction.sendOffsets(new LocalGroupMember(group, -1, UNKNOWN_MEMBER_ID), offsets, metadata);
        }
        return transaction.commit();
    }

    private CompletableFuture<long[]> appendThenCommit(List<TopicBatches> batches) {
        Map<TopicPartition, Committed> next = Committed.of(offsets, metadata);
        CompletableFuture<long[]> appended =
                batches.isEmpty() ? CompletableFuture.completedFuture(new long[0]) : client.appendAll(batches);
        return next.isEmpty()
                ? appended
                : appended.thenCompose(baseOffsets ->
                        client.groupOffsets().commitWithMetadata(group, next).thenApply(committed -> baseOffsets));
    }

    @Override
    public void abort() {
        if (producer != null) {
            producer.abort();
        }
        buffered.clear();
        offsets.clear();
        metadata.clear();
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close();
        }
    }
}

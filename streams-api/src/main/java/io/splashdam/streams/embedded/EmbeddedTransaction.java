package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalGroupMember;
import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.broker.local.TopicBatches;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Commits with the exactly-once guarantee. Outputs, changelogs and offsets of a commit form one entry in the broker's
 * journal, so after a crash either all or none of them exist. Nothing is written before the commit. The transactional
 * id fences an earlier run of the same tasks.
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
    private final LocalTransactionalProducer producer;

    EmbeddedTransaction(LocalClient client, String group, String transactionalId) {
        this.client = client;
        this.group = group;
        this.buffered = new BufferedOutputs(client);
        this.producer = client.transactional(transactionalId);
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
        producer.begin();
        for (TopicBatches part : finished.batches()) {
            producer.append(part.topic(), part.partition(), part.batches());
        }
        EmbeddedLog.removeDeleted(client, offsets);
        if (!offsets.isEmpty()) {
            producer.sendOffsets(new LocalGroupMember(group, -1, UNKNOWN_MEMBER_ID), offsets, metadata);
        }
        CompletableFuture<long[]> result = producer.commit();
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

    @Override
    public void abort() {
        producer.abort();
        buffered.clear();
        offsets.clear();
        metadata.clear();
    }

    @Override
    public void close() {
        producer.close();
    }
}

package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Commits with the at-least-once guarantee. Outputs and changelogs are appended without a transaction, and the offsets
 * are committed once these are durable. After a failure between both steps, the same records are processed again.
 *
 * <p>Owned by a stream thread.
 */
final class EmbeddedAtLeastOnce implements OutputTransaction {
    private final LocalClient client;
    private final String group;
    private final BufferedOutputs buffered;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final Map<TopicPartition, String> metadata = new HashMap<>();

    EmbeddedAtLeastOnce(LocalClient client, String group) {
        this.client = client;
        this.group = group;
        this.buffered = new BufferedOutputs(client);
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
        Map<TopicPartition, Committed> next = Committed.of(offsets, metadata);
        CompletableFuture<long[]> appended = finished.batches().isEmpty()
                ? CompletableFuture.completedFuture(new long[0])
                : client.appendAll(finished.batches());
        CompletableFuture<long[]> result = next.isEmpty()
                ? appended
                : appended.thenCompose(baseOffsets ->
                        client.groupOffsets().commitWithMetadata(group, next).thenApply(committed -> baseOffsets));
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
        buffered.clear();
        offsets.clear();
        metadata.clear();
    }

    @Override
    public void close() {}
}

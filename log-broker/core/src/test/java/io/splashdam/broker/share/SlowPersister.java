package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Stores the state of one share partition in memory. A test can hold its writes, and decide how they end. */
final class SlowPersister implements SharePersister {
    private final Deque<Write> held = new ArrayDeque<>();
    private final TreeMap<Long, StateBatch> byOffset = new TreeMap<>();
    private ShareState summary = new ShareState(1, 0, 0, 0, List.of());

    boolean holdsWrites;
    ErrorCode readError = ErrorCode.NONE;

    private record Write(ShareState change, CompletableFuture<ErrorCode> result) {}

    @Override
    public CompletionStage<ErrorCode> initialize(SharePartitionKey key, int stateEpoch, long startOffset, Owner owner) {
        byOffset.clear();
        summary = new ShareState(stateEpoch, startOffset, 0, 0, List.of());
        return CompletableFuture.completedFuture(ErrorCode.NONE);
    }

    @Override
    public CompletionStage<Result> read(SharePartitionKey key, int leaderEpoch) {
        List<StateBatch> batches =
                List.copyOf(byOffset.tailMap(summary.startOffset()).values());
        var state = new ShareState(summary.stateEpoch(), summary.startOffset(), 0, summary.exhaustedCount(), batches);
        return CompletableFuture.completedFuture(new Result(readError, state));
    }

    @Override
    public CompletionStage<ErrorCode> write(SharePartitionKey key, int leaderEpoch, ShareState change) {
        var write = new Write(change, new CompletableFuture<>());
        held.add(write);
        if (!holdsWrites) {
            endWrite(ErrorCode.NONE);
        }
        return write.result();
    }

    /** Returns the number of writes that have not ended. */
    int heldWrites() {
        return held.size();
    }

    /** Ends the oldest write. It is stored unless it fails. */
    void endWrite(ErrorCode error) {
        Write write = held.remove();
        if (error.isNone()) {
            summary = write.change();
            for (StateBatch batch : write.change().batches()) {
                for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
                    byOffset.put(offset, new StateBatch(offset, offset, batch.state(), batch.deliveryCount()));
                }
            }
        }
        write.result().complete(error);
    }

    ShareState summary() {
        return summary;
    }

    @Override
    public CompletionStage<Result> readSummary(SharePartitionKey key) {
        return CompletableFuture.completedFuture(new Result(ErrorCode.NONE, summary));
    }

    @Override
    public CompletionStage<ErrorCode> delete(SharePartitionKey key) {
        throw new UnsupportedOperationException();
    }
}

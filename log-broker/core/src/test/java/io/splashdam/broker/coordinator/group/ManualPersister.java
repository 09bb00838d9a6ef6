package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Queues the changes that the group coordinator requests, until the test lets them succeed or fail. */
public final class ManualPersister implements SharePersister {
    final Map<SharePartitionKey, ShareState> states = new HashMap<>();
    final List<Call> calls = new ArrayList<>();

    /** @param state null for a deletion */
    record Call(SharePartitionKey key, @Nullable ShareState state, CompletableFuture<ErrorCode> result) {}

    @Override
    public CompletionStage<ErrorCode> initialize(SharePartitionKey key, int stateEpoch, long startOffset, Owner owner) {
        return queue(key, new ShareState(stateEpoch, startOffset, 0, 0, List.of()));
    }

    @Override
    public CompletionStage<ErrorCode> delete(SharePartitionKey key) {
        return queue(key, null);
    }

    private CompletionStage<ErrorCode> queue(SharePartitionKey key, @Nullable ShareState state) {
        Call call = new Call(key, state, new CompletableFuture<>());
        calls.add(call);
        return call.result();
    }

    /** Carries out all queued calls, apart from those for the partitions that fail. */
    void finish(Predicate<SharePartitionKey> isFailing) {
        while (!calls.isEmpty()) {
            Call call = calls.remove(0);
            if (isFailing.test(call.key())) {
                call.result().complete(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            } else {
                states.compute(call.key(), (key, former) -> call.state());
                call.result().complete(ErrorCode.NONE);
            }
        }
    }

    @Override
    public CompletionStage<Result> read(SharePartitionKey key, int leaderEpoch) {
        throw new AssertionError("The group coordinator reads no state");
    }

    @Override
    public CompletionStage<Result> readSummary(SharePartitionKey key) {
        throw new AssertionError("The group coordinator reads no state");
    }

    @Override
    public CompletionStage<ErrorCode> write(SharePartitionKey key, int leaderEpoch, ShareState change) {
        throw new AssertionError("The group coordinator writes no deliveries");
    }
}

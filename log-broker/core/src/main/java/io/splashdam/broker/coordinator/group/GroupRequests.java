package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.Operation;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.ShardPartitioner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Passes requests that name a group to its shard, which first swaps the group in if necessary. Thread-safe. */
record GroupRequests(CoordinatorRuntime<GroupShard> runtime, ShardPartitioner partitioner) {
    /** See {@link CoordinatorRuntime#submit}. */
    <R> CompletionStage<R> submit(
            String groupId, int sizeBytes, Operation<GroupShard, R> operation, Function<ErrorCode, R> failure) {
        return runtime.submit(
                partitioner.partitionFor(groupId), sizeBytes, new OnGroup<>(groupId, operation, failure), failure);
    }

    private record OnGroup<R>(String groupId, Operation<GroupShard, R> operation, Function<ErrorCode, R> failure)
            implements Operation<GroupShard, R> {
        @Override
        public Decision prepare(GroupShard shard, ClockReading now) {
            return shard.idle().prepare(groupId, now);
        }

        @Override
        public Decision decide(GroupShard shard, PendingRequest<R> pendingRequest, ClockReading now) {
            return shard.idle().isSwapped(groupId)
                    ? Decision.respond(pendingRequest, failure.apply(ErrorCode.COORDINATOR_NOT_AVAILABLE))
                    : operation.decide(shard, pendingRequest, now);
        }
    }
}

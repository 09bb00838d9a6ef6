package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.Operation;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.RequestSize;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.share.ShareDraft;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatResponse;
import io.splashdam.broker.coordinator.group.share.StateChange;
import io.splashdam.broker.coordinator.group.share.StateChanges;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.limit.Owner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests for share groups, whose state the share coordinator stores. A change of that state has three
 * steps: the shard begins it, the {@link SharePersister} carries it out, and the shard records the result. What {@link
 * GroupCoordinator} says about threads, errors and authorization applies here too.
 */
public final class ShareGroupRequests {
    private final GroupRequests requests;
    private final SharePersister persister;
    private final Owner owner;

    /**
     * Holds the result of a change of offsets.
     *
     * @param error the error of the whole request
     * @param partitions the result for each partition that the share coordinator was asked to change
     */
    public record Changed(ErrorCode error, @Nullable String message, Map<SharePartitionKey, ErrorCode> partitions) {
        /** Returns the error of the request, or else of the first partition that has one. */
        public ErrorCode firstError() {
            return Stream.concat(Stream.of(error), partitions.values().stream())
                    .filter(each -> !each.isNone())
                    .findFirst()
                    .orElse(ErrorCode.NONE);
        }
    }

    ShareGroupRequests(GroupRequests requests, SharePersister persister, Owner owner) {
        this.requests = requests;
        this.persister = persister;
        this.owner = owner;
    }

    /** Handles ShareGroupHeartbeat. The response does not wait for the initialization of new partitions. */
    public CompletionStage<ShareHeartbeatResponse> heartbeat(ShareHeartbeatRequest request) {
        String defect = request.defect();
        if (defect != null) {
            return CompletableFuture.completedFuture(ShareHeartbeatResponse.failed(ErrorCode.INVALID_REQUEST, defect));
        }
        return submit(
                        request.groupId(),
                        request.sizeBytes(),
                        (groups, decisionBuilder) -> groups.heartbeat(request, decisionBuilder),
                        error -> new ShareGroups.Answer(ShareHeartbeatResponse.failed(error, null), null))
                .thenApply(answer -> {
                    if (answer.change() != null) {
                        var _ = carryOut(answer.change());
                    }
                    return answer.response();
                });
    }

    /** Describes a group. */
    public CompletionStage<ShareGroupDescription> describe(String groupId) {
        if (groupId.isEmpty()) {
            return CompletableFuture.completedFuture(
                    ShareGroupDescription.failed(ErrorCode.INVALID_GROUP_ID, null, groupId));
        }
        return requests.submit(
                groupId,
                RequestSize.BASE_BYTES,
                (shard, pendingRequest, now) ->
                        Decision.respond(pendingRequest, shard.shares().describe(groupId)),
                error -> ShareGroupDescription.failed(error, null, groupId));
    }

    /** Sets start offsets of a group without members, and forgets the deliveries. Creates the group if necessary. */
    public CompletionStage<Changed> alterOffsets(String groupId, Map<SharePartitionKey, Long> startOffsets) {
        return change(
                groupId,
                true,
                startOffsets.size(),
                (draft, image) -> StateChanges.beginReset(draft, startOffsets, image));
    }

    /** Deletes the state of a group without members for some topics. Topics without state are not in the result. */
    public CompletionStage<Changed> deleteOffsets(String groupId, Set<UUID> topicIds) {
        return change(
                groupId,
                false,
                topicIds.size(),
                (draft, image) -> StateChanges.beginOffsetDeletion(draft, topicIds, image));
    }

    /** Deletes a group without members, and its state. */
    CompletionStage<ErrorCode> deleteGroup(String groupId) {
        return change(groupId, false, 0, StateChanges::beginGroupDeletion)
                .thenApply(Changed::firstError)
                .thenApply(error -> error == ErrorCode.INVALID_GROUP_ID ? ErrorCode.GROUP_ID_NOT_FOUND : error);
    }

    private CompletionStage<Changed> change(
            String groupId, boolean mayCreate, int elements, BiFunction<ShareDraft, ClusterImage, StateChange> begin) {
        if (groupId.isEmpty() || !RecordString.fits(groupId)) {
            return CompletableFuture.completedFuture(new Changed(ErrorCode.INVALID_GROUP_ID, null, Map.of()));
        }
        return submit(
                        groupId,
                        RequestSize.BASE_BYTES + elements * RequestSize.ELEMENT_BYTES,
                        (groups, decisionBuilder) -> groups.begin(groupId, mayCreate, begin, decisionBuilder),
                        error -> new ShareGroups.Begun(error, null, null))
                .thenCompose(begun -> begun.change() == null
                        ? CompletableFuture.completedFuture(new Changed(begun.error(), begun.message(), Map.of()))
                        : carryOut(begun.change()));
    }

    private CompletionStage<Changed> carryOut(StateChange change) {
        return Slices.map(
                        List.copyOf(change.startOffsets().entrySet()),
                        each -> persist(change, each.getKey(), each.getValue())
                                .thenApply(error -> Map.entry(each.getKey(), error)))
                .thenCompose(results -> complete(change, results));
    }

    private CompletionStage<ErrorCode> persist(StateChange change, SharePartitionKey key, long startOffset) {
        return change.isDeletion()
                ? persister.delete(key)
                : persister.initialize(key, change.stateEpoch(), startOffset, owner);
    }

    private CompletionStage<Changed> complete(
            StateChange change, List<Map.Entry<SharePartitionKey, ErrorCode>> results) {
        Map<SharePartitionKey, ErrorCode> errors = new LinkedHashMap<>();
        results.forEach(result -> errors.put(result.getKey(), result.getValue()));
        Set<SharePartitionKey> failed = results.stream()
                .filter(result -> !result.getValue().isNone())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        // A request without a size is not refused when the coordinator is overloaded, so the change always ends.
        return submit(
                        change.groupId(),
                        0,
                        (groups, decisionBuilder) -> groups.complete(change, failed, decisionBuilder),
                        error -> error)
                .thenApply(error -> new Changed(error, null, errors));
    }

    private <R> CompletionStage<R> submit(
            String groupId,
            int sizeBytes,
            BiFunction<ShareGroups, DecisionBuilder, R> operation,
            Function<ErrorCode, R> failure) {
        Operation<GroupShard, R> decide = (shard, pendingRequest, now) -> {
            shard.memory().members().claim(groupId, owner, now.wallMs());
            DecisionBuilder decisionBuilder = new DecisionBuilder(now);
            decisionBuilder.respond(pendingRequest, operation.apply(shard.shares(), decisionBuilder));
            return decisionBuilder.decision();
        };
        return requests.submit(groupId, sizeBytes, decide, failure);
    }
}

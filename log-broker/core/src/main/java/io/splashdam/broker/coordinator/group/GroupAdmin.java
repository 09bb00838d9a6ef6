package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.RequestSize;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the operations that concern several groups, by gathering the responses of their shards. What {@link
 * GroupCoordinator} says about threads, errors and authorization applies here too.
 */
public final class GroupAdmin {
    private final CoordinatorRuntime<GroupShard> runtime;
    private final ShardPartitioner partitioner;
    private final ConsumerGroupConfig config;

    /** The group of each member that runs in this process. */
    private final Map<Object, String> embeddedMembers = new ConcurrentHashMap<>();

    GroupAdmin(CoordinatorRuntime<GroupShard> runtime, ShardPartitioner partitioner, ConsumerGroupConfig config) {
        this.runtime = runtime;
        this.partitioner = partitioner;
        this.config = config;
    }

    /** Handles DescribeGroups. Returns one description for each group, in the order of the request. */
    public CompletionStage<List<GroupDescription>> describeGroups(List<String> groupIds) {
        return Slices.map(groupIds, groupId -> {
            if (embeddedMembers.containsValue(groupId)) {
                return CompletableFuture.completedFuture(GroupDescription.ofEmbeddedMember(groupId));
            }
            return runtime.submit(
                    partitioner.partitionFor(groupId),
                    RequestSize.BASE_BYTES,
                    (shard, pendingRequest, now) -> shard.describe(groupId, pendingRequest),
                    error -> GroupDescription.failed(error, groupId));
        });
    }

    /** Makes {@link #describeGroups} report a member that runs in this process, until the returned action is run. */
    public Runnable showEmbeddedMember(String groupId) {
        Object member = new Object();
        embeddedMembers.put(member, groupId);
        return () -> embeddedMembers.remove(member);
    }

    /** Handles ConsumerGroupDescribe. Returns one description for each group, in the order of the request. */
    public CompletionStage<List<ConsumerGroupDescription>> describeConsumerGroups(List<String> groupIds) {
        return Slices.map(groupIds, groupId -> {
            if (groupId.isEmpty()) {
                return CompletableFuture.completedFuture(ConsumerGroupDescription.failed(
                        ErrorCode.INVALID_GROUP_ID, "The group id must not be empty.", groupId));
            }
            return runtime.submit(
                    partitioner.partitionFor(groupId),
                    RequestSize.BASE_BYTES,
                    (shard, pendingRequest, now) ->
                            shard.describeConsumers(groupId, config.assignors().get(0), pendingRequest),
                    error -> ConsumerGroupDescription.failed(error, null, groupId));
        });
    }

    /** Handles StreamsGroupDescribe. Returns one description for each group, in the order of the request. */
    public CompletionStage<List<StreamsGroupDescription>> describeStreamsGroups(List<String> groupIds) {
        return Slices.map(
                groupIds,
                groupId -> groupId.isEmpty()
                        ? CompletableFuture.completedFuture(
                                StreamsGroupDescription.failed(ErrorCode.INVALID_GROUP_ID, null, groupId))
                        : runtime.submit(
                                partitioner.partitionFor(groupId),
                                RequestSize.BASE_BYTES,
                                (shard, pendingRequest, now) -> shard.describeStreams(groupId, pendingRequest),
                                error -> StreamsGroupDescription.failed(error, null, groupId)));
    }

    /**
     * Handles ListGroups. Returns the groups sorted by id.
     *
     * @param states names of states, in upper or lower case; empty for all
     * @param types {@code classic}, {@code consumer} or {@code streams}, in upper or lower case; empty for all
     */
    public CompletionStage<ListGroupsResponse> listGroups(Set<String> states, Set<String> types) {
        List<CompletionStage<ListGroupsResponse>> parts = runtime.submitToAll(
                RequestSize.BASE_BYTES,
                (shard, pendingRequest, now) -> shard.list(pendingRequest),
                error -> new ListGroupsResponse(error, List.of()));
        Set<String> wantedStates = lowerCase(states);
        Set<String> wantedTypes = lowerCase(types);
        return Slices.gather(new ArrayList<>(), parts)
                .thenApply(responses -> merged(responses, wantedStates, wantedTypes));
    }

    private static Set<String> lowerCase(Set<String> names) {
        Set<String> lower = new TreeSet<>();
        names.forEach(name -> lower.add(name.toLowerCase(Locale.ROOT)));
        return lower;
    }

    private static ListGroupsResponse merged(
            List<ListGroupsResponse> responses, Set<String> states, Set<String> types) {
        ErrorCode error = ErrorCode.NONE;
        List<ListedGroup> groups = new ArrayList<>();
        for (ListGroupsResponse response : responses) {
            error = error.isNone() ? response.error() : error;
            for (ListedGroup group : response.groups()) {
                String state = group.stateInFilter();
                if ((states.isEmpty() || states.contains(state)) && (types.isEmpty() || types.contains(group.type()))) {
                    groups.add(group);
                }
            }
        }
        groups.sort((a, b) -> a.groupId().compareTo(b.groupId()));
        return new ListGroupsResponse(error, groups);
    }

    /**
     * Handles DeleteGroups: deletes empty groups and their offsets. Returns one error for each group, in the order of
     * the request.
     */
    public CompletionStage<List<ErrorCode>> deleteGroups(List<String> groupIds) {
        return Slices.map(
                groupIds,
                groupId -> runtime.submit(
                        partitioner.partitionFor(groupId),
                        RequestSize.BASE_BYTES,
                        (shard, pendingRequest, now) -> shard.delete(groupId, pendingRequest, now),
                        error -> error));
    }

    /**
     * Deletes the offsets of a deleted topic in all groups. Completes with NONE after all partitions have been updated.
     */
    public CompletionStage<ErrorCode> onTopicDeleted(String topic) {
        List<CompletionStage<ErrorCode>> parts = runtime.submitToAll(
                RequestSize.BASE_BYTES,
                (shard, pendingRequest, now) -> shard.topicDeleted(topic, pendingRequest, now),
                error -> error);
        return Slices.gather(new ArrayList<>(), parts)
                .thenApply(errors -> errors.stream()
                        .filter(error -> !error.isNone())
                        .findFirst()
                        .orElse(ErrorCode.NONE));
    }
}

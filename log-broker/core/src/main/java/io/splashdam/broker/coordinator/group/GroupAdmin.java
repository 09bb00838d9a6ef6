package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.Operation;
import io.splashdam.broker.coordinator.RequestSize;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.offset.PermanentGroups;
import io.splashdam.broker.coordinator.group.offset.SwappedGroups;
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
import java.util.function.Function;

/**
 * Runs the operations that concern several groups, by gathering the responses of their shards. What {@link
 * GroupCoordinator} says about threads, errors and authorization applies here too.
 */
public final class GroupAdmin {
    /** A page of a listing reads about this many blocks of the swap files, which are 4,000 small groups. */
    private static final int BLOCKS_PER_PAGE = 8_192;

    private final GroupRequests requests;
    private final ShareGroupRequests shares;
    private final GroupSwap swap;
    private final ConsumerGroupConfig config;

    /** The group of each member that runs in this process. */
    private final Map<Object, String> embeddedMembers = new ConcurrentHashMap<>();

    GroupAdmin(GroupRequests requests, ShareGroupRequests shares, GroupSwap swap, ConsumerGroupConfig config) {
        this.requests = requests;
        this.shares = shares;
        this.swap = swap;
        this.config = config;
    }

    /** Handles DescribeGroups. Returns one description for each group, in the order of the request. */
    public CompletionStage<List<GroupDescription>> describeGroups(List<String> groupIds) {
        return Slices.map(groupIds, groupId -> {
            if (embeddedMembers.containsValue(groupId)) {
                return CompletableFuture.completedFuture(GroupDescription.ofEmbeddedMember(groupId));
            }
            return requests.submit(
                    groupId,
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
            return requests.submit(
                    groupId,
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
                        : requests.submit(
                                groupId,
                                RequestSize.BASE_BYTES,
                                (shard, pendingRequest, now) -> shard.describeStreams(groupId, pendingRequest),
                                error -> StreamsGroupDescription.failed(error, null, groupId)));
    }

    /**
     * Handles ListGroups. Passes the groups to {@code pages}, because all of them together may not fit into the heap.
     * Each page is sorted by id. There is only one, unless thousands of groups are swapped out.
     *
     * @param states names of states, in upper or lower case; empty for all
     * @param types {@code classic}, {@code consumer}, {@code streams} or {@code share}, in upper or lower case; empty for all
     * @param pages returns an error to end the listing with it
     */
    public CompletionStage<ErrorCode> listGroups(
            Set<String> states, Set<String> types, Function<List<ListedGroup>, ErrorCode> pages) {
        Set<String> wantedStates = lowerCase(states);
        Set<String> wantedTypes = lowerCase(types);
        Function<ListGroupsResponse, ErrorCode> pass = page -> {
            ErrorCode error = pages.apply(page.groups().stream()
                    .filter(group -> states.isEmpty() || wantedStates.contains(group.stateInFilter()))
                    .filter(group -> types.isEmpty() || wantedTypes.contains(group.type()))
                    .toList());
            return page.error().isNone() ? error : page.error();
        };
        if (!states.isEmpty() && !wantedStates.contains(ListedGroup.EMPTY.toLowerCase(Locale.ROOT))) {
            return listGroupsOnHeap().thenApply(pass);
        }
        int bucketsPerPage = (int) Math.max(1, SwappedGroups.BUCKETS / (1 + swap.blocks() / BLOCKS_PER_PAGE));
        return listFrom(0, bucketsPerPage, pass);
    }

    private CompletionStage<ErrorCode> listFrom(int from, int buckets, Function<ListGroupsResponse, ErrorCode> pass) {
        int to = Math.min(from + buckets, SwappedGroups.BUCKETS);
        return list((shard, pendingRequest, now) -> shard.list(from, to, pendingRequest))
                .thenApply(pass)
                .thenCompose(error -> error.isNone() && to < SwappedGroups.BUCKETS
                        ? listFrom(to, buckets, pass)
                        : CompletableFuture.completedFuture(error));
    }

    /** Returns the groups that are not swapped out, sorted by id. Used for metrics, which must not read the others. */
    public CompletionStage<ListGroupsResponse> listGroupsOnHeap() {
        return list((shard, pendingRequest, now) -> shard.list(pendingRequest));
    }

    /** Returns {@link PermanentGroups#lowestOffset} for the groups on the heap of these shards, or 0 unless all are loaded here. */
    public CompletionStage<Long> lowestPermanentOffset(List<Integer> shards, String topic, int partition) {
        return Slices.map(
                        shards,
                        number -> requests.runtime()
                                .<Long>submit(
                                        number,
                                        RequestSize.BASE_BYTES,
                                        (shard, pendingRequest, now) -> Decision.respond(
                                                pendingRequest,
                                                PermanentGroups.lowestOffset(shard.store(), topic, partition)),
                                        error -> 0L))
                .thenApply(offsets -> offsets.stream().reduce(Long.MAX_VALUE, Math::min));
    }

    /** Returns the number of idle groups that are swapped out (docs/internals/design/limits.md). */
    public int swappedGroups() {
        return swap.count();
    }

    private CompletionStage<ListGroupsResponse> list(Operation<GroupShard, ListGroupsResponse> operation) {
        List<CompletionStage<ListGroupsResponse>> parts = requests.runtime()
                .submitToAll(RequestSize.BASE_BYTES, operation, error -> new ListGroupsResponse(error, List.of()));
        return Slices.gather(new ArrayList<>(), parts).thenApply(GroupAdmin::merged);
    }

    private static Set<String> lowerCase(Set<String> names) {
        Set<String> lower = new TreeSet<>();
        names.forEach(name -> lower.add(name.toLowerCase(Locale.ROOT)));
        return lower;
    }

    private static ListGroupsResponse merged(List<ListGroupsResponse> responses) {
        ErrorCode error = ErrorCode.NONE;
        List<ListedGroup> groups = new ArrayList<>();
        for (ListGroupsResponse response : responses) {
            error = error.isNone() ? response.error() : error;
            groups.addAll(response.groups());
        }
        groups.sort((a, b) -> a.groupId().compareTo(b.groupId()));
        return new ListGroupsResponse(error, groups);
    }

    /**
     * Handles DeleteGroups: deletes empty groups and their offsets. Returns one error for each group, in the order of
     * the request.
     */
    public CompletionStage<List<ErrorCode>> deleteGroups(List<String> groupIds) {
        return Slices.map(groupIds, this::deleteGroup);
    }

    private CompletionStage<ErrorCode> deleteGroup(String groupId) {
        CompletionStage<ErrorCode> ofOtherTypes = requests.submit(
                groupId,
                RequestSize.BASE_BYTES,
                (shard, pendingRequest, now) -> shard.delete(groupId, pendingRequest, now),
                error -> error);
        return ofOtherTypes.thenCompose(
                error -> error == ErrorCode.GROUP_ID_NOT_FOUND ? shares.deleteGroup(groupId) : ofOtherTypes);
    }

    /**
     * Deletes the offsets of a deleted topic in all groups. Completes with NONE after all partitions have been updated.
     */
    public CompletionStage<ErrorCode> onTopicDeleted(String topic) {
        List<CompletionStage<ErrorCode>> parts = requests.runtime()
                .submitToAll(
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

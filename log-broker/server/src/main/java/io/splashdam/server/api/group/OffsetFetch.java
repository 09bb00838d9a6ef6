package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse.FetchedOffset;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * OffsetFetch (key 9), versions 1 to 10: returns the committed offsets of groups.
 *
 * <p>From version 2, null stands for all topics, and the response has an error code for the group. Version 3 adds the
 * throttle time, and version 5 leader epochs. Version 6 is flexible. Version 7 can require stable offsets (KIP-447).
 * Version 8 supports several groups in one request (KIP-709). Version 9 adds member epochs of the consumer protocol.
 * Version 10 uses topic ids instead of names.
 *
 * <p>As in Kafka, each entry of a repeated group is answered. Repetitions multiply the response, so only a few are
 * allowed, and a partition is answered once in each entry.
 *
 * <p>Requires DESCRIBE on the group and on each topic. A request for all topics returns only the allowed ones.
 */
record OffsetFetch(PartitionLookup lookup, GroupCoordinator coordinator)
        implements RequestHandler<OffsetFetchRequestData> {
    private static final int FIRST_WITH_ERROR = 2;
    private static final int FIRST_WITH_GROUPS = 8;
    private static final int FIRST_WITH_IDS = 10;
    private static final int MAX_ENTRIES_PER_GROUP = 4;

    @Override
    public CompletionStage<? extends ApiMessage> handle(OffsetFetchRequestData request, RequestContext requestContext) {
        return requestContext.version() >= FIRST_WITH_GROUPS
                ? several(request, requestContext.permissions(), requestContext.version() >= FIRST_WITH_IDS)
                : single(request, requestContext.permissions(), requestContext.version());
    }

    private CompletionStage<FetchOffsetsResponse> fetch(Permissions permissions, FetchOffsetsRequest request) {
        if (!permissions.authorizeGroup(AclOperation.DESCRIBE, request.groupId())) {
            return Futures.completed(new FetchOffsetsResponse(ErrorCode.GROUP_AUTHORIZATION_FAILED, List.of()));
        }
        return fetch(request).thenApply(result -> {
            List<FetchedOffset> visible = new ArrayList<>();
            for (FetchedOffset offset : result.offsets()) {
                boolean isNamed = request.partitions() != null;
                if (isNamed
                        ? permissions.authorizeTopic(AclOperation.DESCRIBE, offset.topic())
                        : permissions.allowsDescribing(offset.topic())) {
                    visible.add(offset);
                } else if (isNamed) {
                    visible.add(unfetched(
                            new OffsetKey(offset.topic(), null, offset.partition()),
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED));
                }
            }
            return new FetchOffsetsResponse(result.error(), visible);
        });
    }

    private CompletionStage<FetchOffsetsResponse> fetch(FetchOffsetsRequest request) {
        return coordinator
                .fetchOffsets(request)
                .thenApply(
                        result -> request.requireStable() && result.error().isNone() && mayBeReplaced(request.groupId())
                                ? new FetchOffsetsResponse(ErrorCode.NOT_COORDINATOR, List.of())
                                : result);
    }

    private boolean mayBeReplaced(String groupId) {
        return lookup.mayBeReplaced(lookup.partition(ClusterImage.OFFSETS_TOPIC, coordinator.partitionFor(groupId)));
    }

    // ---- Versions 1 to 7: one group

    private CompletionStage<OffsetFetchResponseData> single(
            OffsetFetchRequestData request, Permissions permissions, short version) {
        List<OffsetFetchRequestTopic> topics = request.topics();
        List<OffsetKey> keys = topics == null ? null : new ArrayList<>();
        if (topics != null && keys != null) {
            for (OffsetFetchRequestTopic topic : topics) {
                addKeys(keys, topic.name(), idOf(topic.name()), topic.partitionIndexes());
            }
        }
        return fetch(
                        permissions,
                        new FetchOffsetsRequest(
                                request.groupId(),
                                null,
                                -1,
                                keys == null ? null : distinct(keys),
                                request.requireStable()))
                .thenApply(result -> toSingle(result, keys, version));
    }

    private @Nullable UUID idOf(String topic) {
        TopicImage found = lookup.topic(topic);
        return found == null ? null : found.id();
    }

    private static void addKeys(List<OffsetKey> keys, String topic, @Nullable UUID id, List<Integer> partitions) {
        for (int partition : partitions) {
            keys.add(new OffsetKey(topic, id, partition));
        }
    }

    private static List<OffsetKey> distinct(List<OffsetKey> keys) {
        Set<TopicPartition> seen = new HashSet<>();
        return keys.stream()
                .filter(key -> seen.add(new TopicPartition(key.topic(), key.partition())))
                .toList();
    }

    private static OffsetFetchResponseData toSingle(
            FetchOffsetsResponse result, @Nullable List<OffsetKey> keys, short version) {
        OffsetFetchResponseData response = new OffsetFetchResponseData();
        Map<String, OffsetFetchResponseTopic> topics = new LinkedHashMap<>();
        if (!result.error().isNone() && version < FIRST_WITH_ERROR && keys != null) {
            for (OffsetKey key : keys) {
                partitionsOf(topics, key.topic()).add(toWire(unfetched(key, result.error())));
            }
        }
        for (FetchedOffset offset : result.offsets()) {
            partitionsOf(topics, offset.topic()).add(toWire(offset));
        }
        if (version >= FIRST_WITH_ERROR) {
            response.setErrorCode(result.error().code());
        }
        return response.setTopics(new ArrayList<>(topics.values()));
    }

    private static FetchedOffset unfetched(OffsetKey key, ErrorCode error) {
        return new FetchedOffset(
                key.topic(),
                TopicIds.NONE,
                key.partition(),
                FetchOffsetsResponse.NO_OFFSET,
                FetchOffsetsResponse.NO_EPOCH,
                "",
                error);
    }

    private static List<OffsetFetchResponsePartition> partitionsOf(
            Map<String, OffsetFetchResponseTopic> topics, String name) {
        return topics.computeIfAbsent(name, unseen -> new OffsetFetchResponseTopic().setName(name))
                .partitions();
    }

    private static OffsetFetchResponsePartition toWire(FetchedOffset offset) {
        return new OffsetFetchResponsePartition()
                .setPartitionIndex(offset.partition())
                .setCommittedOffset(offset.offset())
                .setCommittedLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata())
                .setErrorCode(offset.error().code());
    }

    // ---- From version 8: several groups

    private CompletionStage<OffsetFetchResponseData> several(
            OffsetFetchRequestData request, Permissions permissions, boolean byId) {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        return Slices.map(
                        request.groups(),
                        group -> counts.merge(group.groupId(), 1, Integer::sum) <= MAX_ENTRIES_PER_GROUP
                                ? group(group, permissions, request.requireStable(), byId)
                                : Futures.completed(new OffsetFetchResponseGroup()
                                        .setGroupId(group.groupId())
                                        .setErrorCode(ErrorCode.INVALID_REQUEST.code())))
                .thenApply(results -> new OffsetFetchResponseData().setGroups(results));
    }

    private CompletionStage<OffsetFetchResponseGroup> group(
            OffsetFetchRequestGroup group, Permissions permissions, boolean requireStable, boolean byId) {
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        List<OffsetKey> keys = keysOf(group, byId, unknown);
        return fetch(
                        permissions,
                        new FetchOffsetsRequest(
                                group.groupId(), group.memberId(), group.memberEpoch(), keys, requireStable))
                .thenApply(result -> toGroup(group.groupId(), result, unknown));
    }

    private @Nullable List<OffsetKey> keysOf(
            OffsetFetchRequestGroup group, boolean byId, List<OffsetFetchResponseTopics> unknown) {
        List<OffsetFetchRequestTopics> topics = group.topics();
        if (topics == null) {
            return null;
        }
        List<OffsetKey> keys = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : topics) {
            TopicImage found = byId ? lookup.topic(TopicIds.fromWire(topic.topicId())) : null;
            if (!byId) {
                addKeys(keys, topic.name(), idOf(topic.name()), topic.partitionIndexes());
            } else if (found != null) {
                addKeys(keys, found.name(), found.id(), topic.partitionIndexes());
            } else {
                unknown.add(unknownId(topic));
            }
        }
        return distinct(keys);
    }

    private static OffsetFetchResponseTopics unknownId(OffsetFetchRequestTopics topic) {
        OffsetFetchResponseTopics topicResponse = new OffsetFetchResponseTopics().setTopicId(topic.topicId());
        for (int partition : topic.partitionIndexes()) {
            topicResponse
                    .partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(partition)
                            .setCommittedOffset(FetchOffsetsResponse.NO_OFFSET)
                            .setMetadata("")
                            .setErrorCode(ErrorCode.UNKNOWN_TOPIC_ID.code()));
        }
        return topicResponse;
    }

    private OffsetFetchResponseGroup toGroup(
            String groupId, FetchOffsetsResponse result, List<OffsetFetchResponseTopics> unknown) {
        Map<String, OffsetFetchResponseTopics> topics = new LinkedHashMap<>();
        for (FetchedOffset offset : result.offsets()) {
            topics.computeIfAbsent(offset.topic(), unseen -> topicOf(offset))
                    .partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(offset.partition())
                            .setCommittedOffset(offset.offset())
                            .setCommittedLeaderEpoch(offset.leaderEpoch())
                            .setMetadata(offset.metadata())
                            .setErrorCode(offset.error().code()));
        }
        List<OffsetFetchResponseTopics> all = new ArrayList<>(topics.values());
        if (result.error().isNone()) {
            all.addAll(unknown);
        }
        return new OffsetFetchResponseGroup()
                .setGroupId(groupId)
                .setErrorCode(result.error().code())
                .setTopics(all);
    }

    private OffsetFetchResponseTopics topicOf(FetchedOffset offset) {
        UUID id = offset.topicId().equals(TopicIds.NONE) ? idOf(offset.topic()) : offset.topicId();
        return new OffsetFetchResponseTopics()
                .setName(offset.topic())
                .setTopicId(TopicIds.toWire(id == null ? TopicIds.NONE : id));
    }
}

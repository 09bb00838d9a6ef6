package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.ShareGroupRequests;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.routing.ShareOffsets.Position;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import io.splashdam.server.wire.ExhaustedField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeShareGroupOffsets (key 90), versions 0 and 1: returns the start offsets of share groups (KIP-932).
 *
 * <p>Version 1 adds the lag (KIP-1226). As in Kafka, an unknown group, topic or partition is no error; its numbers are -1.
 * The number of records that have used up their deliveries is in the {@link ExhaustedField} of each partition.
 *
 * <p>Requires DESCRIBE on each group and topic. If the request names no topics, those without it are left out.
 */
record DescribeShareGroupOffsets(Supplier<ClusterImage> images, ShareGroupRequests shares, ShareOffsets offsets)
        implements RequestHandler<DescribeShareGroupOffsetsRequestData> {
    private static final UUID NO_TOPIC_ID = new UUID(0, 0);

    /** A topic of the response. Its id is {@link #NO_TOPIC_ID} if it does not exist, or if there is an error. */
    private record Wanted(String name, UUID id, Collection<Integer> partitions, ErrorCode error) {}

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeShareGroupOffsetsRequestData request, RequestContext requestContext) {
        // Repetitions of a group are left out, because they would multiply the response.
        Map<String, DescribeShareGroupOffsetsRequestGroup> byId = new LinkedHashMap<>();
        request.groups().forEach(group -> byId.putIfAbsent(group.groupId(), group));
        return Slices.map(List.copyOf(byId.values()), group -> describe(group, requestContext.permissions()))
                .thenApply(groups -> new DescribeShareGroupOffsetsResponseData().setGroups(groups));
    }

    private CompletionStage<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup request, Permissions permissions) {
        String groupId = request.groupId();
        var response = new DescribeShareGroupOffsetsResponseGroup().setGroupId(groupId);
        if (!permissions.authorizeGroup(AclOperation.DESCRIBE, groupId)) {
            return Futures.completed(response.setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }
        return shares.describe(groupId).thenCompose(group -> {
            if (!List.of(ErrorCode.NONE, ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.INVALID_GROUP_ID)
                    .contains(group.error())) {
                return Futures.completed(response.setErrorCode(group.error().code()));
            }
            List<Wanted> topics =
                    request.topics() == null ? all(group, permissions) : named(request.topics(), permissions);
            return offsets.of(initialized(topics, group))
                    .thenApply(positions -> response.setTopics(toWire(groupId, topics, positions)));
        });
    }

    private List<Wanted> all(ShareGroupDescription group, Permissions permissions) {
        return group.initialized().partitions().keySet().stream()
                .flatMap(topicId -> Stream.ofNullable(images.get().topic(topicId)))
                .filter(topic -> permissions.allowsDescribing(topic.name()))
                .map(topic ->
                        new Wanted(topic.name(), topic.id(), group.initialized().of(topic.id()), ErrorCode.NONE))
                .toList();
    }

    private List<Wanted> named(List<DescribeShareGroupOffsetsRequestTopic> topics, Permissions permissions) {
        List<Wanted> wanted = new ArrayList<>();
        for (DescribeShareGroupOffsetsRequestTopic topic : topics) {
            boolean isAllowed = permissions.authorizeTopic(AclOperation.DESCRIBE, topic.topicName());
            TopicImage found = isAllowed ? images.get().topic(topic.topicName()) : null;
            wanted.add(new Wanted(
                    topic.topicName(),
                    found == null ? NO_TOPIC_ID : found.id(),
                    topic.partitions(),
                    isAllowed ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        }
        return wanted;
    }

    private static List<SharePartitionKey> initialized(List<Wanted> topics, ShareGroupDescription group) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(group.initialized().of(topic.id())::contains)
                        .map(partition -> new SharePartitionKey(group.groupId(), topic.id(), partition)))
                .distinct()
                .toList();
    }

    private static List<DescribeShareGroupOffsetsResponseTopic> toWire(
            String groupId, List<Wanted> topics, List<Position> positions) {
        Map<SharePartitionKey, Position> byKey =
                positions.stream().collect(Collectors.toMap(Position::key, position -> position));
        return topics.stream()
                .map(topic -> new DescribeShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.name())
                        .setTopicId(TopicIds.toWire(topic.id()))
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> new SharePartitionKey(groupId, topic.id(), partition))
                                .map(key -> toWire(byKey.getOrDefault(key, Position.unknown(key, topic.error()))))
                                .toList()))
                .toList();
    }

    private static DescribeShareGroupOffsetsResponsePartition toWire(Position position) {
        var partition = new DescribeShareGroupOffsetsResponsePartition()
                .setPartitionIndex(position.key().partition())
                .setErrorCode(position.error().code())
                .setStartOffset(position.startOffset())
                .setLeaderEpoch(position.leaderEpoch())
                .setLag(position.lag());
        // The field is also sent for 0, so that our tools can tell that from a broker that does not count.
        ExhaustedField.set(partition, position.exhaustedCount());
        return partition;
    }
}

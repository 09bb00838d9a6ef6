package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * OffsetCommit (key 8), versions 2 to 10: commits offsets of a group.
 *
 * <p>Versions 2 to 4 have a retention time. Version 3 adds the throttle time, version 6 leader epochs, and version 7
 * static members. Version 8 is flexible. Version 9 adds member epochs of the consumer protocol. Version 10 uses topic
 * ids instead of names.
 *
 * <p>Requires READ on the group and on each topic.
 */
record OffsetCommit(Supplier<ClusterImage> images, GroupCoordinator groups)
        implements RequestHandler<OffsetCommitRequestData> {
    private static final int FIRST_WITH_MEMBER_EPOCHS = 9;
    private static final int FIRST_WITH_IDS = 10;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            OffsetCommitRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        ErrorCode ofRequest = permissions.authorizeGroup(AclOperation.READ, request.groupId())
                ? ErrorCode.NONE
                : ErrorCode.GROUP_AUTHORIZATION_FAILED;
        boolean byId = requestContext.version() >= FIRST_WITH_IDS;
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        List<PartitionCommit> commits = new ArrayList<>();
        List<OffsetCommitResponsePartition> committed = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            TopicImage found = byId
                    ? images.get().topic(TopicIds.fromWire(topic.topicId()))
                    : images.get().topic(topic.name());
            ErrorCode refusal = ofRequest.isNone()
                    ? Refusals.ofTopic(permissions, AclOperation.READ, byId ? null : topic.name(), found)
                    : ofRequest;
            OffsetCommitResponseTopic topicResponse =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            response.topics().add(topicResponse);
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                OffsetCommitResponsePartition partitionResponse =
                        new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
                topicResponse.partitions().add(partitionResponse);
                if (!refusal.isNone()) {
                    partitionResponse.setErrorCode(refusal.code());
                } else if (found == null || !isPartitionOf(found, partition.partitionIndex())) {
                    partitionResponse.setErrorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else {
                    commits.add(toCore(found, partition));
                    committed.add(partitionResponse);
                }
            }
        }
        if (commits.isEmpty()) {
            return Futures.completed(response);
        }
        return groups.onBehalfOf(permissions.owner())
                .commitOffsets(toCore(request, commits, requestContext.version()))
                .thenApply(result -> {
                    for (int i = 0; i < committed.size(); i++) {
                        committed.get(i).setErrorCode(result.errors().get(i).code());
                    }
                    return response;
                });
    }

    private static boolean isPartitionOf(TopicImage topic, int partition) {
        return partition >= 0 && partition < topic.partitions();
    }

    private static PartitionCommit toCore(TopicImage topic, OffsetCommitRequestPartition partition) {
        return new PartitionCommit(
                topic.name(),
                topic.id(),
                partition.partitionIndex(),
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata());
    }

    private static CommitRequest toCore(OffsetCommitRequestData request, List<PartitionCommit> commits, short version) {
        return new CommitRequest(
                request.groupId(),
                request.generationIdOrMemberEpoch(),
                request.memberId(),
                request.groupInstanceId(),
                request.retentionTimeMs(),
                version >= FIRST_WITH_MEMBER_EPOCHS,
                commits);
    }
}

package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.coordinator.group.ShareGroupRequests;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.group.share.ShareMember;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * ShareGroupDescribe (key 77), version 1: describes share groups, with their members and assignments (KIP-932).
 *
 * <p>Version 0 belonged to the early access of Kafka 4.0, and is not supported.
 *
 * <p>Requires DESCRIBE on each group and on the topics that are assigned to its members.
 */
record ShareGroupDescribe(Supplier<ClusterImage> images, ShareGroupRequests shares)
        implements RequestHandler<ShareGroupDescribeRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ShareGroupDescribeRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        Refusals.Groups ids = Refusals.ofGroups(permissions, AclOperation.DESCRIBE, request.groupIds());
        return Slices.map(ids.allowed(), shares::describe).thenApply(groups -> {
            var response = new ShareGroupDescribeResponseData();
            ids.refused().forEach(id -> response.groups().add(failed(id, ErrorCode.GROUP_AUTHORIZATION_FAILED, null)));
            for (ShareGroupDescription group : groups) {
                DescribedGroup described = toWire(group);
                if (request.includeAuthorizedOperations() && group.error().isNone()) {
                    described.setAuthorizedOperations(AuthorizedOperations.ofGroup(permissions, group.groupId()));
                }
                response.groups().add(ifTopicsAreVisible(described, permissions));
            }
            return response;
        });
    }

    private static DescribedGroup ifTopicsAreVisible(DescribedGroup group, Permissions permissions) {
        boolean isAllowed = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .allMatch(topic -> permissions.authorizeTopic(AclOperation.DESCRIBE, topic.topicName()));
        return isAllowed
                ? group
                : failed(
                        group.groupId(),
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        Refusals.message(AclOperation.DESCRIBE, "topics of the group"));
    }

    private static DescribedGroup failed(String groupId, ErrorCode error, @Nullable String message) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private DescribedGroup toWire(ShareGroupDescription group) {
        if (!group.error().isNone()) {
            return failed(group.groupId(), group.error(), group.message());
        }
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(ShareGroupDescription.ASSIGNOR)
                .setMembers(group.members().stream().map(this::toWire).toList());
    }

    /** Topics that have been deleted in the meantime are left out of the assignment, because their names are unknown. */
    private Member toWire(ShareMember member) {
        ShareMember.Subscription subscription = member.subscription();
        Member described = new Member()
                .setMemberId(member.memberId())
                .setRackId(subscription.rackId())
                .setMemberEpoch(member.epoch())
                .setClientId(subscription.clientId())
                .setClientHost(subscription.clientHost())
                .setSubscribedTopicNames(List.copyOf(subscription.topicNames()));
        member.current().assignment().partitions().forEach((topicId, partitions) -> {
            TopicImage topic = images.get().topic(topicId);
            if (topic != null) {
                described
                        .assignment()
                        .topicPartitions()
                        .add(new TopicPartitions()
                                .setTopicId(TopicIds.toWire(topicId))
                                .setTopicName(topic.name())
                                .setPartitions(List.copyOf(partitions)));
            }
        });
        return described;
    }
}

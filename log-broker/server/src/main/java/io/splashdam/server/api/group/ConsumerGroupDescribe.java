package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.ConsumerGroupDescription;
import io.splashdam.broker.coordinator.group.ConsumerGroupDescription.DescribedMember;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ConsumerGroupDescribe (key 69), versions 0 and 1: describes groups that use the consumer protocol (KIP-848), with
 * their members, current and target assignments.
 *
 * <p>Version 0 is flexible. Version 1 adds the protocol that each member uses.
 *
 * <p>Requires DESCRIBE on each group and on the topics that are assigned to its members.
 */
record ConsumerGroupDescribe(Supplier<ClusterImage> images, GroupAdmin admin)
        implements RequestHandler<ConsumerGroupDescribeRequestData> {
    private static final byte CLASSIC = 0;
    private static final byte CONSUMER = 1;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ConsumerGroupDescribeRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        Refusals.Groups ids = Refusals.ofGroups(permissions, AclOperation.DESCRIBE, request.groupIds());
        return admin.describeConsumerGroups(ids.allowed()).thenApply(groups -> {
            ConsumerGroupDescribeResponseData response = new ConsumerGroupDescribeResponseData();
            ids.refused()
                    .forEach(id -> response.groups()
                            .add(new DescribedGroup()
                                    .setGroupId(id)
                                    .setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code())));
            for (ConsumerGroupDescription group : groups) {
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
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> permissions.authorizeTopic(AclOperation.DESCRIBE, topic.topicName()));
        return isAllowed
                ? group
                : new DescribedGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(Refusals.message(AclOperation.DESCRIBE, "topics of the group"));
    }

    private DescribedGroup toWire(ConsumerGroupDescription group) {
        DescribedGroup described = new DescribedGroup()
                .setErrorCode(group.error().code())
                .setErrorMessage(group.message())
                .setGroupId(group.groupId());
        if (!group.error().isNone()) {
            return described;
        }
        described
                .setGroupState(group.state().kafkaName())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignorName());
        group.members().forEach(member -> described.members().add(toWire(member)));
        return described;
    }

    private Member toWire(DescribedMember member) {
        return new Member()
                .setMemberId(member.memberId())
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setMemberEpoch(member.epoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(new ArrayList<>(member.topicNames()))
                .setSubscribedTopicRegex(member.topicRegex())
                .setAssignment(toWire(member.assignment()))
                .setTargetAssignment(toWire(member.target()))
                .setMemberType(member.usesClassicProtocol() ? CLASSIC : CONSUMER);
    }

    /**
     * Encodes an assignment. Topics that have been deleted in the meantime are left out, because their names are
     * unknown.
     */
    private ConsumerGroupDescribeResponseData.Assignment toWire(Assignment assignment) {
        ConsumerGroupDescribeResponseData.Assignment data = new ConsumerGroupDescribeResponseData.Assignment();
        assignment.partitions().forEach((topicId, partitions) -> {
            TopicImage topic = images.get().topic(topicId);
            if (topic != null) {
                data.topicPartitions()
                        .add(new TopicPartitions()
                                .setTopicId(TopicIds.toWire(topicId))
                                .setTopicName(topic.name())
                                .setPartitions(new ArrayList<>(partitions)));
            }
        });
        return data;
    }
}

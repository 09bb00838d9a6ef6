package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.GroupTopology;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.MemberMetadata;
import io.splashdam.broker.coordinator.group.streams.StickyTaskAssignor;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription.DescribedMember;
import io.splashdam.broker.coordinator.group.streams.StreamsMember;
import io.splashdam.broker.coordinator.group.streams.Tasks;
import io.splashdam.broker.coordinator.group.streams.UserEndpoint;
import io.splashdam.broker.telemetry.TopologyDescriptions;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopologyDescription;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupDescribe (key 89), versions 0 and 1: describes groups that use the streams protocol (KIP-1071), with their
 * topics, members, current and target assignments.
 *
 * <p>Version 0 is flexible. Version 1 adds the name of the assignor (KIP-1357) and the description of the processors
 * (KIP-1331). A broker with a console keeps it while the group has members.
 *
 * <p>Requires DESCRIBE on each group and on the topics of its topology.
 */
record StreamsGroupDescribe(Supplier<ClusterImage> images, GroupAdmin admin, TopologyDescriptions descriptions)
        implements RequestHandler<StreamsGroupDescribeRequestData> {
    private static final byte DESCRIPTION_NOT_STORED = 1;
    private static final byte DESCRIPTION_AVAILABLE = 3;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            StreamsGroupDescribeRequestData request, RequestContext requestContext) {
        StreamsGroupDescribeResponseData response = new StreamsGroupDescribeResponseData();
        if (!StreamsGroupHeartbeat.isEnabled(images.get())) {
            GroupError disabled = StreamsGroupHeartbeat.DISABLED;
            request.groupIds().forEach(id -> response.groups().add(failed(id, disabled.error(), disabled.message())));
            return Futures.completed(response);
        }
        Permissions permissions = requestContext.permissions();
        Refusals.Groups ids = Refusals.ofGroups(permissions, AclOperation.DESCRIBE, request.groupIds());
        ids.refused().forEach(id -> response.groups().add(failed(id, ErrorCode.GROUP_AUTHORIZATION_FAILED, null)));
        return admin.describeStreamsGroups(ids.allowed()).thenApply(groups -> {
            groups.forEach(group -> response.groups().add(describe(group, request, permissions)));
            return response;
        });
    }

    private static DescribedGroup failed(String groupId, ErrorCode error, @Nullable String message) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private DescribedGroup describe(
            StreamsGroupDescription group, StreamsGroupDescribeRequestData request, Permissions permissions) {
        if (!group.error().isNone()) {
            return failed(group.groupId(), group.error(), group.message());
        }
        GroupTopology topology = group.topology();
        if (topology != null
                && !topology.topics().stream()
                        .allMatch(topic -> permissions.authorizeTopic(AclOperation.DESCRIBE, topic))) {
            return failed(
                    group.groupId(),
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    Refusals.message(AclOperation.DESCRIBE, "topics of the group"));
        }
        DescribedGroup described = new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state().kafkaName())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(StickyTaskAssignor.NAME)
                .setTopology(topology == null ? null : toWire(topology))
                .setMembers(group.members().stream()
                        .map(StreamsGroupDescribe::toWire)
                        .toList());
        if (request.includeAuthorizedOperations()) {
            described.setAuthorizedOperations(AuthorizedOperations.ofGroup(permissions, group.groupId()));
        }
        return request.includeTopologyDescription() ? withDescription(described) : described;
    }

    private DescribedGroup withDescription(DescribedGroup group) {
        ByteBuffer encoded = group.members().isEmpty() ? null : descriptions.encoded(group.groupId());
        if (encoded == null) {
            return group.setTopologyDescriptionStatus(DESCRIPTION_NOT_STORED);
        }
        // The structure has the same fields as that in the member's request.
        return group.setTopologyDescriptionStatus(DESCRIPTION_AVAILABLE)
                .setTopologyDescription(new TopologyDescription(new ByteBufferAccessor(encoded), (short) 1));
    }

    private static StreamsGroupDescribeResponseData.Topology toWire(GroupTopology topology) {
        List<Subtopology> subtopologies = topology.subtopologies().stream()
                .map(each -> new Subtopology()
                        .setSubtopologyId(each.id())
                        .setSourceTopics(each.sourceTopics().stream().sorted().toList())
                        .setRepartitionSinkTopics(
                                each.repartitionSinks().stream().sorted().toList())
                        .setStateChangelogTopics(topics(each.changelogs()))
                        .setRepartitionSourceTopics(topics(each.repartitionSources())))
                .sorted(Comparator.comparing(Subtopology::subtopologyId))
                .toList();
        return new StreamsGroupDescribeResponseData.Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(subtopologies);
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor(topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.configs())))
                .sorted(Comparator.comparing(TopicInfo::name))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue()))
                .toList();
    }

    private static Member toWire(DescribedMember described) {
        StreamsMember member = described.member();
        MemberMetadata metadata = member.metadata();
        UserEndpoint endpoint = metadata.endpoint();
        return new Member()
                .setMemberId(member.memberId())
                .setMemberEpoch(member.epoch())
                .setInstanceId(metadata.instanceId())
                .setRackId(metadata.rackId())
                .setClientId(metadata.clientId())
                .setClientHost(metadata.clientHost())
                .setTopologyEpoch(metadata.topologyEpoch())
                .setProcessId(metadata.processId())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setClientTags(pairs(metadata.clientTags()))
                .setTaskOffsets(offsets(described.offsets().offsets()))
                .setTaskEndOffsets(offsets(described.offsets().endOffsets()))
                .setAssignment(toWire(member.current().assigned()))
                .setTargetAssignment(toWire(described.target()));
    }

    private static List<TaskOffset> offsets(Map<GroupTask, Long> offsets) {
        return offsets.entrySet().stream()
                .map(each -> new TaskOffset()
                        .setSubtopologyId(each.getKey().subtopologyId())
                        .setPartition(each.getKey().partition())
                        .setOffset(each.getValue()))
                .toList();
    }

    private static Assignment toWire(Tasks tasks) {
        return new Assignment()
                .setActiveTasks(ids(tasks.active()))
                .setStandbyTasks(ids(tasks.standby()))
                .setWarmupTasks(ids(tasks.warmup()));
    }

    private static List<TaskIds> ids(SortedSet<GroupTask> tasks) {
        return GroupTask.bySubtopology(tasks).entrySet().stream()
                .map(each -> new TaskIds().setSubtopologyId(each.getKey()).setPartitions(each.getValue()))
                .toList();
    }
}

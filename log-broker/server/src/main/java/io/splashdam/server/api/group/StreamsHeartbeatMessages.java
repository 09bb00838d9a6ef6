package io.splashdam.server.api.group;

import io.splashdam.broker.coordinator.group.streams.EndpointPartitions;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.GroupTopology;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus;
import io.splashdam.broker.coordinator.group.streams.Tasks;
import io.splashdam.broker.coordinator.group.streams.UserEndpoint;
import io.splashdam.server.api.request.RequestContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Converts the messages of {@link StreamsGroupHeartbeat} to and from the types of the group coordinator. */
final class StreamsHeartbeatMessages {
    private static final int FIRST_WITH_MISSING_TAGS = 1;

    /** Kafka 4.4 has only internal settings for these two values, because it does not assign warm-up tasks yet. */
    private static final int TASK_OFFSET_INTERVAL_MS = 60_000;

    private static final long ACCEPTABLE_RECOVERY_LAG = 10_000;

    private StreamsHeartbeatMessages() {}

    static StreamsHeartbeatRequest toCore(StreamsGroupHeartbeatRequestData request, RequestContext requestContext) {
        var endpoint = request.userEndpoint();
        return new StreamsHeartbeatRequest(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.endpointInformationEpoch(),
                request.instanceId(),
                request.rackId(),
                request.rebalanceTimeoutMs(),
                request.topology() == null ? null : toCore(request.topology()),
                tasks(request.activeTasks()),
                tasks(request.standbyTasks()),
                tasks(request.warmupTasks()),
                request.processId(),
                endpoint == null ? null : new UserEndpoint(endpoint.host(), endpoint.port()),
                request.clientTags() == null ? null : new TreeMap<>(pairs(request.clientTags())),
                offsets(request.taskOffsets()),
                offsets(request.taskEndOffsets()),
                request.shutdownApplication(),
                requestContext.clientId(),
                requestContext.host());
    }

    private static GroupTopology toCore(StreamsGroupHeartbeatRequestData.Topology topology) {
        return new GroupTopology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(StreamsHeartbeatMessages::toCore)
                        .toList());
    }

    private static Subtopology toCore(StreamsGroupHeartbeatRequestData.Subtopology subtopology) {
        return new Subtopology(
                subtopology.subtopologyId(),
                subtopology.sourceTopics(),
                subtopology.sourceTopicRegex(),
                topics(subtopology.stateChangelogTopics()),
                subtopology.repartitionSinkTopics(),
                topics(subtopology.repartitionSourceTopics()),
                subtopology.copartitionGroups().stream()
                        .map(group -> new CopartitionGroup(
                                group.sourceTopics(), group.sourceTopicRegex(), group.repartitionSourceTopics()))
                        .toList());
    }

    private static List<InternalTopic> topics(List<TopicInfo> topics) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), topic.partitions(), topic.replicationFactor(), pairs(topic.topicConfigs())))
                .toList();
    }

    private static Map<String, String> pairs(List<KeyValue> list) {
        Map<String, String> pairs = new LinkedHashMap<>();
        list.forEach(pair -> pairs.put(pair.key(), pair.value()));
        return pairs;
    }

    private static @Nullable SortedSet<GroupTask> tasks(@Nullable List<StreamsGroupHeartbeatRequestData.TaskIds> list) {
        if (list == null) {
            return null;
        }
        SortedSet<GroupTask> tasks = new TreeSet<>();
        list.forEach(ids ->
                ids.partitions().forEach(partition -> tasks.add(new GroupTask(ids.subtopologyId(), partition))));
        return tasks;
    }

    private static @Nullable SortedMap<GroupTask, Long> offsets(@Nullable List<TaskOffset> list) {
        if (list == null) {
            return null;
        }
        SortedMap<GroupTask, Long> offsets = new TreeMap<>();
        list.forEach(each -> offsets.put(new GroupTask(each.subtopologyId(), each.partition()), each.offset()));
        return offsets;
    }

    static StreamsGroupHeartbeatResponseData toWire(StreamsHeartbeatResponse response, int version) {
        StreamsGroupHeartbeatResponseData data = new StreamsGroupHeartbeatResponseData()
                .setErrorCode(response.error().code())
                .setErrorMessage(response.message())
                .setMemberId(response.memberId())
                .setMemberEpoch(response.memberEpoch())
                .setHeartbeatIntervalMs(response.heartbeatIntervalMs())
                .setEndpointInformationEpoch(response.endpointEpoch());
        if (response.heartbeatIntervalMs() > 0) {
            data.setTaskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MS).setAcceptableRecoveryLag(ACCEPTABLE_RECOVERY_LAG);
        }
        for (StreamsStatus status : response.statuses()) {
            if (status.code() != StreamsStatus.Code.MISSING_CLIENT_TAGS || version >= FIRST_WITH_MISSING_TAGS) {
                data.status().add(new Status().setStatusCode(status.code().id()).setStatusDetail(status.detail()));
            }
        }
        Tasks tasks = response.tasks();
        if (tasks != null) {
            data.setActiveTasks(toWire(tasks.active()))
                    .setStandbyTasks(toWire(tasks.standby()))
                    .setWarmupTasks(toWire(tasks.warmup()));
        }
        List<EndpointPartitions> endpoints = response.endpoints();
        return endpoints == null
                ? data
                : data.setPartitionsByUserEndpoint(
                        endpoints.stream().map(StreamsHeartbeatMessages::toWire).toList());
    }

    private static List<TaskIds> toWire(SortedSet<GroupTask> tasks) {
        return GroupTask.bySubtopology(tasks).entrySet().stream()
                .map(each -> new TaskIds().setSubtopologyId(each.getKey()).setPartitions(each.getValue()))
                .toList();
    }

    private static EndpointToPartitions toWire(EndpointPartitions member) {
        return new EndpointToPartitions()
                .setUserEndpoint(new Endpoint()
                        .setHost(member.endpoint().host())
                        .setPort(member.endpoint().port()))
                .setActivePartitions(partitions(member.active()))
                .setStandbyPartitions(partitions(member.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> byTopic) {
        return byTopic.entrySet().stream()
                .map(each -> new TopicPartition().setTopic(each.getKey()).setPartitions(each.getValue()))
                .toList();
    }
}

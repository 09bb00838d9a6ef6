package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.coordinator.group.streams.EndpointPartitions;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.GroupTopology;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.Tasks;
import io.splashdam.broker.coordinator.group.streams.UserEndpoint;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.jspecify.annotations.Nullable;

/** Converts our heartbeat requests to Kafka's, and parts of Kafka's responses to ours. */
final class KafkaStreamsMessages {
    private KafkaStreamsMessages() {}

    /** The request has an endpoint epoch that never matches, so that each response contains all endpoints. */
    static StreamsGroupHeartbeatRequestData kafkas(StreamsHeartbeatRequest request) {
        UserEndpoint endpoint = request.endpoint();
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(request.groupId())
                .setMemberId(request.memberId())
                .setMemberEpoch(request.memberEpoch())
                .setEndpointInformationEpoch(-1)
                .setInstanceId(request.instanceId())
                .setRackId(request.rackId())
                .setRebalanceTimeoutMs(request.rebalanceTimeoutMs())
                .setTopology(request.topology() == null ? null : kafkas(request.topology()))
                .setActiveTasks(ids(request.activeTasks()))
                .setStandbyTasks(ids(request.standbyTasks()))
                .setWarmupTasks(ids(request.warmupTasks()))
                .setProcessId(request.processId())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setClientTags(request.clientTags() == null ? null : pairs(request.clientTags()))
                .setTaskOffsets(request.taskOffsets() == null ? null : offsets(request.taskOffsets()))
                .setShutdownApplication(request.isShutdownRequested());
    }

    private static StreamsGroupHeartbeatRequestData.Topology kafkas(GroupTopology topology) {
        var data = new StreamsGroupHeartbeatRequestData.Topology().setEpoch(topology.epoch());
        topology.subtopologies()
                .forEach(each -> data.subtopologies()
                        .add(new Subtopology()
                                .setSubtopologyId(each.id())
                                .setSourceTopics(each.sourceTopics())
                                .setStateChangelogTopics(topics(each.changelogs()))
                                .setRepartitionSinkTopics(each.repartitionSinks())
                                .setRepartitionSourceTopics(topics(each.repartitionSources()))
                                .setCopartitionGroups(each.copartitionGroups().stream()
                                        .map(group -> new CopartitionGroup()
                                                .setSourceTopics(group.sourceTopics())
                                                .setRepartitionSourceTopics(group.repartitionSources()))
                                        .toList())));
        return data;
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor(topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.configs())))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue()))
                .toList();
    }

    private static List<TaskOffset> offsets(Map<GroupTask, Long> offsets) {
        return offsets.entrySet().stream()
                .map(each -> new TaskOffset()
                        .setSubtopologyId(each.getKey().subtopologyId())
                        .setPartition(each.getKey().partition())
                        .setOffset(each.getValue()))
                .toList();
    }

    private static @Nullable List<TaskIds> ids(@Nullable SortedSet<GroupTask> tasks) {
        return tasks == null
                ? null
                : GroupTask.bySubtopology(tasks).entrySet().stream()
                        .map(each ->
                                new TaskIds().setSubtopologyId(each.getKey()).setPartitions(each.getValue()))
                        .toList();
    }

    static Tasks tasks(StreamsGroupHeartbeatResponseData response) {
        return new Tasks(tasks(response.activeTasks()), tasks(response.standbyTasks()), tasks(response.warmupTasks()));
    }

    private static SortedSet<GroupTask> tasks(List<StreamsGroupHeartbeatResponseData.TaskIds> list) {
        SortedSet<GroupTask> tasks = new TreeSet<>();
        list.forEach(ids ->
                ids.partitions().forEach(partition -> tasks.add(new GroupTask(ids.subtopologyId(), partition))));
        return tasks;
    }

    static List<EndpointPartitions> endpoints(StreamsGroupHeartbeatResponseData response) {
        return response.partitionsByUserEndpoint().stream()
                .map(each -> new EndpointPartitions(
                        new UserEndpoint(
                                each.userEndpoint().host(), each.userEndpoint().port()),
                        partitions(each.activePartitions()),
                        partitions(each.standbyPartitions())))
                .toList();
    }

    private static SortedMap<String, List<Integer>> partitions(
            List<StreamsGroupHeartbeatResponseData.TopicPartition> list) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        list.forEach(each -> partitions.put(each.topic(), each.partitions()));
        return partitions;
    }
}

package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.SubTopologyTopics;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.state.HostInfo;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts between the engine's types and those that Kafka's clients use for streams groups. */
final class StreamsGroupData {
    private static final Logger log = LoggerFactory.getLogger(StreamsGroupData.class);

    private StreamsGroupData() {}

    /** Returns what a member sends to the coordinator. */
    static StreamsRebalanceData of(GroupMember.Context context, ClientSettings settings) {
        Map<String, StreamsRebalanceData.Subtopology> byId = new HashMap<>();
        for (SubTopologyTopics subTopology : context.topics()) {
            byId.put(
                    Integer.toString(subTopology.id()),
                    new StreamsRebalanceData.Subtopology(
                            subTopology.sources(),
                            subTopology.repartitionSinks(),
                            topics(subTopology.repartitionSources(), settings),
                            topics(subTopology.changelogs(), settings),
                            subTopology.copartitioned()));
        }
        return new StreamsRebalanceData(
                UUID.fromString(context.processId()),
                Optional.of(context.server())
                        .filter(server -> !server.isEmpty())
                        .map(HostInfo::buildFromEndpoint)
                        .map(server -> new StreamsRebalanceData.HostInfo(server.host(), server.port())),
                settings.rack(),
                byId,
                context.settings().tags(),
                () -> offsets(context::storedPositions, context.layout()),
                () -> offsets(context::knownEnds, context.layout()));
    }

    private static Map<String, StreamsRebalanceData.TopicInfo> topics(
            List<SubTopologyTopics.Internal> topics, ClientSettings settings) {
        return topics.stream()
                .collect(Collectors.toMap(
                        SubTopologyTopics.Internal::name,
                        topic -> new StreamsRebalanceData.TopicInfo(
                                Optional.of(topic.partitions()).filter(count -> count > 0),
                                Optional.of(settings.replicationFactor()),
                                topic.config())));
    }

    /** Called by the consumer's network thread, which must not fail. */
    private static Map<StreamsRebalanceData.TaskId, Long> offsets(
            Supplier<Map<TaskId, Long>> sums, GroupLayout layout) {
        Map<StreamsRebalanceData.TaskId, Long> offsets = new HashMap<>();
        try {
            sums.get().forEach((task, sum) -> {
                if (layout.stateful().contains(task)) {
                    offsets.put(
                            new StreamsRebalanceData.TaskId(Integer.toString(task.subtopology()), task.partition()),
                            sum);
                }
            });
        } catch (UncheckedIOException e) {
            log.warn("The positions of the stores are not reported to the group: {}", e.getMessage());
        }
        return offsets;
    }

    static Set<TaskId> tasks(Set<StreamsRebalanceData.TaskId> tasks) {
        return tasks.stream()
                .map(task -> new TaskId(Integer.parseInt(task.subtopologyId()), task.partitionId()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static List<HostTasks> hosts(
            Map<StreamsRebalanceData.HostInfo, StreamsRebalanceData.EndpointPartitions> hosts, GroupLayout layout) {
        List<HostTasks> all = new ArrayList<>();
        hosts.forEach((host, partitions) -> all.add(new HostTasks(
                host.host() + ":" + host.port(),
                readers(partitions.activePartitions(), layout),
                readers(partitions.standbyPartitions(), layout))));
        all.sort(Comparator.comparing(HostTasks::server));
        return all;
    }

    private static Set<TaskId> readers(List<TopicPartition> partitions, GroupLayout layout) {
        return partitions.stream()
                .map(partition -> layout.reader(KafkaOffsets.fromKafka(partition)))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}

package io.splashdam.app.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.TopicPartition;

/** Describes the members of a streams group like consumers, with the input partitions of their active tasks. */
final class StreamsMembers {
    private final StreamsGroupDescription group;
    private final Function<String, Set<TopicPartition>> lookUp;
    private final Map<String, Set<TopicPartition>> partitionsByTopic = new HashMap<>();

    /**
     * Prepares the conversion.
     *
     * @param lookUp returns the partitions of a topic, which can be fewer than the tasks that read it
     */
    StreamsMembers(StreamsGroupDescription group, Function<String, Set<TopicPartition>> lookUp) {
        this.group = group;
        this.lookUp = lookUp;
    }

    List<MemberDescription> asConsumers() {
        return group.members().stream().map(this::asConsumer).toList();
    }

    private MemberDescription asConsumer(StreamsGroupMemberDescription member) {
        return new MemberDescription(
                member.memberId(),
                member.instanceId(),
                member.rackId(),
                member.clientId(),
                member.clientHost(),
                partitions(member.assignment()),
                Optional.of(partitions(member.targetAssignment())),
                Optional.of(member.memberEpoch()),
                Optional.empty());
    }

    private MemberAssignment partitions(StreamsGroupMemberAssignment assignment) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (StreamsGroupMemberAssignment.TaskIds tasks : assignment.activeTasks()) {
            group.subtopologies().stream()
                    .filter(subtopology -> subtopology.subtopologyId().equals(tasks.subtopologyId()))
                    .flatMap(StreamsMembers::inputTopics)
                    .flatMap(topic -> partitionsByTopic.computeIfAbsent(topic, lookUp).stream())
                    .filter(partition -> tasks.partitions().contains(partition.partition()))
                    .forEach(partitions::add);
        }
        return new MemberAssignment(partitions);
    }

    private static Stream<String> inputTopics(StreamsGroupSubtopologyDescription subtopology) {
        return Stream.concat(
                subtopology.sourceTopics().stream(), subtopology.repartitionSourceTopics().keySet().stream());
    }
}

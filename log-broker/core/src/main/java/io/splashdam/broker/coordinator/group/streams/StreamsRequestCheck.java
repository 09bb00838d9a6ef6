package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the fields of a StreamsGroupHeartbeat request that do not depend on the group, in the same order as Kafka. */
public final class StreamsRequestCheck {
    /** Limits the time for deriving partition counts, which is quadratic in the worst case. */
    static final int MAX_SUBTOPOLOGIES = 2_000;

    private static final int MAX_TOPICS = 20_000;

    private StreamsRequestCheck() {}

    /** Returns null if the request is valid. */
    public static @Nullable GroupError check(StreamsHeartbeatRequest request) {
        GroupTopology topology = request.topology();
        if (topology != null
                && topology.subtopologies().stream()
                        .anyMatch(each -> !each.sourceRegexes().isEmpty())) {
            return invalid("This broker cannot match source topics by a pattern. Name the topics.");
        }
        String flaw = flawOfNames(request);
        if (flaw == null) {
            flaw = request.isJoining() ? flawOfJoin(request) : flawOfMember(request);
        }
        if (flaw != null) {
            return invalid(flaw);
        }
        flaw = topology == null ? null : flawOf(topology);
        return flaw == null ? null : new GroupError(ErrorCode.STREAMS_INVALID_TOPOLOGY, flaw);
    }

    static GroupError invalid(String message) {
        return new GroupError(ErrorCode.INVALID_REQUEST, message);
    }

    private static @Nullable String flawOfNames(StreamsHeartbeatRequest request) {
        if (request.memberId().isBlank()) {
            return "The member id is empty. Send the same id in each heartbeat.";
        }
        if (request.groupId().isBlank()) {
            return "The group id is empty. Set application.id.";
        }
        if (request.instanceId() != null && request.instanceId().isBlank()) {
            return "The instance id is empty. Set group.instance.id to a name, or remove it.";
        }
        if (request.rackId() != null && request.rackId().isBlank()) {
            return "The rack id is empty. Send a name or null.";
        }
        return names(request).allMatch(name -> name == null || RecordString.fits(name))
                ? null
                : "A name is longer than " + RecordString.MAX_BYTES + " bytes.";
    }

    /** Returns the strings that are stored. Malformed UTF-8 makes a string longer than it was in the request. */
    private static Stream<@Nullable String> names(StreamsHeartbeatRequest request) {
        List<@Nullable String> names = new ArrayList<>(Arrays.asList(
                request.groupId(),
                request.memberId(),
                request.instanceId(),
                request.rackId(),
                request.processId(),
                request.clientId()));
        names.add(request.endpoint() == null ? null : request.endpoint().host());
        List<Map<String, String>> pairs = new ArrayList<>();
        if (request.clientTags() != null) {
            pairs.add(request.clientTags());
        }
        if (request.topology() != null) {
            for (Subtopology subtopology : request.topology().subtopologies()) {
                names.add(subtopology.id());
                subtopology.internalTopics().forEach(topic -> pairs.add(topic.configs()));
            }
        }
        for (Map<String, String> each : pairs) {
            names.addAll(each.keySet());
            names.addAll(each.values());
        }
        return names.stream();
    }

    private static @Nullable String flawOfJoin(StreamsHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return "The joining member sent no rebalance timeout. Send it with member epoch 0.";
        }
        if (request.activeTasks() == null || !request.activeTasks().isEmpty()) {
            return "A joining member owns no active tasks. Send an empty list with member epoch 0.";
        }
        if (request.standbyTasks() == null || !request.standbyTasks().isEmpty()) {
            return "A joining member owns no standby tasks. Send an empty list with member epoch 0.";
        }
        if (request.warmupTasks() == null || !request.warmupTasks().isEmpty()) {
            return "A joining member owns no warm-up tasks. Send an empty list with member epoch 0.";
        }
        return request.topology() == null ? "The joining member sent no topology. Send it with member epoch 0." : null;
    }

    private static @Nullable String flawOfMember(StreamsHeartbeatRequest request) {
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                && request.instanceId() == null) {
            return "InstanceId can't be null.";
        }
        if (request.memberEpoch() < CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH) {
            return "The member epoch " + request.memberEpoch() + " has no meaning. The lowest is -2.";
        }
        boolean hasTasks =
                request.activeTasks() != null || request.standbyTasks() != null || request.warmupTasks() != null;
        if (hasTasks && request.owned() == null) {
            return "Some lists of tasks are missing. Send active, standby and warm-up tasks together.";
        }
        return request.topology() == null
                ? null
                : "The member sent a topology after it had joined. Send it only with member epoch 0.";
    }

    private static @Nullable String flawOf(GroupTopology topology) {
        if (topology.subtopologies().size() > MAX_SUBTOPOLOGIES) {
            return "A topology can have at most " + MAX_SUBTOPOLOGIES + " subtopologies.";
        }
        long topics = topology.subtopologies().stream()
                .mapToLong(each -> each.sourceTopics().size()
                        + each.repartitionSources().size()
                        + each.repartitionSinks().size())
                .sum();
        if (topics > MAX_TOPICS) {
            return "A topology can have at most " + MAX_TOPICS + " source topics and repartition topics.";
        }
        Set<String> ids = new HashSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            String flaw = ids.add(subtopology.id())
                    ? flawOf(subtopology)
                    : "Subtopology " + subtopology.id() + " occurs twice.";
            if (flaw != null) {
                return flaw;
            }
        }
        return topology.epoch() < 0 ? "The topology epoch " + topology.epoch() + " is negative. Start at 0." : null;
    }

    private static @Nullable String flawOf(Subtopology subtopology) {
        for (InternalTopic topic : subtopology.changelogs()) {
            if (topic.partitions() != 0) {
                return "Changelog " + topic.name() + " asks for " + topic.partitions()
                        + " partitions. Send 0, because the coordinator derives the count.";
            }
        }
        Set<String> names = new HashSet<>();
        for (InternalTopic topic : subtopology.internalTopics()) {
            if (topic.partitions() < 0 || !names.add(topic.name())) {
                return "Internal topic " + topic.name() + " has a negative partition count or occurs twice.";
            }
        }
        for (CopartitionGroup group : subtopology.copartitionGroups()) {
            if (!areIndexes(group.sourceTopics(), subtopology.sourceTopics())
                    || !areIndexes(group.sourceRegexes(), subtopology.sourceRegexes())
                    || !areIndexes(group.repartitionSources(), subtopology.repartitionSources())) {
                return "A copartition group of subtopology " + subtopology.id()
                        + " refers to a topic that is not listed.";
            }
        }
        return null;
    }

    private static boolean areIndexes(List<Short> indexes, List<?> list) {
        return indexes.stream().allMatch(index -> index >= 0 && index < list.size());
    }
}

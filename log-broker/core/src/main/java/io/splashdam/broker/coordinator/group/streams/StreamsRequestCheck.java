package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.Topology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.Topology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.Topology.Subtopology;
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

    private StreamsRequestCheck() {}

    /** Returns null if the request is valid. */
    public static @Nullable GroupError check(StreamsHeartbeatRequest request) {
        Topology topology = request.topology();
        if (topology != null
                && topology.subtopologies().stream()
                        .anyMatch(each -> !each.sourceRegexes().isEmpty())) {
            return invalid("Regular expressions for source topics are not supported yet.");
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
            return "MemberId can't be empty.";
        }
        if (request.groupId().isBlank()) {
            return "GroupId can't be empty.";
        }
        if (request.instanceId() != null && request.instanceId().isBlank()) {
            return "InstanceId can't be empty.";
        }
        if (request.rackId() != null && request.rackId().isBlank()) {
            return "RackId can't be empty.";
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
            return "RebalanceTimeoutMs must be provided in first request.";
        }
        if (request.activeTasks() == null || !request.activeTasks().isEmpty()) {
            return "ActiveTasks must be empty when (re-)joining.";
        }
        if (request.standbyTasks() == null || !request.standbyTasks().isEmpty()) {
            return "StandbyTasks must be empty when (re-)joining.";
        }
        if (request.warmupTasks() == null || !request.warmupTasks().isEmpty()) {
            return "WarmupTasks must be empty when (re-)joining.";
        }
        return request.topology() == null ? "Topology must be non-null when (re-)joining." : null;
    }

    private static @Nullable String flawOfMember(StreamsHeartbeatRequest request) {
        if (request.memberEpoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH
                && request.instanceId() == null) {
            return "InstanceId can't be null.";
        }
        if (request.memberEpoch() < CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH) {
            return "MemberEpoch is " + request.memberEpoch() + ", but must be greater than or equal to -2.";
        }
        boolean hasTasks =
                request.activeTasks() != null || request.standbyTasks() != null || request.warmupTasks() != null;
        if (hasTasks && request.owned() == null) {
            return "If one task-type is non-null, all must be non-null.";
        }
        return request.topology() == null ? null : "Topology can only be provided when (re-)joining.";
    }

    private static @Nullable String flawOf(Topology topology) {
        if (topology.subtopologies().size() > MAX_SUBTOPOLOGIES) {
            return "A topology can have at most " + MAX_SUBTOPOLOGIES + " subtopologies.";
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
        return topology.epoch() < 0 ? "Topology epoch must be non-negative." : null;
    }

    private static @Nullable String flawOf(Subtopology subtopology) {
        for (InternalTopic topic : subtopology.changelogs()) {
            if (topic.partitions() != 0) {
                return "Changelog topic " + topic.name() + " must have an undefined partition count, but it is set to "
                        + topic.partitions() + ".";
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

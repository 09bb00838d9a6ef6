package io.splashdam.broker.telemetry;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.InstanceReport.Task;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.MemberMetadata;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupState;
import io.splashdam.broker.coordinator.group.streams.StreamsMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the reports of an application of Kafka Streams from its streams group, which has a member for each stream thread. */
final class GroupReports {
    static final String LIBRARY = "Kafka Streams";

    private GroupReports() {}

    static List<InstanceReport> of(StreamsGroupDescription group, List<Node> topology, long nowMs) {
        Map<String, List<StreamsMember>> processes = group.members().stream()
                .map(StreamsGroupDescription.DescribedMember::member)
                // A static member that has left keeps its tasks, but does not run.
                .filter(member -> member.epoch() >= 0)
                .collect(Collectors.groupingBy(
                        member -> member.metadata().processId(), TreeMap::new, Collectors.toList()));
        List<InstanceReport> reports = new ArrayList<>();
        // One copy of the topology is enough, and many members must not multiply it.
        processes.forEach((process, members) -> reports.add(new InstanceReport(
                group.groupId(),
                process,
                host(members.get(0).metadata()),
                LIBRARY,
                group.state() == StreamsGroupState.STABLE ? "RUNNING" : "REBALANCING",
                nowMs,
                members.size(),
                Map.of("group.protocol", "streams"),
                "",
                reports.isEmpty() ? topology : List.of(),
                Map.of(),
                List.of(),
                members.stream()
                        .flatMap(member -> member.current().assigned().active().stream())
                        .sorted()
                        .map(GroupReports::task)
                        .toList(),
                List.of())));
        return reports;
    }

    private static String host(MemberMetadata member) {
        return member.endpoint() == null
                ? member.clientHost().replace("/", "")
                : member.endpoint().host() + ":" + member.endpoint().port();
    }

    private static Task task(GroupTask task) {
        return new Task(
                task.subtopologyId() + "_" + task.partition(),
                number(task.subtopologyId()),
                InstanceReport.UNKNOWN,
                List.of(),
                InstanceReport.Waiting.NONE);
    }

    private static int number(String subtopologyId) {
        try {
            return Integer.parseInt(subtopologyId);
        } catch (NumberFormatException e) {
            return (int) InstanceReport.UNKNOWN;
        }
    }
}
